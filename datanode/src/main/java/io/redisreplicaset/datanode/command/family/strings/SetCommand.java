package io.redisreplicaset.datanode.command.family.strings;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ExpireTime;
import io.redisreplicaset.datanode.command.family.shared.KeyDeletion;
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

/// SET with all its options, SETNX, SETEX, PSETEX and GETEX.
final class SetCommand {
    private static final byte[] SET = Ascii.bytes("SET");
    private static final byte[] PXAT = Ascii.bytes("PXAT");

    private SetCommand() {}

    static void set(Invocation in) {
        if (in.count() == 3) {
            if (in.database().expiringSize() > 0) {
                // Look the key up only for the side effect: an expired key is deleted, with an `expired` notification.
                in.lookupWrite(1);
            }
            in.set(1, 2, StoredKey.NO_EXPIRY);
            in.changed();
            in.event(KeyspaceEvents.STRING, "set", 1);
            in.reply().ok();
            return;
        }
        SetOptions options = SetOptions.parse(in, 3);
        long expireAt = options.expireAt(in);
        StoredKey key = options.returnsOld() ? in.lookupRead(1) : in.lookupWrite(1);
        boolean isAllowed = options.allow(in, key);
        if (options.returnsOld()) {
            StringCommands.replyValue(in, Invocation.string(key));
        }
        if (!isAllowed) {
            if (!options.returnsOld()) {
                in.reply().nil();
            }
            return;
        }
        store(in, 1, 2, expireAt);
        if (!options.returnsOld()) {
            in.reply().ok();
        }
        if (expireAt >= 0 && !options.hasPxat()) {
            propagateWithTime(in, 2, expireAt);
        } else if (options.readsOld()) {
            propagateDecided(in);
        }
    }

    static void store(Invocation in, int keyIndex, int valueIndex, long expireAt) {
        in.set(keyIndex, valueIndex, expireAt);
        in.changed();
        in.event(KeyspaceEvents.STRING, "set", keyIndex);
        if (expireAt >= 0) {
            in.event(KeyspaceEvents.GENERIC, "expire", keyIndex);
        }
    }

    /// Propagates SET with PXAT, because a relative TTL would start later on a replica.
    private static void propagateWithTime(Invocation in, int valueIndex, long expireAt) {
        propagateAsSet(in, valueIndex, PXAT, DecimalText.bytes(expireAt));
    }

    static void propagateAsSet(Invocation in, int valueIndex, byte[]... options) {
        in.propagateAround(new byte[][] {SET, in.bytes(1)}, valueIndex, options);
    }

    /// Propagates SET without GET, whose reply a replica does not use, and without a condition that Redis 7.0 lacks.
    private static void propagateDecided(Invocation in) {
        List<byte[]> words = new ArrayList<>();
        for (int i = 3; i < in.count(); i++) {
            if (ValueCondition.at(in.request(), i) != null) {
                i++;
            } else if (!in.is(i, "get")) {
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
        store(in, 1, 2, StoredKey.NO_EXPIRY);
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
        store(in, 1, 3, expireAt);
        in.reply().ok();
        propagateWithTime(in, 3, expireAt);
    }

    static void getEx(Invocation in) {
        boolean persists = false;
        ExpireTime unit = null;
        int timeIndex = 0;
        for (int i = 2; i < in.count(); i++) {
            ExpireTime given = ExpireTime.ofOption(in, i);
            if (in.is(i, "persist") && unit == null) {
                persists = true;
            } else if (SetOptions.isFirstOrSame(given, unit) && !persists && i + 1 < in.count()) {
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
        if (unit != null && ExpireTime.isPast(in, expireAt)) {
            KeyDeletion.run(in, key, Directives.LAZY_EXPIRE);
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

    /// The key access that SET needs: it reads the old value only with GET or a [ValueCondition].
    static KeyUse keyUse(Request request) {
        for (int i = 3; i < request.count(); i++) {
            // A condition counts as a read, because a client could learn the value by trying comparisons.
            if (request.is(i, "get") || ValueCondition.at(request, i) != null) {
                return KeyUse.READS_AND_UPDATES;
            }
        }
        return KeyUse.OVERWRITES;
    }
}
