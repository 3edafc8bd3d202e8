package io.redisreplicaset.datanode.command.family.strings;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ExpireTime;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import org.jspecify.annotations.Nullable;

/// The options that follow the value in SET, and the last value in MSETEX.
final class SetOptions {
    private boolean onlyIfAbsent;
    private boolean onlyIfPresent;
    private boolean keepsTtl;
    private boolean returnsOld;
    private @Nullable ExpireTime unit;
    private int timeIndex;
    private @Nullable ValueCondition condition;
    private int comparedIndex;

    private SetOptions() {}

    static SetOptions parse(Invocation in, int first) {
        SetOptions options = new SetOptions();
        int at = first;
        while (at < in.count()) {
            at += options.parseOption(in, at);
        }
        return options;
    }

    /// Parses one option, and returns the number of arguments consumed.
    private int parseOption(Invocation in, int at) {
        // Redis also accepts and propagates NX or XX after a condition, which Valkey refuses.
        boolean mayTestKey = condition == null || in.client().isUpstream();
        if (in.is(at, "nx") && !onlyIfPresent && mayTestKey) {
            onlyIfAbsent = true;
        } else if (in.is(at, "xx") && !onlyIfAbsent && mayTestKey) {
            onlyIfPresent = true;
        } else if (in.is(at, "get")) {
            returnsOld = true;
        } else if (in.is(at, "keepttl") && unit == null) {
            keepsTtl = true;
        } else if (at + 1 < in.count() && (parseExpiry(in, at) || parseCondition(in, at))) {
            return 2;
        } else {
            throw ErrorReply.syntax();
        }
        return 1;
    }

    private boolean parseExpiry(Invocation in, int at) {
        ExpireTime given = ExpireTime.ofOption(in, at);
        if (keepsTtl || !isFirstOrSame(given, unit)) {
            return false;
        }
        unit = given;
        timeIndex = at + 1;
        return true;
    }

    private boolean parseCondition(Invocation in, int at) {
        ValueCondition given = ValueCondition.at(in.request(), at);
        // Valkey refuses a repeated condition. Redis accepts and propagates it, so a replica must accept it too.
        boolean conflicts =
                condition != null && (condition != given || !in.client().isUpstream());
        if (given == null || conflicts || onlyIfAbsent || onlyIfPresent) {
            return false;
        }
        condition = given;
        comparedIndex = at + 1;
        return true;
    }

    /// The same expiry option may be repeated, and the last one wins. Two different ones conflict.
    static boolean isFirstOrSame(@Nullable ExpireTime given, @Nullable ExpireTime before) {
        return given != null && (before == null || before == given);
    }

    /// The expiry time, [StoredKey#NO_EXPIRY] or [StoredKey#SAME_EXPIRY].
    long expireAt(Invocation in) {
        if (unit != null) {
            return unit.positive(in, timeIndex);
        }
        return keepsTtl ? StoredKey.SAME_EXPIRY : StoredKey.NO_EXPIRY;
    }

    boolean hasPxat() {
        return unit == ExpireTime.UNIX_MILLIS;
    }

    boolean returnsOld() {
        return returnsOld;
    }

    boolean readsOld() {
        return returnsOld || condition != null;
    }

    /// Whether the conditions allow writing a key, which is null if it is missing.
    boolean allow(Invocation in, @Nullable StoredKey key) {
        if (condition != null) {
            return condition.holds(in, Invocation.string(key), comparedIndex);
        }
        return key == null ? !onlyIfPresent : !onlyIfAbsent;
    }

    /// The option of SET that gives a key this expiry time, [StoredKey#NO_EXPIRY] or [StoredKey#SAME_EXPIRY].
    static byte[][] expiryOption(long expireAt) {
        if (expireAt >= 0) {
            return new byte[][] {Ascii.bytes("PXAT"), DecimalText.bytes(expireAt)};
        }
        return expireAt == StoredKey.SAME_EXPIRY ? new byte[][] {Ascii.bytes("KEEPTTL")} : new byte[0][];
    }
}
