package io.redisreplicaset.datanode.resp;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import java.util.ArrayList;
import java.util.List;

/// Reads a request's large arguments directly into off-heap memory ([SharedBytes]). They are held until [#clear] is
/// called for the next request.
///
/// If there is no memory for an argument, its bytes are read and discarded. The client can then get an error reply and
/// keep its connection.
final class OffHeapReceiver {
    private final SharedBytes.Source source;
    private List<OffHeapArgument> arguments = List.of();
    private int missingBytes;
    private long allocatedBytes;

    OffHeapReceiver(SharedBytes.Source source) {
        this.source = source;
    }

    List<OffHeapArgument> arguments() {
        return arguments;
    }

    /// Bytes of the current argument that have not arrived.
    int missingBytes() {
        return missingBytes;
    }

    long allocatedBytes() {
        return allocatedBytes;
    }

    /// Allocated bytes that have not been filled.
    int unfilledBytes() {
        return missingBytes > 0 && arguments.getLast().content() != null ? missingBytes : 0;
    }

    boolean defers(int length) {
        return source.defers(length);
    }

    /// Starts receiving a large argument off-heap. `buffer[from, to)` holds the bytes of it that have already arrived.
    void begin(int index, int length, byte[] buffer, int from, int to) {
        boolean isRefused = !arguments.isEmpty() && arguments.getLast().content() == null;
        SharedBytes content = isRefused ? null : source.allocate(length);
        if (arguments.isEmpty()) {
            arguments = new ArrayList<>();
        }
        arguments.add(new OffHeapArgument(index, length, to - from, content));
        allocatedBytes += content == null ? 0 : length;
        missingBytes = length;
        receive(buffer, from, to);
    }

    /// Consumes input for the current argument, and returns how many of the bytes belonged to that argument.
    int receive(byte[] bytes, int from, int to) {
        int count = Math.min(missingBytes, to - from);
        if (unfilledBytes() > 0) {
            OffHeapArgument current = arguments.getLast();
            current.bytes().copyIn(bytes, from, current.length() - missingBytes, count);
        }
        missingBytes -= count;
        return count;
    }

    void clear() {
        if (!arguments.isEmpty()) {
            arguments.forEach(OffHeapArgument::release);
            arguments = List.of();
            missingBytes = 0;
            allocatedBytes = 0;
        }
    }
}
