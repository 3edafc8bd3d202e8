package io.redisreplicaset.datanode.persistence.disk;

/// How much time a walk may give to others. Without a bound it would get some 2 % of a processor that is always wanted.
final class Courtesy {
    /// For each part of time that it works it may give so many away.
    private static final int PARTS_GIVEN = 3;

    /// What a calm time leaves for a busy one.
    private static final long MOST_CREDIT_NANOS = 20_000_000;

    private long creditNanos;
    private long sinceNanos;

    Courtesy(long nowNanos) {
        this.sinceNanos = nowNanos;
    }

    /// The walk has worked until now.
    boolean mayGiveWay(long nowNanos) {
        creditNanos = Math.min(MOST_CREDIT_NANOS, creditNanos + (nowNanos - sinceNanos) * PARTS_GIVEN);
        sinceNanos = nowNanos;
        return creditNanos > 0;
    }

    /// Others have had the processor until now.
    void gaveWay(long nowNanos) {
        creditNanos -= nowNanos - sinceNanos;
        sinceNanos = nowNanos;
    }
}
