package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.resp.Request;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A command that is propagated in place of a request. Its arrays must not change.
public final class Rewrite {
    private static final byte[] BORROWED = {};

    private final byte[][] arguments;
    private final @Nullable Request lender;

    /// A borrowed argument's index in the request, minus its index here.
    private final int shift;

    private final int borrowedFrom;
    private final int borrowedTo;

    public Rewrite(byte[][] arguments) {
        this.arguments = arguments;
        this.lender = null;
        this.shift = 0;
        this.borrowedFrom = 0;
        this.borrowedTo = 0;
    }

    /// Builds a command that borrows values from the request, and is valid only as long as the request. It consists of
    /// `before`, the request's arguments in `[from, to)`, and `after`. Keys must not be borrowed.
    Rewrite(byte[][] before, Request request, int from, int to, byte[][] after) {
        this.lender = request;
        this.shift = from - before.length;
        this.borrowedFrom = before.length;
        this.borrowedTo = to - shift;
        this.arguments = Arrays.copyOf(before, borrowedTo + after.length);
        Arrays.fill(arguments, borrowedFrom, borrowedTo, BORROWED);
        System.arraycopy(after, 0, arguments, borrowedTo, after.length);
    }

    public int count() {
        return arguments.length;
    }

    /// The argument at `index`; empty if it is borrowed.
    public byte[] bytes(int index) {
        return arguments[index];
    }

    /// The request that has the argument at its [#indexInRequest]; null if the argument is not borrowed.
    public @Nullable Request lenderOf(int index) {
        return index >= borrowedFrom && index < borrowedTo ? lender : null;
    }

    public int indexInRequest(int index) {
        return index + shift;
    }
}
