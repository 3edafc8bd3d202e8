package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import java.util.ArrayList;
import java.util.List;

/// Parses the timeouts of blocking commands, and blocks clients on keys.
final class BlockingArguments {
    /// Longer timeouts are cut to this, about 146 years, so that a deadline in nanoseconds does not overflow.
    private static final long MAX_TIMEOUT_MILLIS = Long.MAX_VALUE / 2_000_000;

    private BlockingArguments() {}

    /// Parses a timeout argument in milliseconds; 0 means no timeout.
    static long millis(Invocation in, int index) {
        if (!in.request().isLong(index)) {
            throw new ErrorReply("ERR timeout is not an integer or out of range");
        }
        return checked(in, in.request().asLong(index));
    }

    private static long checked(Invocation in, long millis) {
        if (millis < 0) {
            throw new ErrorReply("ERR timeout is negative");
        }
        if (millis > Long.MAX_VALUE - in.nowMillis()) {
            throw new ErrorReply("ERR timeout is out of range");
        }
        return millis;
    }

    /// Parses a timeout argument in seconds and returns nanoseconds; 0 means no timeout.
    static long nanosOfSeconds(Invocation in, int index) {
        double seconds = in.doubleArgument(index, "ERR timeout is not a float or out of range");
        return Math.min(checked(in, (long) Math.ceil(seconds * 1000)), MAX_TIMEOUT_MILLIS) * 1_000_000;
    }

    /// Blocks the client until one of the keys changes. Commands in a transaction or from the master must not
    /// block, so they get a null reply at once.
    ///
    /// @param again the request to retry after a key changes
    static void forKeys(
            Invocation in,
            Request again,
            int firstKey,
            int lastKey,
            long timeoutNanos,
            boolean answersArray,
            boolean needsKeys) {
        Client client = in.client();
        BlockReason.ForKeys before = client.retried();
        if (before != null) {
            client.block(before);
            return;
        }
        if (in.isInTransaction() || client.isUpstream()) {
            if (answersArray) {
                in.reply().nilArray();
            } else {
                in.reply().nil();
            }
            return;
        }
        List<KeyBytes> keys = new ArrayList<>();
        for (int i = firstKey; i <= lastKey; i++) {
            keys.add(new KeyBytes(in.bytes(i)));
        }
        QueryBufferBudget budget = in.node().clients().queryBufferBudget();
        long deadline = timeoutNanos == 0 ? Long.MAX_VALUE : in.nowNanos() + timeoutNanos;
        Request kept = budget.keep(again, keys);
        client.block(new BlockReason.ForKeys(kept, budget, in.database().index(), keys, deadline, needsKeys));
    }
}
