package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/// SLOWLOG: the most recent slow commands, newest first.
public final class SlowLog {
    private static final int MAX_ARGUMENTS = 32;
    private static final int MAX_ARGUMENT_BYTES = 128;

    /// Caps the slow log at 1/16 of the heap, however large `slowlog-max-len` is.
    private static final long MAX_HEAP_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private static final int ENTRY_BYTES = 192;
    private static final int ARGUMENT_BYTES = 32;

    /// @param arguments truncated as in Redis
    public record SlowCommand(
            long id, long unixSeconds, long micros, List<byte[]> arguments, String clientAddress, String clientName) {}

    private final Deque<SlowCommand> records = new ArrayDeque<>();
    private long nextId;
    private long heapBytes;

    /// @param in the finished command; its password arguments are redacted
    public void add(Invocation in, Request request, long unixSeconds, long micros, long maxLength) {
        if (maxLength == 0) {
            return;
        }
        records.addFirst(new SlowCommand(
                nextId++,
                unixSeconds,
                micros,
                shorten(in, request),
                in.client().connection().remoteAddress(),
                in.client().name()));
        heapBytes += heapBytes(records.getFirst());
        trim(maxLength);
    }

    public void trim(long maxLength) {
        while (records.size() > maxLength || heapBytes > MAX_HEAP_BYTES) {
            heapBytes -= heapBytes(records.removeLast());
        }
    }

    private static long heapBytes(SlowCommand entry) {
        long bytes = ENTRY_BYTES + (long) entry.clientName().length();
        for (byte[] argument : entry.arguments()) {
            bytes += ARGUMENT_BYTES + argument.length;
        }
        return bytes;
    }

    public List<SlowCommand> latest(int count) {
        return records.stream().limit(count).toList();
    }

    public int size() {
        return records.size();
    }

    public void clear() {
        records.clear();
        heapBytes = 0;
    }

    private static List<byte[]> shorten(Invocation in, Request request) {
        int shown = Math.min(request.count(), MAX_ARGUMENTS);
        List<byte[]> arguments = new ArrayList<>(shown);
        for (int i = 0; i < shown; i++) {
            if (shown != request.count() && i == shown - 1) {
                arguments.add(Ascii.bytes("... (" + (request.count() - shown + 1) + " more arguments)"));
            } else if (in.isSecret(i)) {
                arguments.add(Ascii.bytes(Invocation.REDACTED));
            } else if (request.length(i) > MAX_ARGUMENT_BYTES) {
                byte[] start = request.prefix(i, MAX_ARGUMENT_BYTES);
                byte[] rest = Ascii.bytes("... (" + (request.length(i) - MAX_ARGUMENT_BYTES) + " more bytes)");
                byte[] both = Arrays.copyOf(start, start.length + rest.length);
                System.arraycopy(rest, 0, both, start.length, rest.length);
                arguments.add(both);
            } else {
                arguments.add(request.bytes(i));
            }
        }
        return arguments;
    }
}
