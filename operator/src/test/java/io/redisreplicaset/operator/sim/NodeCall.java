package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.Outcome;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import java.time.Instant;
import java.util.Optional;

/// One status request from a coordinator to a data node, optionally preceded by a command. It ends with the reply or a
/// timeout, and later replies are ignored.
final class NodeCall {
    private static final long TIMEOUT = 300 * VirtualTime.MS;

    private record Reply(NodeStatus status, Optional<String> error) {}

    private final Sim sim;
    private final Coordinator caller;
    private final int incarnation;
    private final String node;
    private final String host;
    private final Optional<NodeCommand> command;
    private final Runnable afterwards;
    private final Instant sentAt;
    private boolean isOver;

    /// @param afterwards runs when the call ends, whatever the outcome
    NodeCall(Sim sim, Coordinator caller, Cluster.PodView pod, Optional<NodeCommand> command, Runnable afterwards) {
        this.sim = sim;
        this.caller = caller;
        this.incarnation = caller.incarnation();
        this.node = pod.name();
        this.host = pod.host();
        this.command = command;
        this.afterwards = afterwards;
        this.sentAt = caller.now();
    }

    void begin() {
        sim.network().datagram(caller.name(), host, this::arrive);
        sim.time().after(TIMEOUT, () -> end(() -> unknown("no answer")));
    }

    /// Handles the request's arrival at the data node.
    private void arrive() {
        sim.cluster()
                .processAt(host)
                .ifPresentOrElse(process -> process.runIteration(() -> serve(process)), this::refuse);
    }

    private void serve(NodeProcess process) {
        Optional<String> error = run(process);
        if (error.isEmpty() && command.filter(NodeCommand::mustBeDurable).isPresent()) {
            process.disk().whenDurable(refusal -> answer(process, refusal.or(() -> outdated(process))));
        } else {
            answer(process, error);
        }
    }

    private Optional<String> run(NodeProcess process) {
        Optional<String> error = command.flatMap(asked -> process.mainThread()
                .refusalOf(asked.word())
                .or(() -> process.applyOutcome(asked.run().apply(process))));
        if (error.isEmpty()
                && command.filter(asked -> asked.word().equals("FENCE")).isPresent()) {
            process.mainThread().killScript();
        }
        return error;
    }

    /// Rechecks the promise, because the node may have promised a later epoch to another coordinator during the
    /// disk write.
    private Optional<String> outdated(NodeProcess process) {
        return command.flatMap(asked -> asked.outdated().apply(process)).map(Outcome.Refused::error);
    }

    private void answer(NodeProcess process, Optional<String> error) {
        Reply reply = new Reply(NodeStatusOf.process(sim, process), error);
        sim.network().datagram(host, caller.name(), () -> end(() -> learn(reply)));
    }

    private void refuse() {
        sim.network().datagram(host, caller.name(), () -> end(() -> unknown("Connection refused")));
    }

    private void end(Runnable learning) {
        caller.runAs(incarnation, () -> {
            if (!isOver) {
                isOver = true;
                afterwards.run();
                learning.run();
            }
        });
    }

    private void unknown(String why) {
        caller.learn(node, host, new Observation.Unknown<>(why, sentAt), Optional.empty());
    }

    private void learn(Reply reply) {
        Optional<RejectedCommand> refusal = command.flatMap(asked ->
                reply.error().map(error -> new RejectedCommand(asked.word(), asked.epoch(), error, caller.now())));
        refusal.ifPresent(refused -> sim.trace().add(node, "refuses", refused.command(), refused.error()));
        caller.learn(node, host, new Observation.Known<>(reply.status(), sentAt), refusal);
    }
}
