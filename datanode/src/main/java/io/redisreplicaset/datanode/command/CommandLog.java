package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/// The most recent commands whose duration or size reached a threshold, newest first.
public final class CommandLog {
    private static final int MAX_ARGUMENTS = 32;
    private static final int MAX_ARGUMENT_BYTES = 128;

    private static final int ENTRY_BYTES = 192;
    private static final int ARGUMENT_BYTES = 32;

    /// One command that reached the log's threshold.
    ///
    /// @param amount microseconds or bytes, depending on the log
    /// @param arguments truncated as in Redis
    public record LoggedCommand(
            long id, long unixSeconds, long amount, List<byte[]> arguments, String clientAddress, String clientName) {}

    private final Deque<LoggedCommand> records = new ArrayDeque<>();
    private final long maxHeapBytes;
    private long threshold = Long.MAX_VALUE;
    private long maxLength;
    private long nextId;
    private long heapBytes;

    /// @param maxHeapBytes caps the log, however large its configured length is
    CommandLog(long maxHeapBytes) {
        this.maxHeapBytes = maxHeapBytes;
    }

    /// Sets the duration or size from which commands are logged.
    ///
    /// @param amount the smallest amount that is logged; negative to log nothing
    public void threshold(long amount) {
        threshold = amount < 0 ? Long.MAX_VALUE : amount;
    }

    /// Sets the number of entries to keep, and drops older ones.
    public void maxLength(long entries) {
        maxLength = Math.max(0, entries);
        trim();
    }

    /// Logs a finished command, with its passwords redacted, if `amount` reaches the threshold.
    void offer(Invocation in, Client caller, long amount) {
        if (amount >= threshold) {
            add(in, caller, amount);
        }
    }

    private void add(Invocation in, Client caller, long amount) {
        if (maxLength == 0 || in.spec().has(CommandFlag.SKIP_SLOWLOG)) {
            return;
        }
        records.addFirst(new LoggedCommand(
                nextId++,
                in.nowMillis() / 1000,
                amount,
                shorten(in, in.request()),
                caller.connection().remoteAddress(),
                caller.name()));
        heapBytes += heapBytes(records.getFirst());
        trim();
    }

    private void trim() {
        while (records.size() > maxLength || heapBytes > maxHeapBytes) {
            heapBytes -= heapBytes(records.removeLast());
        }
    }

    private static long heapBytes(LoggedCommand entry) {
        long bytes = ENTRY_BYTES + (long) entry.clientName().length();
        for (byte[] argument : entry.arguments()) {
            bytes += ARGUMENT_BYTES + argument.length;
        }
        return bytes;
    }

    public List<LoggedCommand> latest(int count) {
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
