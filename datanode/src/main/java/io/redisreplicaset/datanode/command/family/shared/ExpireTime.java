package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import org.jspecify.annotations.Nullable;

/// Converts the TTL and expiry arguments of SET, GETEX and the EXPIRE family to Unix milliseconds.
public enum ExpireTime {
    /// `EX`
    SECONDS(1000, false),
    /// `PX`
    MILLIS(1, false),
    /// `EXAT`
    UNIX_SECONDS(1000, true),
    /// `PXAT`
    UNIX_MILLIS(1, true);

    private final long unitMillis;
    private final boolean isAbsolute;

    ExpireTime(long unitMillis, boolean isAbsolute) {
        this.unitMillis = unitMillis;
        this.isAbsolute = isAbsolute;
    }

    /// The unit that the argument names; null if it is another option.
    public static @Nullable ExpireTime ofOption(Invocation in, int index) {
        if (in.is(index, "ex")) {
            return SECONDS;
        }
        if (in.is(index, "px")) {
            return MILLIS;
        }
        if (in.is(index, "exat")) {
            return UNIX_SECONDS;
        }
        return in.is(index, "pxat") ? UNIX_MILLIS : null;
    }

    /// Parses a time argument that must be positive, and returns the expiry time in Unix milliseconds.
    ///
    /// @throws ErrorReply if it is not a positive integer, or overflows in milliseconds
    public long positive(Invocation in, int index) {
        long given = in.longArgument(index);
        if (given <= 0) {
            throw ErrorReply.invalidExpire(in.spec().name());
        }
        return atMillis(in, given);
    }

    /// Parses a time argument that may be zero or negative, as in EXPIRE, and returns Unix milliseconds.
    ///
    /// @throws ErrorReply if it is not an integer, or overflows in milliseconds
    public long any(Invocation in, int index) {
        return atMillis(in, in.longArgument(index));
    }

    /// Whether a new expiry time has passed, so that the key or hash field must be deleted now. Always false on a
    /// replica and in import mode, where the other server sends the deletion.
    public static boolean isPast(Invocation in, long unixMillis) {
        return unixMillis <= in.nowMillis()
                && !in.client().isUpstream()
                && !in.node().replication().isReplica()
                && !in.node().settings().isOn(Directives.IMPORT_MODE);
    }

    private long atMillis(Invocation in, long given) {
        try {
            long millis = Math.multiplyExact(given, unitMillis);
            return isAbsolute ? millis : Math.addExact(millis, in.nowMillis());
        } catch (ArithmeticException tooFar) {
            throw ErrorReply.invalidExpire(in.spec().name());
        }
    }
}
