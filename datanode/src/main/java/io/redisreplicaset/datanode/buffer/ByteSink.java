package io.redisreplicaset.datanode.buffer;

/// A consumer of a byte sequence that is partly on the heap and partly [SharedBytes]. It only borrows what it receives.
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
