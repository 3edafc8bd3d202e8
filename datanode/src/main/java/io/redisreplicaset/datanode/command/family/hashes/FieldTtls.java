package io.redisreplicaset.datanode.command.family.hashes;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ExpireTime;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.HashValue;
import java.util.ArrayList;
import java.util.List;

/// Shared code that parses and replicates the hash field TTL commands, such as HEXPIRE and HSETEX.
///
/// TTL changes are replicated as HPEXPIREAT or HPERSIST. Value changes are replicated separately as HSET or HDEL, which
/// all Redis versions know.
final class FieldTtls {
    /// The error for a `numfields` argument that is not a positive integer.
    static final String BAD_COUNT = "ERR Number of fields must be a positive integer";

    private static final byte[] HDEL = Ascii.bytes("HDEL");
    private static final byte[] HPERSIST = Ascii.bytes("HPERSIST");
    private static final byte[] HPEXPIREAT = Ascii.bytes("HPEXPIREAT");
    private static final byte[] FIELDS = Ascii.bytes("FIELDS");

    /// The maximum size of one per-field result code in the reply, such as `:-2` plus CRLF.
    private static final long NUMBER_BYTES = 5;

    private static final long FRAME_BYTES = 64;

    /// The latest expiry time of a hash field, in Unix milliseconds. Redis stores the time in 48 bits and reserves
    /// 2 of them, which leaves 46.
    private static final long LATEST = (1L << 46) - 1;

    private FieldTtls() {}

    /// Parses a time argument and returns the expiry time in Unix milliseconds.
    ///
    /// @throws ErrorReply if it is not an integer, negative or too large
    static long parseTime(Invocation in, int index, ExpireTime unit) {
        if (in.longArgument(index) < 0) {
            throw new ErrorReply("ERR invalid expire time, must be >= 0");
        }
        long time = unit.any(in, index);
        if (time > LATEST) {
            throw ErrorReply.invalidExpire(in.spec().name());
        }
        return Math.max(1, time); // at least 1, because an expiry time of 0 means "no TTL"
    }

    /// The argument range of the field names after `FIELDS numfields`.
    record Names(int first, int count) {
        /// Parses `FIELDS numfields field…` up to the end of the request.
        ///
        /// @param at the argument index of the FIELDS keyword
        /// @param errorText the error if `numfields` is not a positive integer
        static Names parse(Invocation in, int at, String errorText) {
            return parse(in, at, in.count(), errorText);
        }

        /// Parses `FIELDS numfields field…` up to a given argument.
        ///
        /// @param end the argument index after the last field name
        static Names parse(Invocation in, int at, int end, String errorText) {
            if (at + 1 >= in.count()) {
                throw ErrorReply.wrongArity(in.spec().name());
            }
            if (!in.is(at, "fields")) {
                throw new ErrorReply("ERR Mandatory argument FIELDS is missing or not at the right position");
            }
            long count = in.longArgument(at + 1, 1, Long.MAX_VALUE, errorText);
            if (count != end - at - 2) {
                throw new ErrorReply("ERR The `numfields` parameter must match the number of arguments");
            }
            return new Names(at + 2, (int) count);
        }

        int end() {
            return first + count;
        }

        /// Starts an array reply with one result code per field. Reserves space for all of it, so that writing
        /// the reply cannot fail after a field has been changed.
        void beginNumbers(Invocation in) {
            in.reply().reserve(count * NUMBER_BYTES + FRAME_BYTES);
            in.reply().array(count);
        }
    }

    /// The expiry time of the field at this argument index: see [HashValue#time].
    static long of(Invocation in, HashValue hash, int index) {
        Request request = in.request();
        return hash.time(request.buffer(), request.offset(index), request.length(index));
    }

    /// Sets an existing field's expiry time; [HashValue#NO_TTL] removes its TTL.
    static void set(Invocation in, HashValue hash, int index, long time) {
        Request request = in.request();
        hash.expire(request.buffer(), request.offset(index), request.length(index), time);
    }

    static boolean remove(Invocation in, HashValue hash, int index) {
        Request request = in.request();
        return hash.remove(request.buffer(), request.offset(index), request.length(index));
    }

    /// Sends notifications for a TTL change of hash fields, and replicates the change. `time` is the new expiry
    /// time, or [HashValue#NO_TTL] if the TTL was removed.
    static void changed(Invocation in, long time, List<byte[]> fields) {
        in.event(KeyspaceEvents.HASH, time == HashValue.NO_TTL ? "hpersist" : "hexpire", 1);
        in.touched(1);
        in.changed(fields.size());
        propagate(in, time, fields);
    }

    static void propagate(Invocation in, long time, List<byte[]> fields) {
        List<byte[]> words = new ArrayList<>();
        if (time == HashValue.NO_TTL) {
            words.addAll(List.of(HPERSIST, in.bytes(1)));
        } else {
            words.addAll(List.of(HPEXPIREAT, in.bytes(1), DecimalText.bytes(time)));
        }
        words.addAll(List.of(FIELDS, DecimalText.bytes(fields.size())));
        words.addAll(fields);
        in.propagateInstead(words.toArray(byte[][]::new));
    }

    /// Signals and propagates the deletion of fields, and deletes the key if the hash is now empty.
    static void removed(Invocation in, StoredKey key, HashValue hash, List<byte[]> fields) {
        in.event(KeyspaceEvents.HASH, "hdel", 1);
        in.removeIfEmpty(1, key, hash);
        in.touched(1);
        in.changed(fields.size());
        List<byte[]> words = new ArrayList<>(List.of(HDEL, in.bytes(1)));
        words.addAll(fields);
        in.propagateInstead(words.toArray(byte[][]::new));
    }
}
