package io.redisreplicaset.datanode.transport;

/// Caches one query buffer array from the last large request, for reuse by any client. Unlike a new array, it is in the
/// CPU cache and creates no garbage. Main thread only.
public final class QueryBufferPool {
    static final int MIN_BYTES = 16 * 1024;

    /// The largest array that is cached. It does not count against the query buffer budget.
    static final int MAX_BYTES = 1024 * 1024;

    /// A reused array may exceed the requested size by at most 1/8.
    private static final int SURPLUS_PART = 8;

    private static final byte[] NONE = new byte[0];

    private byte[] spare = NONE;

    /// Returns an array of at least `bytes` bytes. It is not cleared, and may contain another client's data.
    public byte[] take(int bytes) {
        if (spare.length < bytes || spare.length - bytes > bytes / SURPLUS_PART) {
            return new byte[bytes];
        }
        byte[] taken = spare;
        spare = NONE;
        return taken;
    }

    /// @param unused an array that is no longer referenced
    public void give(byte[] unused) {
        if (unused.length >= MIN_BYTES && unused.length <= MAX_BYTES) {
            spare = unused;
        }
    }
}
