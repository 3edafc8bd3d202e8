package io.redisreplicaset.datanode.buffer;

/// Receives output as a series of heap arrays and off-heap buffers ([SharedBytes]). The caller still owns each one, so
/// a sink must copy or retain any that it keeps.
@FunctionalInterface
public interface ByteSink {
    int COPY_BYTES = 64 * 1024;

    void append(byte[] bytes, int offset, int length);

    /// Appends off-heap bytes by copying them through a small heap array. A sink that can keep a reference to them
    /// overrides this to avoid the copy.
    default void append(SharedBytes bytes) {
        byte[] chunk = new byte[Math.min(COPY_BYTES, bytes.length())];
        for (int left = bytes.length(); left > 0; left -= COPY_BYTES) {
            int count = Math.min(COPY_BYTES, left);
            bytes.copyOut(bytes.length() - left, chunk, 0, count);
            append(chunk, 0, count);
        }
    }
}
