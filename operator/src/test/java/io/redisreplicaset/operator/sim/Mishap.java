package io.redisreplicaset.operator.sim;

import java.time.Duration;

/// What can befall an operator. Each passes by itself.
enum Mishap {
    /// What it has sent still arrives; what it had only decided does not.
    IS_KILLED(1),
    /// Longer than any pause, attempt or shutdown waits for it.
    IS_GONE_FOR_LONG(15),
    /// The next process finds the times in the record a day in its future.
    COMES_BACK_A_DAY_EARLIER(1),
    COMES_BACK_A_DAY_LATER(1),
    /// Another one takes over. Then the first goes on with what it had decided, and both are at work.
    STANDS_STILL_WHILE_ANOTHER_LEADS(12),
    /// The nodes still answer. Writes that were on their way arrive afterwards.
    LOSES_THE_API_SERVER(60),
    HAS_A_STALE_CACHE(15),
    /// The next process is served by an API server that is behind.
    IS_KILLED_AND_BEGINS_WITH_A_STALE_CACHE(15);

    private final int seconds;

    Mishap(int seconds) {
        this.seconds = seconds;
    }

    long nanos() {
        return seconds * VirtualTime.SECOND;
    }

    /// @param other does not run, and may take over
    void befall(Sim sim, Coordinator leader, Coordinator other) {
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
                sim.cluster().watchesStandStill(nanos());
                yield () -> {};
            }
            case IS_KILLED_AND_BEGINS_WITH_A_STALE_CACHE -> {
                sim.cluster().watchesStandStill(nanos());
                sim.time().after(IS_KILLED.nanos(), kill(leader, Duration.ZERO));
                yield () -> {};
            }
        };
        sim.time().after(nanos(), end);
    }

    /// @return what starts it again
    private static Runnable kill(Coordinator leader, Duration clockJump) {
        leader.crash();
        leader.clockJumps(clockJump);
        return leader::begin;
    }
}
