package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/// Measures the time since the master was last seen alive.
///
/// Each node reports how long ago it heard from the master, and the operator adds the time since that report. Clocks of
/// different machines are therefore never compared. A node that has not reached the master since starting is ignored,
/// because the outage may be older than its process.
final class MasterSilence {
    private MasterSilence() {}

    /// Returns the milliseconds since any data node or the operator last heard from the master, or
    /// [LastFailover#UNKNOWN].
    static long millis(ClusterView view, CoordinatorState memory) {
        LongStream ofNodes = view.observed().nodes().stream().flatMapToLong(node -> seenBy(view, node).stream());
        LongStream ofCoordinator = memory.outage().masterSign().stream()
                .filter(sign -> isRecorded(view, sign.epoch()))
                .mapToLong(sign -> age(view, sign.at()));
        return LongStream.concat(ofNodes, ofCoordinator).min().orElse(LastFailover.UNKNOWN);
    }

    /// Returns the milliseconds since this node last heard from the current master. Empty if the node does not
    /// respond, or if its last contact was with a different master.
    static OptionalLong seenBy(ClusterView view, ObservedNode node) {
        return view.fresh(node).stream()
                .map(NodeStatus::timing)
                .filter(timing -> isRecorded(view, timing.heardMasterEpoch()) && timing.heardMasterMillis() >= 0)
                .mapToLong(timing ->
                        timing.heardMasterMillis() + age(view, node.status().at()))
                .findFirst();
    }

    private static boolean isRecorded(ClusterView view, long epoch) {
        return view.record()
                .master()
                .map(MasterRecord::epoch)
                .filter(recorded -> recorded == epoch)
                .isPresent();
    }

    private static long age(ClusterView view, Instant at) {
        return Math.max(0, Duration.between(at, view.now()).toMillis());
    }
}
