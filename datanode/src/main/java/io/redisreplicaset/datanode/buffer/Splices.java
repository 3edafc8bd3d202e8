package io.redisreplicaset.datanode.buffer;

import java.util.ArrayList;
import java.util.List;

/// Records the positions in a heap array at which large off-heap values ([SharedBytes]) are inserted when the array is
/// written out, so that they need not be copied into it. Holds a reference to each value.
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

    /// @param position the array index at which `shared` is inserted on output; must not decrease between calls
    public void add(int position, SharedBytes shared) {
        shared.retain();
        all.add(new Splice(position, shared));
        bytes += shared.length();
    }

    /// Removes and releases the off-heap values that were to be inserted after array index `position`.
    public void truncate(int position) {
        while (bytes > 0 && all.getLast().position > position) {
            SharedBytes last = all.removeLast().bytes;
            bytes -= last.length();
            last.release();
        }
    }

    /// Shifts the recorded insertion points after the caller has inserted `count` bytes into its array at `position`.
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
