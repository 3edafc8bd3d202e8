package io.redisreplicaset.datanode.transport;

/// Whether the loop looks for requests a moment longer before it sleeps. To sleep and be woken takes some ten
/// microseconds of a processor, half of them from whoever sends; where requests come more often than that, looking is
/// cheaper. Where they don't, it is tried ever more rarely: a node that is not busy burns next to nothing.
final class Lingering {
    static final long NANOS = 20_000;

    /// Sleeps between two tries while all of them are in vain.
    private static final int MOST_PASSED = 64;

    /// So many misses in a row are no reason to sleep at once the next time.
    private static final int FORGIVEN = 2;

    private int misses;
    private int toPass;

    /// Asked once before each sleep.
    boolean isWorthTrying() {
        if (toPass > 0) {
            toPass--;
            return false;
        }
        return true;
    }

    void hasFound() {
        misses = Math.max(0, misses - 1);
    }

    void wasInVain() {
        misses = Math.min(misses + 1, FORGIVEN + Integer.numberOfTrailingZeros(MOST_PASSED) + 1);
        toPass = misses <= FORGIVEN ? 0 : 1 << (misses - FORGIVEN - 1);
    }
}
