package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.topology.model.MasterEndpoint;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.ReadyState;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Combines the state of each data node's pod or process with the status that the node itself reports. Also tracks
/// durations, such as how long a node has been ready.
///
/// Only the reconcile thread may use it.
final class ViewBuilder {
    /// Provides each data node's latest status, and the last command that it rejected.
    interface Answers {
        Observation<NodeStatus> status(String node);

        Optional<RejectedCommand> refusal(String node);
    }

    /// What is remembered about a data node between reconciles.
    ///
    /// @param incarnation the id of the node's current process
    /// @param seenSince when that process was first observed
    /// @param mastership the last epoch in which the node was master, possibly before a restart
    private record Memory(String incarnation, Instant seenSince, ReadyState ready, Optional<Mastership> mastership) {}

    /// Remembers which process was master in an epoch. If the node later runs a different process, the master has
    /// restarted.
    ///
    /// @param incarnation the id of the process that reported being master in that epoch
    private record Mastership(long epoch, String incarnation) {}

    private final Answers answers;
    private Map<String, Memory> memories = new HashMap<>();
    private Optional<MasterEndpoint> endpoint = Optional.empty();

    ViewBuilder(Answers answers) {
        this.answers = answers;
    }

    /// Builds the observed state of the replica set.
    ///
    /// @param masterEndpoint the node that the master's Service points to; see [SetRuntime#masterEndpoint]
    /// @param wasRouted see [SetRuntime#wasRouted]
    ObservedSet build(
            List<RuntimeNode> nodes,
            Optional<String> masterEndpoint,
            boolean wasRouted,
            SetRecord record,
            Instant now) {
        Map<String, Memory> present = new HashMap<>();
        List<ObservedNode> observed = new ArrayList<>();
        for (RuntimeNode node : nodes) {
            Observation<NodeStatus> status = withPlausibleEpoch(answers.status(node.name()), record);
            Memory memory = remember(node, Optional.ofNullable(memories.get(node.name())), status, now);
            present.put(node.name(), memory);
            observed.add(new ObservedNode(
                    node.name(),
                    node.address(),
                    node.deleting(),
                    memory.ready(),
                    memory.seenSince(),
                    hasMasterRestarted(memory, node, record),
                    node.revision(),
                    node.label(),
                    status,
                    answers.refusal(node.name()),
                    node.failure()));
        }
        memories = present;
        Instant routedSince = endpoint.filter(known -> masterEndpoint.equals(Optional.of(known.node())))
                .map(MasterEndpoint::since)
                .orElse(now);
        endpoint = masterEndpoint.map(node -> new MasterEndpoint(node, routedSince, wasRouted));
        return new ObservedSet(observed, endpoint);
    }

    private static Observation<NodeStatus> withPlausibleEpoch(Observation<NodeStatus> fact, SetRecord record) {
        return switch (fact) {
            case Observation.Known<NodeStatus>(NodeStatus status, Instant at)
            when !record.canBeFollowedBy(status.highestEpoch()) ->
                new Observation.Unknown<>(
                        "it reports epoch " + status.highestEpoch() + ", which this set can't have reached", at);
            case Observation.Known<NodeStatus> _, Observation.Unknown<NodeStatus> _ -> fact;
        };
    }

    /// Whether this node is the master named in the status, and its process has restarted since it was seen in that
    /// role.
    private static boolean hasMasterRestarted(Memory memory, RuntimeNode node, SetRecord record) {
        Optional<Long> epoch = record.master()
                .filter(master -> master.node().name().equals(node.name()))
                .map(MasterRecord::epoch);
        return memory.mastership()
                .filter(seen -> epoch.equals(Optional.of(seen.epoch()))
                        && !seen.incarnation().equals(node.incarnation()))
                .isPresent();
    }

    private static Memory remember(
            RuntimeNode node, Optional<Memory> before, Observation<NodeStatus> status, Instant now) {
        Optional<Memory> same = before.filter(memory -> memory.incarnation().equals(node.incarnation()));
        Instant seenSince = same.map(Memory::seenSince).orElse(now);
        ReadyState ready = same.map(memory -> memory.ready().observing(node.ready(), now))
                .orElseGet(() -> new ReadyState(node.ready(), now));
        return new Memory(
                node.incarnation(),
                seenSince,
                ready,
                latest(before.flatMap(Memory::mastership), node.incarnation(), seenSince, status));
    }

    /// Returns which process of the node was last seen as master. Within an epoch, only a status from after the
    /// process was first seen changes that, since an earlier one could make a restarted process look like the
    /// master.
    ///
    /// A restarted process is never master of its old epoch. So such a status shows that the runtime was late in
    /// reporting the process, as the kubelet can be after an init container.
    private static Optional<Mastership> latest(
            Optional<Mastership> before, String incarnation, Instant seenSince, Observation<NodeStatus> status) {
        long known = before.map(Mastership::epoch).orElse(0L);
        return status.known()
                .filter(reported -> reported.isMasterOf(reported.epoch()))
                .filter(reported -> reported.epoch() > known
                        || (reported.epoch() == known && status.at().isAfter(seenSince)))
                .map(reported -> new Mastership(reported.epoch(), incarnation))
                .or(() -> before);
    }
}
