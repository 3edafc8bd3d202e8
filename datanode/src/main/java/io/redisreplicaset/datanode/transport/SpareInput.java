package io.redisreplicaset.datanode.transport;

/// The array that the last large request of any client has left, for the next one. Unlike a new array it is in the
/// processor's cache, and costs no garbage collection. Used by the owner's thread alone.
final class SpareInput {
    static final int LEAST_BYTES = 16 * 1024;

    /// This much stays on the heap, outside of what is counted for requests.
    static final int MOST_BYTES = 1024 * 1024;

    /// An array may be longer than was asked for by one part in so many.
    private static final int SURPLUS_PART = 8;

    private static final byte[] NONE = new byte[0];

    private byte[] spare = NONE;

    /// An array of at least so many bytes. It may hold what another client has sent.
    byte[] take(int bytes) {
        if (spare.length < bytes || spare.length - bytes > bytes / SURPLUS_PART) {
            return new byte[bytes];
        }
        byte[] taken = spare;
        spare = NONE;
        return taken;
    }

    /// @param unused nobody refers to it any more
    void give(byte[] unused) {
        if (unused.length >= LEAST_BYTES && unused.length <= MOST_BYTES) {
            spare = unused;
        }
    }
}
