package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;

/// Shared logic of LMPOP, ZMPOP and their blocking variants: pops from the first non-empty key.
///
/// @param head the keyword for the start of the collection, in lower case
/// @param tail the keyword for its end
public record MultiPop(String head, String tail, Popper popper) {
    @FunctionalInterface
    public interface Popper {
        /// Pops up to `max` elements and replies, or returns false if the key has none.
        boolean tryPop(Invocation in, int keyIndex, boolean atHead, long max);
    }

    /// @param waits true for the blocking variant, whose timeout comes first but is parsed last, as in Redis
    public void run(Invocation in, boolean waits) {
        int countAt = waits ? 2 : 1;
        int keys = (int) in.longArgument(countAt, 1, Integer.MAX_VALUE, "ERR numkeys should be greater than 0");
        int whereAt = countAt + 1 + Math.min(keys, in.count());
        if (whereAt >= in.count() || (!in.is(whereAt, head) && !in.is(whereAt, tail))) {
            throw ErrorReply.syntax();
        }
        long max = 1;
        for (int i = whereAt + 1; i < in.count(); i += 2) {
            if (!in.is(i, "count") || i + 1 == in.count() || i > whereAt + 1) {
                throw ErrorReply.syntax();
            }
            max = in.longArgument(i + 1, 1, Long.MAX_VALUE, "ERR count should be greater than 0");
        }
        long timeoutNanos = waits ? in.timeoutNanos(1) : 0;
        for (int i = countAt + 1; i < whereAt; i++) {
            if (in.shouldCheckKey(i) && popper.tryPop(in, i, in.is(whereAt, head), max)) {
                return;
            }
        }
        if (waits) {
            in.waitForKeys(countAt + 1, whereAt - 1, timeoutNanos, true);
        } else {
            in.reply().nilArray();
        }
    }
}
