package io.redisreplicaset.datanode.keyspace;

import java.util.Locale;

/// Which keys go when memory is spent: the values of `maxmemory-policy`.
public enum EvictionPolicy {
    NOEVICTION(false, Measure.NONE),
    ALLKEYS_LRU(false, Measure.IDLE_TIME),
    ALLKEYS_LFU(false, Measure.FREQUENCY),
    ALLKEYS_RANDOM(false, Measure.CHANCE),
    VOLATILE_LRU(true, Measure.IDLE_TIME),
    VOLATILE_LFU(true, Measure.FREQUENCY),
    VOLATILE_RANDOM(true, Measure.CHANCE),
    VOLATILE_TTL(true, Measure.TIME_TO_LIVE);

    /// What makes one key go before another.
    enum Measure {
        NONE,
        IDLE_TIME,
        FREQUENCY,
        CHANCE,
        TIME_TO_LIVE
    }

    private final boolean takesOnlyExpiring;
    private final Measure measure;

    EvictionPolicy(boolean takesOnlyExpiring, Measure measure) {
        this.takesOnlyExpiring = takesOnlyExpiring;
        this.measure = measure;
    }

    /// @param word as in a configuration, for example `allkeys-lru`
    public static EvictionPolicy of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /// Only keys that have an expiry time may go.
    boolean takesOnlyExpiring() {
        return takesOnlyExpiring;
    }

    Measure measure() {
        return measure;
    }

    /// Whether keys have to be noted by how often they are used, and not by when.
    public boolean countsUses() {
        return measure == Measure.FREQUENCY;
    }

    /// Whether it matters when or how often a key was used.
    public boolean goesByUse() {
        return measure == Measure.FREQUENCY || measure == Measure.IDLE_TIME;
    }

    /// Whether room can always be made, since any key may go.
    public boolean takesAnyKey() {
        return measure != Measure.NONE && !takesOnlyExpiring;
    }
}
