package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.topology.model.MasterEndpoint;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Merges the platform's view of the data nodes with their status replies, and tracks how long each state has lasted.
///
/// Confined to the reconcile thread.
final class ViewBuilder {
    /// The latest replies of the data nodes.
    interface Answers {
        Observation<NodeStatus> status(String node);

        Optional<RejectedCommand> refusal(String node);
    }

    /// @param incarnation identifies the node's process
    /// @param seenSince when that process was first observed
    /// @param readySince since when it has been continuously ready
    /// @param mastership the node's latest observed term as master, possibly by an earlier process
    private record Memory(
            String incarnation, Instant seenSince, Optional<Instant> readySince, Optional<Mastership> mastership) {}

    /// Which process of a data node was master in an epoch. Used to detect that the master has restarted.
    ///
    /// @param incarnation the id of the first process that reported being master of the epoch
    private record Mastership(long epoch, String incarnation) {}

    private final Answers answers;
    private Map<String, Memory> memories = new HashMap<>();
    private Optional<MasterEndpoint> endpoint = Optional.empty();

    ViewBuilder(Answers answers) {
        this.answers = answers;
    }

    /// @param masterEndpoint the result of [SetRuntime#masterEndpoint]
    ObservedSet build(List<RuntimeNode> nodes, Optional<String> masterEndpoint, SetRecord record, Instant now) {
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
                    memory.readySince(),
                    memory.seenSince(),
                    hasMasterRestarted(memory, node, record),
                    node.revision(),
                    node.label(),
                    status,
                    answers.refusal(node.name()),
                    node.failure()));
        }
        memories = present;
        if (!endpoint.map(MasterEndpoint::node).equals(masterEndpoint)) {
            endpoint = masterEndpoint.map(node -> new MasterEndpoint(node, now));
        }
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

    /// Whether the recorded master has restarted: its process differs from the one observed as master of that epoch.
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
        Optional<Instant> readySince =
                node.ready() ? Optional.of(same.flatMap(Memory::readySince).orElse(now)) : Optional.empty();
        return new Memory(
                node.incarnation(),
                seenSince,
                readySince,
                latest(before.flatMap(Memory::mastership), node.incarnation(), status));
    }

    /// Records which process is master, but only when the epoch rises. Just after a restart the cached status may
    /// come from the old process, and must not be attributed to the new one.
    private static Optional<Mastership> latest(
            Optional<Mastership> before, String incarnation, Observation<NodeStatus> status) {
        long known = before.map(Mastership::epoch).orElse(0L);
        return status.known()
                .filter(reported -> reported.isMasterOf(reported.epoch()) && reported.epoch() > known)
                .map(reported -> new Mastership(reported.epoch(), incarnation))
                .or(() -> before);
    }
}
