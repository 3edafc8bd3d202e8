package io.redisreplicaset.operator.sim;

import java.time.Duration;

/// Transient faults of the operator.
enum OperatorFault {
    /// Requests already sent still arrive. Actions that were only decided are lost.
    IS_KILLED(1),
    /// The operator is down for longer than any write pause, failover attempt or shutdown waits.
    IS_GONE_FOR_LONG(15),
    /// After the restart, the timestamps in the record are a day ahead of the operator's clock.
    COMES_BACK_A_DAY_EARLIER(1),
    COMES_BACK_A_DAY_LATER(1),
    /// The operator freezes and another takes over. The first then resumes its pending actions, and both run.
    STANDS_STILL_WHILE_ANOTHER_LEADS(12),
    /// The data nodes stay reachable. API writes in flight arrive after the partition heals.
    LOSES_THE_API_SERVER(60),
    HAS_A_STALE_CACHE(15),
    /// The restarted operator reads from a stale API server.
    IS_KILLED_AND_BEGINS_WITH_A_STALE_CACHE(15);

    private final int seconds;

    OperatorFault(int seconds) {
        this.seconds = seconds;
    }

    long nanos() {
        return seconds * VirtualTime.SECOND;
    }

    /// @param other a stopped coordinator that may take over
    void inject(Sim sim, Coordinator leader, Coordinator other) {
        sim.trace().add(leader.name(), name());
        Runnable end = switch (this) {
            case IS_KILLED, IS_GONE_FOR_LONG -> kill(leader, Duration.ZERO);
            case COMES_BACK_A_DAY_EARLIER -> kill(leader, Duration.ofDays(-1));
            case COMES_BACK_A_DAY_LATER -> kill(leader, Duration.ofDays(1));
            case STANDS_STILL_WHILE_ANOTHER_LEADS -> {
                leader.freeze();
                other.begin();
                yield leader::thaw;
            }
            case LOSES_THE_API_SERVER -> {
                sim.network().cutBothWays(leader.name(), Sim.API);
                yield () -> sim.network().healBothWays(leader.name(), Sim.API);
            }
            case HAS_A_STALE_CACHE -> {
                sim.cluster().stallWatches(nanos());
                yield () -> {};
            }
            case IS_KILLED_AND_BEGINS_WITH_A_STALE_CACHE -> {
                sim.cluster().stallWatches(nanos());
                sim.time().after(IS_KILLED.nanos(), kill(leader, Duration.ZERO));
                yield () -> {};
            }
        };
        sim.time().after(nanos(), end);
    }

    /// @return the task that restarts the coordinator
    private static Runnable kill(Coordinator leader, Duration clockJump) {
        leader.crash();
        leader.clockJumps(clockJump);
        return leader::begin;
    }
}
