package io.redisreplicaset.datanode.sentinel;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// Selects the replica to promote: lowest priority value, then highest offset, then lowest run id.
///
/// A replica is a last resort in these cases:
/// - Its promotion has failed before. It would otherwise be chosen again every time.
/// - It is loading, so it would reject the command.
/// - It replicates from an unrelated server, so its offset is not comparable.
final class ReplicaChoice {
    private static final long MAX_REPORT_AGE_MILLIS = 5000;

    private ReplicaChoice() {}

    /// Returns the replicas that are eligible for promotion. Each must answer PING without errors, have a non-zero
    /// priority, and have been replicating until shortly before the master went down.
    static Stream<Server> candidates(MonitoredMaster group) {
        SentinelContext self = group.self;
        long masterDownMillis = group.master.isDown ? self.since(group.master.sdownChangedAt) : 0;
        return group.replicas.stream()
                .filter(replica -> !replica.isDown
                        && replica.pingMonitor.link.isOpen()
                        && replica.reportedAt != SentinelContext.NEVER)
                .filter(replica -> replica.pingMonitor.silenceMillis() <= 5 * self.millis(SentinelTimer.PING_PERIOD))
                .filter(replica -> replica.pingMonitor.aliveAt == replica.pingMonitor.repliedAt)
                .filter(replica -> replica.report.priority() > 0)
                .filter(replica -> replica.report.linkDownMillis() <= masterDownMillis + 10 * group.downAfterMillis());
    }

    static Optional<Server> best(MonitoredMaster group) {
        return candidates(group)
                .filter(replica -> group.self.since(replica.reportedAt) <= MAX_REPORT_AGE_MILLIS)
                .min(Comparator.<Server>comparingLong(replica -> replica.failedPromotionAt)
                        .thenComparing(replica -> replica.pingMonitor.isLoading || replica.isStrayMaster())
                        .thenComparing(replica -> hasUnknownUpstream(group, replica))
                        .thenComparingLong(replica -> replica.report.priority())
                        .thenComparingLong(replica -> -replica.report.offset())
                        .thenComparing(replica -> replica.report.runId()));
    }

    /// Whether the replica replicates from a server that this Sentinel does not monitor under this master name.
    /// Returns false for an unresolved hostname, since it may be the master's.
    private static boolean hasUnknownUpstream(MonitoredMaster group, Server replica) {
        return replica.report.upstream().filter(group.self.names::admits).isPresent()
                && group.servers().noneMatch(replica::follows);
    }
}
