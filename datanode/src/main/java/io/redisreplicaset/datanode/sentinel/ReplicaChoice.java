package io.redisreplicaset.datanode.sentinel;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// Which replica is promoted: by the lowest priority, then the highest offset, then the lowest run id.
///
/// Some come last whatever they say of themselves: one that was promoted in vain before, which would win every
/// attempt again; one that loads, and would refuse; and one that follows nobody of the group, whose offset counts
/// another history.
final class ReplicaChoice {
    private static final long MAX_REPORT_AGE_MILLIS = 5000;

    private ReplicaChoice() {}

    /// Those that answer without an error, may be promoted, and had not lost the master long before it went down.
    static Stream<Server> candidates(Group group) {
        Self self = group.self;
        long masterDownMillis = group.master.isDown ? self.since(group.master.judgedAt) : 0;
        return group.replicas.stream()
                .filter(replica -> !replica.isDown && replica.pulse.link.isOpen() && replica.reportedAt != Self.NEVER)
                .filter(replica -> replica.pulse.silenceMillis() <= 5 * self.millis(Period.PING_PERIOD))
                .filter(replica -> replica.pulse.aliveAt == replica.pulse.repliedAt)
                .filter(replica -> replica.report.priority() > 0)
                .filter(replica -> replica.report.linkDownMillis() <= masterDownMillis + 10 * group.downAfterMillis());
    }

    static Optional<Server> best(Group group) {
        return candidates(group)
                .filter(replica -> group.self.since(replica.reportedAt) <= MAX_REPORT_AGE_MILLIS)
                .min(Comparator.<Server>comparingLong(replica -> replica.failedPromotionAt)
                        .thenComparing(replica -> replica.pulse.isLoading || replica.isStrayMaster())
                        .thenComparing(replica -> followsStranger(group, replica))
                        .thenComparingLong(replica -> replica.report.priority())
                        .thenComparingLong(replica -> -replica.report.offset())
                        .thenComparing(replica -> replica.report.runId()));
    }

    /// A name that this Sentinel may not look up can well be the master's.
    private static boolean followsStranger(Group group, Server replica) {
        return replica.report.upstream().filter(group.self.names::admits).isPresent()
                && group.servers().noneMatch(replica::follows);
    }
}
