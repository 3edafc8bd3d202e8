package io.redisreplicaset.datanode.keyspace;

import java.util.random.RandomGenerator;

/// Computes the 24-bit LRU or LFU field of a key's record, depending on the eviction policy.
///
/// ```
///     LRU:   24 bits  Unix time of the last access, in seconds
///     LFU:   16 bits  Unix time of the last counter update, in minutes
///             8 bits  logarithmic access counter, which decays over time
/// ```
///
/// @see <a href="https://redis.io/docs/latest/develop/reference/eviction/">Key eviction, the counter of LFU</a>
public final class AccessClock {
    private static final int CLOCK_MASK = 0xFFFFFF;
    private static final int MINUTES_MASK = 0xFFFF;
    private static final int MAX_COUNTED = 255;

    /// The initial LFU counter; above zero, so that new keys are not evicted first.
    private static final int COUNT_OF_NEW_KEY = 5;

    private final RandomGenerator random;
    private boolean isLfu;
    private long logFactor = 10;
    private long decayMinutes = 1;
    private int seconds;
    private int minutes;

    AccessClock(RandomGenerator random) {
        this.random = random;
    }

    /// Selects LRU or LFU tracking, and applies the LFU settings.
    ///
    /// @param usesLfu true for LFU, false for LRU
    /// @param logFactor `lfu-log-factor`
    /// @param decayMinutes `lfu-decay-time`; 0 for no decay
    public void configure(boolean usesLfu, long logFactor, long decayMinutes) {
        isLfu = usesLfu;
        this.logFactor = logFactor;
        this.decayMinutes = decayMinutes;
    }

    public boolean isLfu() {
        return isLfu;
    }

    /// Updates the cached time, once per batch of commands.
    public void now(long unixMillis) {
        seconds = (int) (unixMillis / 1000) & CLOCK_MASK;
        minutes = (int) (unixMillis / 60_000) & MINUTES_MASK;
    }

    /// Returns a copy frozen at the current time, for the snapshot thread.
    public AccessClock frozen() {
        AccessClock copy = new AccessClock(random);
        copy.configure(isLfu, logFactor, decayMinutes);
        copy.seconds = seconds;
        copy.minutes = minutes;
        return copy;
    }

    /// The initial LRU/LFU field of a new key.
    int ofNewKey() {
        return isLfu ? minutes << 8 | COUNT_OF_NEW_KEY : seconds;
    }

    /// Returns the updated LRU/LFU field after an access.
    int used(int field) {
        if (!isLfu) {
            return seconds;
        }
        int count = frequency(field);
        double chance = 1.0 / (Math.max(0, count - COUNT_OF_NEW_KEY) * logFactor + 1);
        return minutes << 8 | (count < MAX_COUNTED && random.nextDouble() < chance ? count + 1 : count);
    }

    /// The LRU field of a key with the given idle time.
    int ofIdle(long idleSeconds) {
        return (int) (seconds - idleSeconds) & CLOCK_MASK;
    }

    /// The LFU field of a key with the given counter.
    int ofFrequency(int count) {
        return minutes << 8 | count;
    }

    /// The LFU counter in the given field, after decay.
    public int frequency(int field) {
        int count = field & 0xFF;
        if (decayMinutes == 0) {
            return count;
        }
        int elapsed = minutes - (field >>> 8) & MINUTES_MASK;
        return (int) Math.max(0, count - elapsed / decayMinutes);
    }

    /// Seconds since a key was used.
    public int idleSeconds(int field) {
        return seconds - field & CLOCK_MASK;
    }
}
