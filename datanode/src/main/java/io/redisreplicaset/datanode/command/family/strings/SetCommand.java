package io.redisreplicaset.datanode.command.family.strings;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ExpireTime;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// SET with all its options, SETNX, SETEX, PSETEX and GETEX.
final class SetCommand {
    private static final byte[] SET = Ascii.bytes("SET");
    private static final byte[] PXAT = Ascii.bytes("PXAT");

    private SetCommand() {}

    /// The options that follow the value in SET.
    private static final class Options {
        boolean onlyIfAbsent;
        boolean onlyIfPresent;
        boolean keepsTtl;
        boolean returnsOld;

        @Nullable
        ExpireTime unit;

        int timeIndex;

        /// The argument index of the IFEQ value; 0 without IFEQ.
        int comparedIndex;

        boolean hasCondition() {
            return onlyIfAbsent || onlyIfPresent || comparedIndex > 0;
        }

        boolean allow(Invocation in, @Nullable StoredKey key) {
            return comparedIndex > 0
                    ? StringCommands.isEqual(in, Invocation.string(key), comparedIndex)
                    : key == null ? !onlyIfPresent : !onlyIfAbsent;
        }
    }

    static void set(Invocation in) {
        if (in.count() == 3) {
            if (in.database().expiringSize() > 0) {
                // The lookup deletes the key if it has expired, and publishes the `expired` notification.
                in.lookupWrite(1);
            }
            in.set(1, 2, StoredKey.NO_EXPIRY);
            in.changed();
            in.event(KeyspaceEvents.STRING, "set", 1);
            in.reply().ok();
            return;
        }
        Options options = parse(in);
        ExpireTime unit = options.unit;
        long expireAt = options.keepsTtl ? StoredKey.SAME_EXPIRY : StoredKey.NO_EXPIRY;
        if (unit != null) {
            expireAt = unit.positive(in, options.timeIndex);
        }
        StoredKey key = options.returnsOld ? in.lookupRead(1) : in.lookupWrite(1);
        if (options.returnsOld) {
            StringCommands.replyValue(in, Invocation.string(key));
        }
        if (!options.allow(in, key)) {
            if (!options.returnsOld) {
                in.reply().nil();
            }
            return;
        }
        store(in, 2, expireAt);
        if (!options.returnsOld) {
            in.reply().ok();
        }
        if (unit != null) {
            propagateWithTime(in, 2, expireAt);
        } else if (options.returnsOld || options.comparedIndex > 0) {
            propagateDecided(in, options.comparedIndex);
        }
    }

    private static Options parse(Invocation in) {
        Options options = new Options();
        for (int i = 3; i < in.count(); i++) {
            boolean hasNext = i + 1 < in.count();
            ExpireTime unit = unitOf(in, i);
            if (in.is(i, "nx") && !options.onlyIfPresent && options.comparedIndex == 0) {
                options.onlyIfAbsent = true;
            } else if (in.is(i, "xx") && !options.onlyIfAbsent && options.comparedIndex == 0) {
                options.onlyIfPresent = true;
            } else if (in.is(i, "ifeq") && !options.hasCondition() && hasNext) {
                options.comparedIndex = ++i;
            } else if (in.is(i, "get")) {
                options.returnsOld = true;
            } else if (in.is(i, "keepttl") && options.unit == null) {
                options.keepsTtl = true;
            } else if (isFirstOrSame(unit, options.unit) && !options.keepsTtl && hasNext) {
                options.unit = unit;
                options.timeIndex = ++i;
            } else {
                throw ErrorReply.syntax();
            }
        }
        return options;
    }

    /// The same expiry option may be repeated, and the last one wins. Two different ones conflict.
    private static boolean isFirstOrSame(@Nullable ExpireTime given, @Nullable ExpireTime before) {
        return given != null && (before == null || before == given);
    }

    private static @Nullable ExpireTime unitOf(Invocation in, int index) {
        if (in.is(index, "ex")) {
            return ExpireTime.SECONDS;
        }
        if (in.is(index, "px")) {
            return ExpireTime.MILLIS;
        }
        if (in.is(index, "exat")) {
            return ExpireTime.UNIX_SECONDS;
        }
        return in.is(index, "pxat") ? ExpireTime.UNIX_MILLIS : null;
    }

    private static void store(Invocation in, int valueIndex, long expireAt) {
        in.set(1, valueIndex, expireAt);
        in.changed();
        in.event(KeyspaceEvents.STRING, "set", 1);
        if (expireAt >= 0) {
            in.event(KeyspaceEvents.GENERIC, "expire", 1);
        }
    }

    /// Propagates SET with PXAT, because a relative TTL would start later on a replica.
    private static void propagateWithTime(Invocation in, int valueIndex, long expireAt) {
        propagateAsSet(in, valueIndex, PXAT, DecimalText.bytes(expireAt));
    }

    static void propagateAsSet(Invocation in, int valueIndex, byte[]... options) {
        in.propagateAround(new byte[][] {SET, in.bytes(1)}, valueIndex, options);
    }

    /// Propagates SET without GET and IFEQ: a replica's reply is unused, and not every Redis supports IFEQ.
    private static void propagateDecided(Invocation in, int comparedIndex) {
        List<byte[]> words = new ArrayList<>();
        for (int i = 3; i < in.count(); i++) {
            boolean isCompared = comparedIndex > 0 && (i == comparedIndex || i == comparedIndex - 1);
            if (!isCompared && !in.is(i, "get")) {
                words.add(in.bytes(i));
            }
        }
        in.propagateAround(new byte[][] {in.bytes(0), in.bytes(1)}, 2, words.toArray(byte[][]::new));
    }

    static void setNx(Invocation in) {
        if (in.lookupWrite(1) != null) {
            in.reply().integer(0);
            return;
        }
        store(in, 2, StoredKey.NO_EXPIRY);
        in.reply().integer(1);
    }

    static void setEx(Invocation in) {
        setWithTime(in, ExpireTime.SECONDS);
    }

    static void pSetEx(Invocation in) {
        setWithTime(in, ExpireTime.MILLIS);
    }

    private static void setWithTime(Invocation in, ExpireTime unit) {
        long expireAt = unit.positive(in, 2);
        in.lookupWrite(1);
        store(in, 3, expireAt);
        in.reply().ok();
        propagateWithTime(in, 3, expireAt);
    }

    static void getEx(Invocation in) {
        boolean persists = false;
        ExpireTime unit = null;
        int timeIndex = 0;
        for (int i = 2; i < in.count(); i++) {
            ExpireTime given = unitOf(in, i);
            if (in.is(i, "persist") && unit == null) {
                persists = true;
            } else if (isFirstOrSame(given, unit) && !persists && i + 1 < in.count()) {
                unit = given;
                timeIndex = ++i;
            } else {
                throw ErrorReply.syntax();
            }
        }
        StoredKey key = in.lookupRead(1);
        StoredString value = Invocation.string(key);
        if (key == null) {
            in.reply().nil();
            return;
        }
        long expireAt = unit == null ? -1 : unit.positive(in, timeIndex);
        StringCommands.replyValue(in, value);
        if (unit != null && expireAt <= in.nowMillis()) {
            deleteAsExpired(in, key);
        } else if (unit != null) {
            in.database().expireAt(key, expireAt);
            in.touched(1);
            in.changed();
            in.event(KeyspaceEvents.GENERIC, "expire", 1);
            in.propagateInstead(Ascii.bytes("PEXPIREAT"), in.bytes(1), DecimalText.bytes(expireAt));
        } else if (persists && in.database().persist(key)) {
            in.touched(1);
            in.changed();
            in.event(KeyspaceEvents.GENERIC, "persist", 1);
            in.propagateInstead(Ascii.bytes("PERSIST"), in.bytes(1));
        }
    }

    private static void deleteAsExpired(Invocation in, StoredKey key) {
        in.delete(1, key);
        boolean lazily = in.node().settings().isOn(Directives.LAZY_EXPIRE);
        in.propagateInstead(Ascii.bytes(lazily ? "UNLINK" : "DEL"), in.bytes(1));
    }

    /// The key access that SET needs: it reads the old value only with GET or IFEQ.
    static KeyUse keyUse(Request request) {
        for (int i = 3; i < request.count(); i++) {
            // For ACL checks IFEQ counts as a read, because a client could learn the value by trying comparisons.
            if (request.is(i, "get") || request.is(i, "ifeq")) {
                return KeyUse.READS_AND_UPDATES;
            }
        }
        return KeyUse.OVERWRITES;
    }
}
