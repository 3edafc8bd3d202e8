package io.redisreplicaset.operator.sim.engine;

/// The wall clock of one host, which may be wrong for a while.
final class WallClock {
    private final Timeline time;
    private long errorMillis;
    private long wrongUntil;

    WallClock(Timeline time) {
        this.time = time;
    }

    void jump(long byMillis, long forNanos) {
        errorMillis = byMillis;
        wrongUntil = time.now() + forNanos;
    }

    long millis() {
        return time.instant().toEpochMilli() + (time.now() < wrongUntil ? errorMillis : 0);
    }
}
