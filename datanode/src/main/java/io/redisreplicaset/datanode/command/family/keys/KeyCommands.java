package io.redisreplicaset.datanode.command.family.keys;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.TOUCHES_ARBITRARY_KEYS;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import java.util.Arrays;
import java.util.Objects;

/// Generic key commands, such as DEL, EXISTS, TYPE, RENAME, COPY and MOVE.
public final class KeyCommands {
    /// COPY sizes its source by measuring every element, because a sample could miss large ones. It must reserve
    /// enough memory up front, since a copy cannot be aborted halfway.
    private static final int COPY_SAMPLES = Integer.MAX_VALUE;

    private KeyCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.GENERIC, "del", -2, "1.0.0", "Deletes keys.")
                .arguments("key...")
                .complexity("O(N)")
                .hints("request_policy:multi_shard", "response_policy:agg_sum")
                .flags(WRITE, FREES_MEMORY)
                .keys(1, -1, KeyUse.DELETES)
                .readsArgumentsInPlace()
                .runs(KeyCommands::del));
        table.add(define(CommandGroup.GENERIC, "unlink", -2, "4.0.0", "Deletes keys; their memory is freed later.")
                .arguments("key...")
                .complexity("O(1)")
                .hints("request_policy:multi_shard", "response_policy:agg_sum")
                .flags(WRITE, FAST, FREES_MEMORY)
                .keys(1, -1, KeyUse.DELETES)
                .readsArgumentsInPlace()
                .runs(KeyCommands::del));
        table.add(define(CommandGroup.GENERIC, "exists", -2, "1.0.0", "Counts how many of the given keys exist.")
                .arguments("key...")
                .complexity("O(N)")
                .hints("request_policy:multi_shard", "response_policy:agg_sum")
                .flags(READONLY, FAST)
                .keys(1, -1, KeyUse.INSPECTS)
                .readsArgumentsInPlace()
                .runs(in -> count(in, false)));
        table.add(define(
                        CommandGroup.GENERIC,
                        "touch",
                        -2,
                        "3.2.1",
                        "Updates the LRU/LFU data of keys, and counts those that exist.")
                .arguments("key...")
                .complexity("O(N)")
                .hints("request_policy:multi_shard", "response_policy:agg_sum")
                .flags(READONLY, FAST)
                .keys(1, -1, KeyUse.INSPECTS)
                .readsArgumentsInPlace()
                .runs(in -> count(in, true)));
        table.add(define(CommandGroup.GENERIC, "type", 2, "1.0.0", "Returns the type of a key's value.")
                .arguments("key")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.INSPECTS)
                .runs(KeyCommands::type));
        table.add(define(
                        CommandGroup.GENERIC,
                        "rename",
                        3,
                        "1.0.0",
                        "Renames a key, replacing any key that has the new name.")
                .arguments("key newkey:key1")
                .complexity("O(1)")
                .flags(WRITE)
                .key(KeyUse.READS_AND_REMOVES)
                .key(2, KeyUse.OVERWRITES)
                .runs(in -> rename(in, false)));
        table.add(define(CommandGroup.GENERIC, "renamenx", 3, "1.0.0", "Renames a key unless the new name is in use.")
                .arguments("key newkey:key1")
                .complexity("O(1)")
                .flags(WRITE, FAST)
                .key(KeyUse.READS_AND_REMOVES)
                .key(2, KeyUse.CREATES)
                .runs(in -> rename(in, true)));
        table.add(define(CommandGroup.GENERIC, "copy", -3, "6.2.0", "Copies a key's value to another key.")
                .arguments("source:key destination:key1 [DB=destination-db:integer] [REPLACE]")
                .complexity("O(N)")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.READS)
                .key(2, KeyUse.OVERWRITES)
                .runs(KeyCommands::copy));
        table.add(define(CommandGroup.GENERIC, "move", 3, "1.0.0", "Moves a key to another database.")
                .arguments("key db:integer")
                .complexity("O(1)")
                .flags(WRITE, FAST)
                .key(KeyUse.READS_AND_UPDATES)
                .runs(KeyCommands::move));
        table.add(define(CommandGroup.GENERIC, "randomkey", 1, "1.0.0", "Picks a key name at random.")
                .complexity("O(1)")
                .hints("request_policy:all_shards", "response_policy:special", "nondeterministic_output")
                .flags(READONLY, TOUCHES_ARBITRARY_KEYS)
                .runs(ScanCommands::randomKey));
        table.add(define(CommandGroup.GENERIC, "keys", 2, "1.0.0", "Lists the keys that match a glob pattern.")
                .arguments("pattern:pattern")
                .complexity("O(N)")
                .hints("request_policy:all_shards", "nondeterministic_output_order")
                .flags(READONLY)
                .categories(Category.KEYSPACE, Category.DANGEROUS)
                .runs(ScanCommands::keys));
        table.add(define(CommandGroup.GENERIC, "scan", -2, "2.8.0", "Returns the next batch of keys for a cursor.")
                .arguments("cursor:integer [MATCH=pattern:pattern] [COUNT=count:integer] [TYPE=type@6.0.0]")
                .complexity("O(1)")
                .hints("nondeterministic_output", "request_policy:special", "response_policy:special")
                .flags(READONLY, TOUCHES_ARBITRARY_KEYS)
                .runs(ScanCommands::scan));
        ObjectCommands.register(table);
        ExpiryCommands.register(table);
        SortCommands.register(table);
        DumpCommands.register(table);
        MigrateCommand.register(table);
    }

    private static void del(Invocation in) {
        int deleted = 0;
        for (int i = 1; i < in.count(); i++) {
            StoredKey key = in.lookupWrite(i);
            if (key != null) {
                in.delete(i, key);
                deleted++;
            }
        }
        in.reply().integer(deleted);
    }

    private static void count(Invocation in, boolean isUse) {
        int found = 0;
        for (int i = 1; i < in.count(); i++) {
            if ((isUse ? in.lookupTouch(i) : in.lookupNoTouch(i)) != null) {
                found++;
            }
        }
        in.reply().integer(found);
    }

    private static void type(Invocation in) {
        StoredKey key = in.lookupNoTouch(1);
        in.reply().simple(key == null ? "none" : key.typeName());
    }

    private static void rename(Invocation in, boolean onlyIfFree) {
        StoredKey source = in.lookupWrite(1);
        if (source == null) {
            throw ErrorReply.noSuchKey();
        }
        boolean isSameKey = Arrays.equals(in.bytes(1), in.bytes(2));
        StoredKey target = isSameKey ? source : in.lookupWrite(2);
        if (isSameKey || (onlyIfFree && target != null)) {
            reply(in, onlyIfFree, false);
            return;
        }
        if (target != null) {
            in.database().remove(target);
        }
        in.database().rename(source, in.bytes(2));
        in.touched(1);
        in.touched(2);
        in.event(KeyspaceEvents.NEW_KEY, "new", 2);
        in.changed();
        in.event(KeyspaceEvents.GENERIC, "rename_from", 1);
        in.event(KeyspaceEvents.GENERIC, "rename_to", 2);
        reply(in, onlyIfFree, true);
    }

    private static void reply(Invocation in, boolean asNumber, boolean done) {
        if (asNumber) {
            in.reply().integer(done ? 1 : 0);
        } else {
            in.reply().ok();
        }
    }

    private static void copy(Invocation in) {
        Database target = in.database();
        boolean replaces = false;
        for (int i = 3; i < in.count(); i++) {
            if (in.is(i, "replace")) {
                replaces = true;
            } else if (in.is(i, "db") && i + 1 < in.count()) {
                target = in.node().database(in.longArgument(++i));
            } else {
                throw ErrorReply.syntax();
            }
        }
        byte[] to = in.bytes(2);
        if (target == in.database() && Arrays.equals(in.bytes(1), to)) {
            throw new ErrorReply("ERR source and destination objects are the same");
        }
        StoredKey source = in.lookupRead(1);
        StoredKey there = in.lookupWriteIn(target, to);
        if (source == null || (there != null && !replaces)) {
            in.reply().integer(0);
            return;
        }
        if (!in.node().keyspace().prepare(in.database().memoryOf(source, COPY_SAMPLES), 2)) {
            throw ErrorReply.memoryRefused();
        }
        in.database().copy(source, target, to);
        arrived(in, target, to);
        in.changed();
        in.node().events().emit(KeyspaceEvents.GENERIC, "copy_to", to, target.index());
        in.reply().integer(1);
    }

    private static void move(Invocation in) {
        Database target = in.node().database(in.longArgument(2));
        if (target == in.database()) {
            throw new ErrorReply("ERR source and destination objects are the same");
        }
        StoredKey source = in.lookupWrite(1);
        byte[] key = in.bytes(1);
        if (source == null || in.lookupWriteIn(target, key) != null) {
            in.reply().integer(0);
            return;
        }
        in.database().move(source, target);
        arrived(in, target, key);
        in.touched(1);
        in.changed();
        in.event(KeyspaceEvents.GENERIC, "move_from", 1);
        in.node().events().emit(KeyspaceEvents.GENERIC, "move_to", key, target.index());
        in.reply().integer(1);
    }

    private static void arrived(Invocation in, Database target, byte[] key) {
        in.node().events().emit(KeyspaceEvents.NEW_KEY, "new", key, target.index());
        in.node().watches().touched(target, key, 0, key.length);
        // The master never expires a key that a client wrote directly to a replica, so mark the key for local expiry.
        // That is automatic only in the client's selected database, and COPY or MOVE may write to another one.
        if (in.node().replication().isReplica() && !in.client().isUpstream()) {
            target.expireLocally(Objects.requireNonNull(target.find(key)));
        }
    }
}
