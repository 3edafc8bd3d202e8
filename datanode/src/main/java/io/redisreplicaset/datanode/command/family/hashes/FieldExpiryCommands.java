package io.redisreplicaset.datanode.command.family.hashes;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandHandler;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.hashes.FieldTtls.Names;
import io.redisreplicaset.datanode.command.family.shared.ExpireConditions;
import io.redisreplicaset.datanode.command.family.shared.ExpireTime;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.value.HashValue;
import java.util.ArrayList;
import java.util.List;

/// Hash field TTLs: HEXPIRE and related commands, added in Redis 7.4.
///
/// @see <a href="https://redis.io/docs/latest/commands/hexpire/">HEXPIRE</a>
final class FieldExpiryCommands {
    // The reply code for a hash field that does not exist.
    private static final int NO_FIELD = -2;
    private static final int NO_TTL = -1;
    private static final int NOT_ALLOWED = 0;
    private static final int DONE = 1;
    private static final int DELETED = 2;

    private FieldExpiryCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.HASH, "hexpire", -6, "7.4.0", "Sets the TTL of hash fields in seconds.")
                .arguments("key seconds:integer [condition(NX|XX|GT|LT)] FIELDS=fields(numfields:integer field...)")
                .complexity("O(N)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(in -> expire(in, ExpireTime.SECONDS)));
        table.add(define(CommandGroup.HASH, "hpexpire", -6, "7.4.0", "Sets the TTL of hash fields in milliseconds.")
                .arguments(
                        "key milliseconds:integer [condition(NX|XX|GT|LT)] FIELDS=fields(numfields:integer field...)")
                .complexity("O(N)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(in -> expire(in, ExpireTime.MILLIS)));
        table.add(define(
                        CommandGroup.HASH,
                        "hexpireat",
                        -6,
                        "7.4.0",
                        "Makes hash fields expire at a Unix time in seconds.")
                .arguments("""
                        key unix-time-seconds:unix-time [condition(NX|XX|GT|LT)]
                        FIELDS=fields(numfields:integer field...)
                        """)
                .complexity("O(N)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(in -> expire(in, ExpireTime.UNIX_SECONDS)));
        table.add(define(
                        CommandGroup.HASH,
                        "hpexpireat",
                        -6,
                        "7.4.0",
                        "Makes hash fields expire at a Unix time in milliseconds.")
                .arguments("""
                        key unix-time-milliseconds:unix-time [condition(NX|XX|GT|LT)]
                        FIELDS=fields(numfields:integer field...)
                        """)
                .complexity("O(N)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(in -> expire(in, ExpireTime.UNIX_MILLIS)));
        table.add(define(CommandGroup.HASH, "httl", -5, "7.4.0", "Returns the remaining TTL of hash fields in seconds.")
                .arguments("key FIELDS=fields(numfields:integer field...)")
                .complexity("O(N)")
                .hints("nondeterministic_output")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(ttlQuery((at, now) -> seconds(at - now))));
        table.add(define(
                        CommandGroup.HASH,
                        "hpttl",
                        -5,
                        "7.4.0",
                        "Returns the remaining TTL of hash fields in milliseconds.")
                .arguments("key FIELDS=fields(numfields:integer field...)")
                .complexity("O(N)")
                .hints("nondeterministic_output")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(ttlQuery((at, now) -> at - now)));
        table.add(define(
                        CommandGroup.HASH,
                        "hexpiretime",
                        -5,
                        "7.4.0",
                        "Returns the Unix time in seconds at which hash fields expire.")
                .arguments("key FIELDS=fields(numfields:integer field...)")
                .complexity("O(N)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(ttlQuery((at, _) -> seconds(at))));
        table.add(define(
                        CommandGroup.HASH,
                        "hpexpiretime",
                        -5,
                        "7.4.0",
                        "Returns the Unix time in milliseconds at which hash fields expire.")
                .arguments("key FIELDS=fields(numfields:integer field...)")
                .complexity("O(N)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(ttlQuery((at, _) -> at)));
        table.add(define(CommandGroup.HASH, "hpersist", -5, "7.4.0", "Removes the TTL of hash fields.")
                .arguments("key FIELDS=fields(numfields:integer field...)")
                .complexity("O(N)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(FieldExpiryCommands::persist));
    }

    @FunctionalInterface
    private interface TimeView {
        long of(long expireAtMillis, long nowMillis);
    }

    /// Field TTLs are rounded up, whereas key TTLs are rounded to the nearest second.
    private static long seconds(long millis) {
        return (millis + 999) / 1000;
    }

    private static CommandHandler ttlQuery(TimeView view) {
        return in -> {
            HashValue hash = in.hash(in.lookupRead(1));
            Names names = Names.parse(in, 2, FieldTtls.BAD_COUNT);
            in.reply().array(names.count());
            for (int i = names.first(); i < names.end(); i++) {
                long time = hash == null ? HashValue.NO_FIELD : FieldTtls.of(in, hash, i);
                in.reply().integer(time > HashValue.NO_TTL ? view.of(time, in.nowMillis()) : without(time));
            }
        };
    }

    private static int without(long time) {
        return time == HashValue.NO_FIELD ? NO_FIELD : NO_TTL;
    }

    /// Where the condition is, if any: before FIELDS, or after the last field, as Redis 8.8 allows and propagates.
    private static int conditionAt(Invocation in) {
        int last = in.count() - 1;
        boolean hasOneMore = in.request().isLong(4) && in.request().asLong(4) == last - 5;
        return hasOneMore && ExpireConditions.isOption(in, last) ? last : 3;
    }

    private static void expire(Invocation in, ExpireTime unit) {
        StoredKey key = in.lookupWrite(1);
        HashValue hash = in.hash(key);
        long time = FieldTtls.parseTime(in, 2, unit);
        int conditionAt = conditionAt(in);
        int options = ExpireConditions.isOption(in, conditionAt) ? 1 : 0;
        ExpireConditions condition = ExpireConditions.parse(in, conditionAt, conditionAt + options);
        boolean isLast = conditionAt > 3;
        Names names = Names.parse(
                in,
                isLast ? 3 : 3 + options,
                isLast ? conditionAt : in.count(),
                "ERR Parameter `numFields` should be greater than 0");
        boolean isPast = ExpireTime.isPast(in, time);
        List<byte[]> changed = new ArrayList<>();
        names.beginNumbers(in);
        for (int i = names.first(); i < names.end(); i++) {
            long before = hash == null ? HashValue.NO_FIELD : FieldTtls.of(in, hash, i);
            if (hash == null || before == HashValue.NO_FIELD) {
                in.reply().integer(NO_FIELD);
            } else if (!condition.allow(before != HashValue.NO_TTL, before, time)) {
                in.reply().integer(NOT_ALLOWED);
            } else {
                if (isPast) {
                    FieldTtls.remove(in, hash, i);
                } else {
                    FieldTtls.set(in, hash, i, time);
                }
                changed.add(in.bytes(i));
                in.reply().integer(isPast ? DELETED : DONE);
            }
        }
        if (key == null || hash == null || changed.isEmpty()) {
            return;
        }
        if (isPast) {
            FieldTtls.removed(in, key, hash, changed);
        } else {
            FieldTtls.changed(in, time, changed);
        }
    }

    private static void persist(Invocation in) {
        HashValue hash = in.hash(in.lookupWrite(1));
        Names names = Names.parse(in, 2, FieldTtls.BAD_COUNT);
        List<byte[]> changed = new ArrayList<>();
        names.beginNumbers(in);
        for (int i = names.first(); i < names.end(); i++) {
            long time = hash == null ? HashValue.NO_FIELD : FieldTtls.of(in, hash, i);
            if (hash == null || time <= HashValue.NO_TTL) {
                in.reply().integer(without(time));
            } else {
                FieldTtls.set(in, hash, i, HashValue.NO_TTL);
                changed.add(in.bytes(i));
                in.reply().integer(DONE);
            }
        }
        if (!changed.isEmpty()) {
            FieldTtls.changed(in, HashValue.NO_TTL, changed);
        }
    }
}
