package io.redisreplicaset.datanode.command.family.strings;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ExpireTime;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// The options of INCREX. Each may be given once.
final class IncrexOptions {

    private CounterType type = CounterType.INTEGER;
    private @Nullable BigDecimal increment;
    private boolean saturates;
    private boolean onlyIfNoTtl;
    private boolean persists;
    private @Nullable ExpireTime unit;

    // The argument indexes of the values that are parsed last, or 0. BYFLOAT decides how to parse the bounds.
    private int lowerAt;
    private int upperAt;
    private int timeAt;

    private final BigDecimal lower;
    private final BigDecimal upper;
    private final long expireAt;

    IncrexOptions(Invocation in) {
        int at = 2;
        while (at < in.count()) {
            at += parseOption(in, at);
        }
        lower = lowerAt == 0 ? type.min : type.argument(in, lowerAt, "LBOUND");
        upper = upperAt == 0 ? type.max : type.argument(in, upperAt, "UBOUND");
        if (lower.compareTo(upper) > 0) {
            throw new ErrorReply("ERR LBOUND can't be greater than UBOUND");
        }
        if (onlyIfNoTtl && unit == null) {
            throw new ErrorReply("ERR ENX flag requires an expiration");
        }
        if (unit != null) {
            expireAt = unit.positive(in, timeAt);
        } else {
            expireAt = persists ? StoredKey.NO_EXPIRY : StoredKey.SAME_EXPIRY;
        }
    }

    /// Parses one option, and returns the number of arguments consumed.
    private int parseOption(Invocation in, int at) {
        if (in.is(at, "saturate") && !saturates) {
            saturates = true;
        } else if (in.is(at, "enx") && !onlyIfNoTtl && !persists) {
            onlyIfNoTtl = true;
        } else if (in.is(at, "persist") && !onlyIfNoTtl && !persists && unit == null) {
            persists = true;
        } else if (at + 1 < in.count()) {
            parseOptionWithValue(in, at);
            return 2;
        } else {
            throw ErrorReply.syntax();
        }
        return 1;
    }

    private void parseOptionWithValue(Invocation in, int at) {
        ExpireTime given = ExpireTime.ofOption(in, at);
        if (given != null && unit == null && !persists) {
            unit = given;
            timeAt = at + 1;
        } else if (in.is(at, "lbound") && lowerAt == 0) {
            lowerAt = at + 1;
        } else if (in.is(at, "ubound") && upperAt == 0) {
            upperAt = at + 1;
        } else if ((in.is(at, "byint") || in.is(at, "byfloat")) && increment == null) {
            type = in.is(at, "byint") ? CounterType.INTEGER : CounterType.FLOAT;
            increment = type.argument(in, at + 1, "Increment");
            if (!type.holds(increment)) {
                throw new ErrorReply("ERR BYFLOAT increment cannot be Infinity");
            }
        } else {
            throw ErrorReply.syntax();
        }
    }

    CounterType type() {
        return type;
    }

    /// The counter's new value; null if it would be out of bounds and SATURATE was not given.
    @Nullable
    BigDecimal apply(BigDecimal before) {
        BigDecimal sum = type.sum(before, increment == null ? BigDecimal.ONE : increment);
        BigDecimal bounded = sum.max(lower).min(upper);
        return saturates || (bounded.compareTo(sum) == 0 && type.holds(sum)) ? bounded : null;
    }

    /// The new expiry time, [StoredKey#NO_EXPIRY] or [StoredKey#SAME_EXPIRY].
    long expireAt(boolean hasTtl) {
        return onlyIfNoTtl && hasTtl ? StoredKey.SAME_EXPIRY : expireAt;
    }
}
