package io.redisreplicaset.datanode.command.family.hashes;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.family.hashes.FieldTtls.Names;
import io.redisreplicaset.datanode.command.family.shared.ExpireTime;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.value.HashValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// HGETEX, HSETEX and HGETDEL, added in Redis 8.0.
final class FieldValueCommands {
    private FieldValueCommands() {}

    static void register(CommandTable table) {
        table.add(
                define(CommandGroup.HASH, "hgetex", -5, "8.0.0", "Reads hash fields, and optionally changes their TTL.")
                        .arguments("""
                        key
                        [expiration(EX=seconds:integer|PX=milliseconds:integer|EXAT=unix-time-seconds:unix-time|
                            PXAT=unix-time-milliseconds:unix-time|PERSIST)]
                        FIELDS=fields(numfields:integer field...)
                        """)
                        .complexity("O(N)")
                        .flags(WRITE, FAST)
                        .key(KeyUse.READS_AND_UPDATES)
                        .runs(FieldValueCommands::getAndExpire));
        table.add(define(CommandGroup.HASH, "hgetdel", -5, "8.0.0", "Reads hash fields, then deletes them.")
                .arguments("key FIELDS=fields(numfields:integer field...)")
                .complexity("O(N)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.READS_AND_REMOVES)
                .runs(FieldValueCommands::getAndDelete));
        table.add(define(CommandGroup.HASH, "hsetex", -6, "8.0.0", "Sets hash fields, optionally with a TTL.")
                .arguments("""
                        key [key-condition(NX|XX)] [condition(FNX|FXX)]
                        [expiration(EX=seconds:integer|PX=milliseconds:integer|EXAT=unix-time-seconds:unix-time|
                            PXAT=unix-time-milliseconds:unix-time|KEEPTTL)]
                        FIELDS=fields(numfields:integer data(field value)...)
                        """)
                .complexity("O(N)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.UPDATES)
                .runs(FieldValueCommands::set));
    }

    /// Replies with the values of the requested fields.
    ///
    /// @param areDeleted whether the fields are about to be deleted, so that a repeated field gets null the second
    ///     time
    private static void replyValues(Invocation in, @Nullable HashValue hash, Names names, boolean areDeleted) {
        Set<KeyBytes> deleted = new HashSet<>();
        in.reply().array(names.count());
        for (int i = names.first(); i < names.end(); i++) {
            byte[] value = HashCommands.get(in, hash, i);
            if (value == null || (areDeleted && !deleted.add(new KeyBytes(in.bytes(i))))) {
                in.reply().nil();
            } else {
                in.reply().bulk(value);
            }
        }
    }

    private static void getAndExpire(Invocation in) {
        StoredKey key = in.lookupWrite(1);
        HashValue hash = in.hash(key);
        FieldOptions options = FieldOptions.parse(in, false);
        long time = options.time();
        Names names = new Names(options.first(), options.end() - options.first());
        boolean isPast = options.expires() && ExpireTime.isPast(in, time);
        replyValues(in, hash, names, isPast);
        if (key == null || hash == null || options.keepsTtls()) {
            return;
        }
        if (isPast) {
            remove(in, key, hash, names);
            return;
        }
        List<byte[]> changed = new ArrayList<>();
        for (int i = names.first(); i < names.end(); i++) {
            long before = FieldTtls.of(in, hash, i);
            if (before != HashValue.NO_FIELD && (options.expires() || before != HashValue.NO_TTL)) {
                FieldTtls.set(in, hash, i, time);
                changed.add(in.bytes(i));
            }
        }
        if (!changed.isEmpty()) {
            FieldTtls.changed(in, time, changed);
        }
    }

    private static void getAndDelete(Invocation in) {
        StoredKey key = in.lookupWrite(1);
        HashValue hash = in.hash(key);
        Names names = Names.parse(in, 2, FieldTtls.BAD_COUNT);
        replyValues(in, hash, names, true);
        if (key != null && hash != null) {
            remove(in, key, hash, names);
        }
    }

    private static void remove(Invocation in, StoredKey key, HashValue hash, Names names) {
        List<byte[]> removed = new ArrayList<>();
        for (int i = names.first(); i < names.end(); i++) {
            if (FieldTtls.remove(in, hash, i)) {
                removed.add(in.bytes(i));
            }
        }
        if (!removed.isEmpty()) {
            FieldTtls.removed(in, key, hash, removed);
        }
    }

    private static void set(Invocation in) {
        FieldOptions options = FieldOptions.parse(in, true);
        StoredKey key = in.lookupWrite(1);
        HashValue present = in.hash(key);
        if (!options.allow(in, present)) {
            in.reply().integer(0);
            return;
        }
        in.reply().integer(1);
        if (options.expires() && ExpireTime.isPast(in, options.time())) {
            if (key != null && present != null) {
                deleteAsExpired(in, key, present, options);
            }
            return;
        }
        List<Long> times = new ArrayList<>();
        HashCommands.change(in, hash -> {
            for (int i = options.first(); i < options.end(); i += 2) {
                put(in, hash, i, options.keepsTtls());
                if (options.expires()) {
                    FieldTtls.set(in, hash, i, options.time());
                }
                times.add(FieldTtls.of(in, hash, i));
            }
        });
        in.changed(times.size());
        in.event(KeyspaceEvents.HASH, "hset", 1);
        if (options.expires()) {
            in.event(KeyspaceEvents.HASH, "hexpire", 1);
        }
        propagate(in, options, times);
    }

    private static void put(Invocation in, HashValue hash, int index, boolean keepsTime) {
        Request request = in.request();
        byte[] buffer = request.buffer();
        int offset = request.offset(index);
        int length = request.length(index);
        int valueOffset = request.offset(index + 1);
        int valueLength = request.length(index + 1);
        boolean _ = keepsTime
                ? hash.putKeepingTtl(buffer, offset, length, buffer, valueOffset, valueLength)
                : hash.put(buffer, offset, length, buffer, valueOffset, valueLength);
    }

    /// HSETEX with an expiry time in the past: just deletes the existing fields.
    private static void deleteAsExpired(Invocation in, StoredKey key, HashValue hash, FieldOptions options) {
        List<byte[]> removed = new ArrayList<>();
        for (int i = options.first(); i < options.end(); i += 2) {
            if (FieldTtls.remove(in, hash, i)) {
                removed.add(in.bytes(i));
            }
        }
        if (!removed.isEmpty()) {
            in.event(KeyspaceEvents.HASH, "hset", 1);
            FieldTtls.removed(in, key, hash, removed);
        }
    }

    private static void propagate(Invocation in, FieldOptions options, List<Long> times) {
        List<byte[]> words = new ArrayList<>(List.of(HashCommands.HSET, in.bytes(1)));
        List<byte[]> fields = new ArrayList<>();
        for (int i = options.first(); i < options.end(); i += 2) {
            words.add(in.bytes(i));
            words.add(in.bytes(i + 1));
            fields.add(in.bytes(i));
        }
        in.propagateInstead(words.toArray(byte[][]::new));
        if (options.expires()) {
            FieldTtls.propagate(in, options.time(), fields);
            return;
        }
        for (int i = 0; i < times.size(); i++) {
            if (times.get(i) != HashValue.NO_TTL) {
                FieldTtls.propagate(in, times.get(i), List.of(fields.get(i)));
            }
        }
    }
}
