package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;

/// The NX, XX, GT and LT options of EXPIRE and HEXPIRE, which make the new TTL conditional on the current one.
public record ExpireConditions(boolean onlyIfNone, boolean onlyIfSome, boolean onlyLater, boolean onlyEarlier) {
    public static boolean isOption(Invocation in, int index) {
        return in.is(index, "nx") || in.is(index, "xx") || in.is(index, "gt") || in.is(index, "lt");
    }

    /// Parses the arguments in `[from, to)`.
    public static ExpireConditions parse(Invocation in, int from, int to) {
        boolean nx = false;
        boolean xx = false;
        boolean gt = false;
        boolean lt = false;
        for (int i = from; i < to; i++) {
            if (!isOption(in, i)) {
                throw new ErrorReply("ERR Unsupported option " + in.text(i));
            }
            nx |= in.is(i, "nx");
            xx |= in.is(i, "xx");
            gt |= in.is(i, "gt");
            lt |= in.is(i, "lt");
        }
        if (nx && (xx || gt || lt)) {
            throw new ErrorReply("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (gt && lt) {
            throw new ErrorReply("ERR GT and LT options at the same time are not compatible");
        }
        return new ExpireConditions(nx, xx, gt, lt);
    }

    /// Whether the expiry time may change from `before` to `after`. For GT and LT, no TTL counts as an infinite one.
    public boolean allow(boolean hasTtl, long before, long after) {
        if (!hasTtl) {
            return !onlyIfSome && !onlyLater;
        }
        return !onlyIfNone && (!onlyLater || after > before) && (!onlyEarlier || after < before);
    }
}
