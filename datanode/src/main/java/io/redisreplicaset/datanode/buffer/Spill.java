package io.redisreplicaset.datanode.buffer;

import org.jspecify.annotations.Nullable;

/// Disk space for chunks that do not fit in memory.

public interface Spill {
    Spill NONE = (_, _, _) -> null;

    /// Like [BufferMemory#store]. It waits for the disk.
    @Nullable
    SharedBytes store(byte[] bytes, int offset, int length);

    /// The disk space in use.
    default long bytes() {
        return 0;
    }

    /// Whether the disk can probably take this many more bytes.
    default boolean hasSpace(long moreBytes) {
        return false;
    }
}
