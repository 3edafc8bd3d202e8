package io.redisreplicaset.datanode.transport;

/// Keeps the query buffer of the last large request, so that any client can reuse it. This saves an allocation and GC
/// work, and the array is already in the CPU cache. Main thread only.
public final class QueryBufferPool {
    static final int MIN_BYTES = 16 * 1024;

    /// The largest query buffer that is kept for reuse. While unused, it does not count against the memory limit
    /// for query buffers.
    static final int MAX_BYTES = 1024 * 1024;

    /// The cached array is reused only if it is at most 1/8 larger than the requested size.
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

    /// Offers an array to the pool for reuse.
    ///
    /// @param unused an array that the caller no longer uses
    public void give(byte[] unused) {
        if (unused.length >= MIN_BYTES && unused.length <= MAX_BYTES) {
            spare = unused;
        }
    }
}
