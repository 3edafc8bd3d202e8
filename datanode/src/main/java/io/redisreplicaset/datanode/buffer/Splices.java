package io.redisreplicaset.datanode.buffer;

import java.util.ArrayList;
import java.util.List;

/// Lets an output buffer include large off-heap values ([SharedBytes]) without copying them. This class retains each
/// value and records its position in the buffer. The values are inserted when the buffer is written out.
public final class Splices {
    private record Splice(int position, SharedBytes bytes) {}

    private final List<Splice> all = new ArrayList<>();
    private long bytes;

    public long bytes() {
        return bytes;
    }

    public long bytesAfter(int position) {
        return all.stream()
                .filter(each -> each.position > position)
                .mapToLong(each -> each.bytes.length())
                .sum();
    }

    /// Retains an off-heap value for insertion into the output.
    ///
    /// @param position where in the output buffer the off-heap value belongs. Values must be added in position
    ///     order
    public void add(int position, SharedBytes shared) {
        shared.retain();
        all.add(new Splice(position, shared));
        bytes += shared.length();
    }

    /// Drops and releases the off-heap values that belong after `position` in the output buffer.
    public void truncate(int position) {
        while (bytes > 0 && all.getLast().position > position) {
            SharedBytes last = all.removeLast().bytes;
            bytes -= last.length();
            last.release();
        }
    }

    /// Call this after inserting `count` bytes into the output buffer at `position`. Off-heap values that belong
    /// after that point are shifted by `count`.
    public void inserted(int position, int count) {
        if (bytes > 0) {
            all.replaceAll(each -> each.position > position ? new Splice(each.position + count, each.bytes) : each);
        }
    }

    /// Writes `array[0, length)` to the sink, inserting each off-heap value at its recorded position.
    public void writeTo(ByteSink sink, byte[] array, int length) {
        int written = 0;
        for (Splice splice : all) {
            sink.append(array, written, splice.position - written);
            sink.append(splice.bytes);
            written = splice.position;
        }
        sink.append(array, written, length - written);
    }
}
