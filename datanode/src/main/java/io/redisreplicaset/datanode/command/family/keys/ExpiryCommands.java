package io.redisreplicaset.datanode.command.family.keys;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandHandler;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ExpireConditions;
import io.redisreplicaset.datanode.command.family.shared.ExpireTime;
import io.redisreplicaset.datanode.command.family.shared.KeyDeletion;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;

/// Key TTL commands: EXPIRE, TTL, PERSIST and their variants.
final class ExpiryCommands {
    private ExpiryCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.GENERIC, "expire", -3, "1.0.0", "Sets a key's TTL in seconds.")
                .arguments("key seconds:integer [condition(NX|XX|GT|LT)@7.0.0]")
                .complexity("O(1)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(in -> expire(in, ExpireTime.SECONDS)));
        table.add(define(CommandGroup.GENERIC, "pexpire", -3, "2.6.0", "Sets a key's TTL in milliseconds.")
                .arguments("key milliseconds:integer [condition(NX|XX|GT|LT)@7.0.0]")
                .complexity("O(1)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(in -> expire(in, ExpireTime.MILLIS)));
        table.add(define(CommandGroup.GENERIC, "expireat", -3, "1.2.0", "Makes a key expire at a Unix time in seconds.")
                .arguments("key unix-time-seconds:unix-time [condition(NX|XX|GT|LT)@7.0.0]")
                .complexity("O(1)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(in -> expire(in, ExpireTime.UNIX_SECONDS)));
        table.add(define(
                        CommandGroup.GENERIC,
                        "pexpireat",
                        -3,
                        "2.6.0",
                        "Makes a key expire at a Unix time in milliseconds.")
                .arguments("key unix-time-milliseconds:unix-time [condition(NX|XX|GT|LT)@7.0.0]")
                .complexity("O(1)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(in -> expire(in, ExpireTime.UNIX_MILLIS)));
        table.add(define(CommandGroup.GENERIC, "ttl", 2, "1.0.0", "Returns a key's remaining TTL in seconds.")
                .arguments("key")
                .complexity("O(1)")
                .hints("nondeterministic_output")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(ttlQuery((at, now) -> seconds(at - now))));
        table.add(define(CommandGroup.GENERIC, "pttl", 2, "2.6.0", "Returns a key's remaining TTL in milliseconds.")
                .arguments("key")
                .complexity("O(1)")
                .hints("nondeterministic_output")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(ttlQuery((at, now) -> at - now)));
        table.add(define(
                        CommandGroup.GENERIC,
                        "expiretime",
                        2,
                        "7.0.0",
                        "Returns the Unix time in seconds at which a key expires.")
                .arguments("key")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(ttlQuery((at, now) -> seconds(at))));
        table.add(define(
                        CommandGroup.GENERIC,
                        "pexpiretime",
                        2,
                        "7.0.0",
                        "Returns the Unix time in milliseconds at which a key expires.")
                .arguments("key")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(ttlQuery((at, now) -> at)));
        table.add(define(CommandGroup.GENERIC, "persist", 2, "2.2.0", "Removes a key's TTL.")
                .arguments("key")
                .complexity("O(1)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(ExpiryCommands::persist));
    }

    @FunctionalInterface
    private interface TimeView {
        long of(long expireAtMillis, long nowMillis);
    }

    /// Rounds to the nearest second.
    private static long seconds(long millis) {
        return millis / 1000 + (millis % 1000 + 500) / 1000;
    }

    private static CommandHandler ttlQuery(TimeView view) {
        return in -> {
            StoredKey key = in.lookupNoTouch(1);
            if (key == null) {
                in.reply().integer(-2);
            } else if (!key.hasExpiry()) {
                in.reply().integer(-1);
            } else {
                in.reply().integer(Math.max(0, view.of(key.expireAtMillis(), in.nowMillis())));
            }
        };
    }

    private static void expire(Invocation in, ExpireTime unit) {
        ExpireConditions conditions = ExpireConditions.parse(in, 3, in.count());
        long expireAt = unit.any(in, 2);
        StoredKey key = in.lookupWrite(1);
        if (key == null || !conditions.allow(key.hasExpiry(), key.expireAtMillis(), expireAt)) {
            in.reply().integer(0);
            return;
        }
        if (ExpireTime.isPast(in, expireAt)) {
            KeyDeletion.run(in, key, Directives.LAZY_EXPIRE);
        } else {
            in.database().expireAt(key, expireAt);
            in.changed();
            in.touched(1);
            in.event(KeyspaceEvents.GENERIC, "expire", 1);
            in.propagateInstead(Ascii.bytes("PEXPIREAT"), in.bytes(1), DecimalText.bytes(expireAt));
        }
        in.reply().integer(1);
    }

    private static void persist(Invocation in) {
        StoredKey key = in.lookupWrite(1);
        if (key == null || !in.database().persist(key)) {
            in.reply().integer(0);
            return;
        }
        in.touched(1);
        in.changed();
        in.event(KeyspaceEvents.GENERIC, "persist", 1);
        in.reply().integer(1);
    }
}
