package io.redisreplicaset.datanode.replication.replica;

import io.redisreplicaset.datanode.replication.SnapshotFraming;
import java.nio.charset.StandardCharsets;

/// Finds the end of a full sync's snapshot in chunked input.
///
/// With an EOF mark, the last 40 bytes are withheld from the sink until more arrive, because they may be the mark. A
/// snapshot that happens to contain a prefix of the mark therefore passes through unchanged.
public final class SnapshotReader {
    /// Receives the snapshot's bytes.
    public interface Sink {
        /// Receives a chunk, which is valid only during this call.
        void take(byte[] bytes, int offset, int length);
    }

    private final SnapshotFraming framing;
    private final byte[] mark;
    private final byte[] held;
    private int heldLength;
    private long bytesRead;
    private boolean isComplete;

    public SnapshotReader(SnapshotFraming framing) {
        this.framing = framing;
        this.mark = switch (framing) {
            case SnapshotFraming.OfLength _ -> new byte[0];
            case SnapshotFraming.UntilMark(String text) -> text.getBytes(StandardCharsets.ISO_8859_1);
        };
        this.held = new byte[mark.length];
        this.isComplete = framing instanceof SnapshotFraming.OfLength(long bytes) && bytes == 0;
    }

    /// Whether the entire snapshot has been consumed.
    public boolean isComplete() {
        return isComplete;
    }

    /// The number of bytes received so far, including those withheld as a possible EOF mark.
    public long bytesRead() {
        return bytesRead;
    }

    /// The snapshot's total size, or 0 if unknown.
    public long bytesExpected() {
        return framing instanceof SnapshotFraming.OfLength(long bytes) ? bytes : 0;
    }

    /// Consumes input, stopping at the end of the snapshot.
    ///
    /// @return the number of bytes consumed
    public int take(byte[] bytes, int from, int to, Sink sink) {
        return switch (framing) {
            case SnapshotFraming.OfLength(long total) -> takeCounted(bytes, from, to, total, sink);
            case SnapshotFraming.UntilMark _ -> takeMarked(bytes, from, to, sink);
        };
    }

    private int takeCounted(byte[] bytes, int from, int to, long total, Sink sink) {
        int count = (int) Math.min(to - from, total - bytesRead);
        if (count > 0) {
            bytesRead += count;
            sink.take(bytes, from, count);
        }
        isComplete = bytesRead == total;
        return count;
    }

    /// Consumes part of an RDB that ends with a 40-byte EOF mark. Only the last 40 bytes received need checking,
    /// because the master sends nothing after the mark until the replica's ACK.
    private int takeMarked(byte[] bytes, int from, int to, Sink sink) {
        int count = to - from;
        bytesRead += count;
        int surplus = heldLength + count - mark.length;
        if (surplus > 0) {
            int fromHeld = Math.min(heldLength, surplus);
            sink.take(held, 0, fromHeld);
            System.arraycopy(held, fromHeld, held, 0, heldLength - fromHeld);
            heldLength -= fromHeld;
            int fromBytes = surplus - fromHeld;
            if (fromBytes > 0) {
                sink.take(bytes, from, fromBytes);
            }
            count -= fromBytes;
        }
        System.arraycopy(bytes, to - count, held, heldLength, count);
        heldLength += count;
        isComplete = heldLength == mark.length && java.util.Arrays.equals(held, mark);
        return to - from;
    }
}
