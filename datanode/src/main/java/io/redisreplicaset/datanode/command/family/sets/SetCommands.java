package io.redisreplicaset.datanode.command.family.sets;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ElementRemoval;
import io.redisreplicaset.datanode.command.family.shared.ElementScan;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.value.SetValue;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The basic set commands, such as SADD, SREM and SISMEMBER.
public final class SetCommands {
    private SetCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.SET, "sadd", -3, "1.0.0", "Adds members to a set.")
                .arguments("key member...")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.ADDS)
                .prefetchesElement(2)
                .runs(SetCommands::add));
        table.add(define(CommandGroup.SET, "srem", -3, "1.0.0", "Removes members.")
                .arguments("key member...")
                .complexity("O(N)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .readsArgumentsInPlace()
                .key(KeyUse.REMOVES)
                .prefetchesElement(2)
                .runs(SetCommands::remove));
        table.add(define(CommandGroup.SET, "smove", 4, "1.0.0", "Moves a member to another set.")
                .arguments("source:key destination:key1 member")
                .complexity("O(1)")
                .flags(WRITE, FAST)
                .key(KeyUse.READS_AND_REMOVES)
                .key(2, KeyUse.ADDS)
                .runs(SetCommands::move));
        table.add(define(CommandGroup.SET, "sismember", 3, "1.0.0", "Checks whether a set contains a value.")
                .arguments("key member")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.INSPECTS)
                .prefetchesElement(2)
                .runs(in -> in.reply().integer(contains(in, in.set(in.lookupRead(1)), 2) ? 1 : 0)));
        table.add(define(CommandGroup.SET, "smismember", -3, "6.2.0", "Checks which of several values a set contains.")
                .arguments("key member...")
                .complexity("O(N)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .prefetchesElement(2)
                .readsArgumentsInPlace()
                .runs(SetCommands::areMembers));
        table.add(define(CommandGroup.SET, "scard", 2, "1.0.0", "Counts the members of a set.")
                .arguments("key")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.INSPECTS)
                .runs(in -> {
                    SetValue set = in.set(in.lookupRead(1));
                    in.reply().integer(set == null ? 0 : set.size());
                }));
        table.add(define(CommandGroup.SET, "smembers", 2, "1.0.0", "Lists the members of a set.")
                .arguments("key")
                .complexity("O(N)")
                .hints("nondeterministic_output_order")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(SetCommands::members));
        table.add(define(CommandGroup.SET, "sscan", -3, "2.8.0", "Returns the next batch of set members for a cursor.")
                .arguments("key cursor:integer [MATCH=pattern:pattern] [COUNT=count:integer]")
                .complexity("O(1)")
                .hints("nondeterministic_output")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(SetCommands::scan));
        SetRandomCommands.register(table);
        SetAlgebra.register(table);
    }

    private static boolean contains(Invocation in, @Nullable SetValue set, int index) {
        Request request = in.request();
        return set != null && set.contains(request.buffer(), request.offset(index), request.length(index));
    }

    private static void add(Invocation in) {
        StoredKey key = in.lookupWrite(1);
        SetValue present = in.set(key);
        SetValue set = present == null ? SetValue.create(in.node().keyspace().values()) : present;
        Request request = in.request();
        long added = 0;
        for (int i = 2; i < in.count(); i++) {
            added += set.add(request.buffer(), request.offset(i), request.length(i)) ? 1 : 0;
        }
        if (present == null) {
            in.put(1, set, StoredKey.NO_EXPIRY);
        } else if (added > 0) {
            in.touched(1);
        }
        if (added > 0) {
            in.event(KeyspaceEvents.SET, "sadd", 1);
        }
        in.changed(added);
        in.reply().integer(added);
    }

    private static void remove(Invocation in) {
        StoredKey key = in.lookupWrite(1);
        SetValue set = in.set(key);
        if (key == null || set == null) {
            in.reply().integer(0);
            return;
        }
        in.reply().integer(ElementRemoval.run(in, key, set, set::remove, KeyspaceEvents.SET, "srem"));
    }

    private static void move(Invocation in) {
        StoredKey source = in.lookupWrite(1);
        if (source == null) {
            in.reply().integer(0);
            return;
        }
        SetValue from = in.set(source);
        SetValue to = in.set(in.lookupWrite(2));
        byte[] member = in.bytes(3);
        if (from == null || !from.contains(member)) {
            in.reply().integer(0);
            return;
        }
        in.reply().integer(1);
        if (Arrays.equals(in.bytes(1), in.bytes(2))) {
            return;
        }
        boolean _ = from.remove(member);
        in.event(KeyspaceEvents.SET, "srem", 1);
        in.removeIfEmpty(1, source, from);
        in.touched(1);
        in.changed();
        boolean isNew = true;
        if (to == null) {
            SetValue made = SetValue.create(in.node().keyspace().values());
            made.add(member);
            in.put(2, made, StoredKey.NO_EXPIRY);
        } else {
            isNew = to.add(member);
            if (isNew) {
                in.touched(2);
            }
        }
        if (isNew) {
            in.changed();
            in.event(KeyspaceEvents.SET, "sadd", 2);
        }
    }

    private static void areMembers(Invocation in) {
        SetValue set = in.set(in.lookupRead(1));
        in.reply().array(in.count() - 2);
        for (int i = 2; i < in.count(); i++) {
            in.reply().integer(contains(in, set, i) ? 1 : 0);
        }
    }

    private static void members(Invocation in) {
        reply(in, in.set(in.lookupRead(1)));
    }

    static void reply(Invocation in, @Nullable SetValue set) {
        in.reply().set(set == null ? 0 : (int) set.size());
        if (set != null) {
            set.forEach(in.reply()::bulk);
        }
    }

    private static void scan(Invocation in) {
        ElementScan.<SetValue>reply(
                in, () -> in.set(in.lookupRead(1)), (set, cursor, found) -> set.scan(cursor, found::element));
    }
}
