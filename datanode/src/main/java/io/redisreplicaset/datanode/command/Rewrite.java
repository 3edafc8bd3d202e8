package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.resp.Request;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A command that is propagated in place of a request. Its arrays must not change.
public final class Rewrite {
    private static final byte[] OFF_HEAP = {};

    private final byte[][] arguments;
    private final int valueAt;
    private final @Nullable SharedBytes value;

    public Rewrite(byte[][] arguments) {
        this.arguments = arguments;
        this.valueAt = -1;
        this.value = null;
    }

    /// Builds a command for replicas that reuses one argument of the request, so that a large off-heap value is not
    /// copied. The command is `before`, then the request's argument at `valueIndex`, then `after`.
    Rewrite(byte[][] before, Request request, int valueIndex, byte[][] after) {
        this.valueAt = before.length;
        this.value = request.offHeap(valueIndex);
        this.arguments = Arrays.copyOf(before, valueAt + 1 + after.length);
        arguments[valueAt] = value == null ? request.bytes(valueIndex) : OFF_HEAP;
        System.arraycopy(after, 0, arguments, valueAt + 1, after.length);
    }

    public int count() {
        return arguments.length;
    }

    /// The argument at `index`. Empty for a large off-heap argument, which must be read with [#offHeap].
    public byte[] bytes(int index) {
        return arguments[index];
    }

    public @Nullable SharedBytes offHeap(int index) {
        return index == valueAt ? value : null;
    }
}
