package io.redisreplicaset.datanode.engine.replica;

import java.util.Arrays;

/// Buffers input that the replication link cannot process yet. Socket reads pause while it is not empty, so it holds at
/// most one round of reads.
final class UpstreamInbox {
    /// Consumes as many bytes as it can and returns their count.
    interface Reader {
        int read(byte[] bytes, int from, int to);
    }

    private byte[] kept = new byte[0];
    private int keptLength;
    private int generation;

    boolean isEmpty() {
        return keptLength == 0;
    }

    int size() {
        return keptLength;
    }

    void clear() {
        kept = new byte[0];
        keptLength = 0;
        generation++;
    }

    /// Passes any buffered input to `reader`, followed by `bytes`. Whatever the reader does not consume is buffered.
    void take(byte[] bytes, int from, int to, Reader reader) {
        if (keptLength == 0) {
            int before = generation;
            int taken = reader.read(bytes, from, to);
            // Buffer the unread bytes, unless the reader has closed the connection (which changes `generation`).
            if (before == generation && from + taken < to) {
                kept = Arrays.copyOfRange(bytes, from + taken, to);
                keptLength = kept.length;
            }
            return;
        }
        kept = Arrays.copyOf(kept, keptLength + to - from);
        System.arraycopy(bytes, from, kept, keptLength, to - from);
        keptLength = kept.length;
        retry(reader);
    }

    /// Passes the buffered bytes to the reader again.
    void retry(Reader reader) {
        int before = generation;
        int taken = reader.read(kept, 0, keptLength);
        if (before == generation && taken > 0) {
            kept = Arrays.copyOfRange(kept, taken, keptLength);
            keptLength = kept.length;
        }
    }
}
