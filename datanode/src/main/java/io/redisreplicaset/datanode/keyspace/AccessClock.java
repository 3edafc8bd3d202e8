package io.redisreplicaset.datanode.keyspace;

import java.util.random.RandomGenerator;

/// What is noted about a key's use, in the 24 bits that its record has for it: the second of its last use, or,
/// where the eviction policy asks for it, how often it is used.
///
/// ```
///     last use:    24 bits  Unix time in seconds
///     frequency:   16 bits  Unix time in minutes, when the counter was looked at last
///                   8 bits  counter: it grows the slower the higher it is, and falls with time
/// ```
///
/// @see <a href="https://redis.io/docs/latest/develop/reference/eviction/">Key eviction, the counter of LFU</a>
public final class AccessClock {
    private static final int CLOCK_MASK = 0xFFFFFF;
    private static final int MINUTES_MASK = 0xFFFF;
    private static final int MOST_COUNTED = 255;

    /// A new key is not the first to go.
    private static final int COUNT_OF_NEW_KEY = 5;

    private final RandomGenerator random;
    private boolean countsUses;
    private long logFactor = 10;
    private long decayMinutes = 1;
    private int seconds;
    private int minutes;

    AccessClock(RandomGenerator random) {
        this.random = random;
    }

    /// @param itCountsUses note how often keys are used, not when
    /// @param itsLogFactor `lfu-log-factor`
    /// @param itsDecayMinutes `lfu-decay-time`; 0 for never
    public void configure(boolean itCountsUses, long itsLogFactor, long itsDecayMinutes) {
        countsUses = itCountsUses;
        logFactor = itsLogFactor;
        decayMinutes = itsDecayMinutes;
    }

    public boolean countsUses() {
        return countsUses;
    }

    /// Sets the clock, once for many commands.
    public void now(long unixMillis) {
        seconds = (int) (unixMillis / 1000) & CLOCK_MASK;
        minutes = (int) (unixMillis / 60_000) & MINUTES_MASK;
    }

    /// A clock that stands still at this instant, for the thread that writes a snapshot.
    public AccessClock stopped() {
        AccessClock copy = new AccessClock(random);
        copy.configure(countsUses, logFactor, decayMinutes);
        copy.seconds = seconds;
        copy.minutes = minutes;
        return copy;
    }

    /// What is noted about a key that comes into being.
    int ofNewKey() {
        return countsUses ? minutes << 8 | COUNT_OF_NEW_KEY : seconds;
    }

    /// What is noted when a key is used.
    int used(int noted) {
        if (!countsUses) {
            return seconds;
        }
        int count = frequency(noted);
        double chance = 1.0 / (Math.max(0, count - COUNT_OF_NEW_KEY) * logFactor + 1);
        return minutes << 8 | (count < MOST_COUNTED && random.nextDouble() < chance ? count + 1 : count);
    }

    /// What is noted about a key that was used so long ago.
    int ofIdle(long idleSeconds) {
        return (int) (seconds - idleSeconds) & CLOCK_MASK;
    }

    /// What is noted about a key that is used so often.
    int ofFrequency(int count) {
        return minutes << 8 | count;
    }

    /// The counter of a key's uses, less what it lost since.
    public int frequency(int noted) {
        int count = noted & 0xFF;
        if (decayMinutes == 0) {
            return count;
        }
        int elapsed = minutes - (noted >>> 8) & MINUTES_MASK;
        return (int) Math.max(0, count - elapsed / decayMinutes);
    }

    /// Seconds since a key was used.
    public int idleSeconds(int noted) {
        return seconds - noted & CLOCK_MASK;
    }
}
