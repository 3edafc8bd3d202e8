package io.redisreplicaset.datanode.command.family.lists;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandHandler;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.value.ListValue;

/// Lists: adding, reading and editing elements.
public final class ListCommands {
    private ListCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.LIST, "lpush", -3, "1.0.0", "Adds elements to the head of a list.")
                .arguments("key element...")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.ADDS)
                .runs(pushing(true, false)));
        table.add(define(CommandGroup.LIST, "rpush", -3, "1.0.0", "Adds elements to the tail of a list.")
                .arguments("key element...")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.ADDS)
                .runs(pushing(false, false)));
        table.add(define(CommandGroup.LIST, "lpushx", -3, "2.2.0", "Adds elements to the head of an existing list.")
                .arguments("key element...")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.ADDS)
                .runs(pushing(true, true)));
        table.add(define(CommandGroup.LIST, "rpushx", -3, "2.2.0", "Adds elements to the tail of an existing list.")
                .arguments("key element...")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.ADDS)
                .runs(pushing(false, true)));
        table.add(define(CommandGroup.LIST, "llen", 2, "1.0.0", "Counts the elements of a list.")
                .arguments("key")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.INSPECTS)
                .runs(in -> {
                    ListValue list = in.list(in.lookupRead(1));
                    in.reply().integer(list == null ? 0 : list.size());
                }));
        table.add(define(CommandGroup.LIST, "lindex", 3, "1.0.0", "Returns the list element at an index.")
                .arguments("key index:integer")
                .complexity("O(N)")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(ListCommands::elementAt));
        table.add(define(CommandGroup.LIST, "lrange", 4, "1.0.0", "Returns the list elements between two indexes.")
                .arguments("key start:integer stop:integer")
                .complexity("O(S+N)")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(ListCommands::range));
        table.add(define(CommandGroup.LIST, "lset", 4, "1.0.0", "Replaces the list element at an index.")
                .arguments("key index:integer element")
                .complexity("O(N)")
                .flags(WRITE, DENYOOM)
                .readsArgumentsInPlace()
                .key(KeyUse.UPDATES)
                .runs(ListCommands::replace));
        table.add(
                define(CommandGroup.LIST, "linsert", 5, "2.2.0", "Adds a list element before or after a pivot element.")
                        .arguments("key where(BEFORE|AFTER) pivot element")
                        .complexity("O(N)")
                        .flags(WRITE, DENYOOM)
                        .key(KeyUse.ADDS)
                        .runs(ListCommands::insert));
        table.add(define(CommandGroup.LIST, "lrem", 4, "1.0.0", "Removes list elements that equal a value.")
                .arguments("key count:integer element")
                .complexity("O(N+M)")
                .flags(WRITE, FREES_MEMORY)
                .key(KeyUse.REMOVES)
                .runs(ListCommands::removeEqual));
        table.add(define(CommandGroup.LIST, "ltrim", 4, "1.0.0", "Keeps only the list elements between two indexes.")
                .arguments("key start:integer stop:integer")
                .complexity("O(N)")
                .flags(WRITE, FREES_MEMORY)
                .key(KeyUse.REMOVES)
                .runs(ListCommands::trim));
        ListSearch.register(table);
        ListPops.register(table);
        ListMoves.register(table);
    }

    private static CommandHandler pushing(boolean atHead, boolean onlyIfExists) {
        return in -> push(in, atHead, onlyIfExists);
    }

    private static void push(Invocation in, boolean atHead, boolean onlyIfExists) {
        ListValue present = in.list(in.lookupWrite(1));
        if (present == null && onlyIfExists) {
            in.reply().integer(0);
            return;
        }
        ListValue list = present == null ? ListValue.create(in.node().keyspace().values()) : present;
        Request request = in.request();
        for (int i = 2; i < in.count(); i++) {
            if (atHead) {
                list.addFirst(request.buffer(), request.offset(i), request.length(i));
            } else {
                list.addLast(request.buffer(), request.offset(i), request.length(i));
            }
        }
        long size = list.size();
        if (present == null) {
            in.put(1, list, StoredKey.NO_EXPIRY);
        } else {
            in.touched(1);
        }
        in.changed(in.count() - 2);
        in.event(KeyspaceEvents.LIST, atHead ? "lpush" : "rpush", 1);
        in.reply().integer(size);
    }

    /// Resolves a negative index, which counts from the end. The result is negative if it is before the first element.
    static long fromStart(long index, long size) {
        return index < 0 ? size + index : index;
    }

    private static void elementAt(Invocation in) {
        ListValue list = in.list(in.lookupRead(1));
        long index = list == null ? -1 : fromStart(in.longArgument(2), list.size());
        if (list == null || index < 0 || index >= list.size()) {
            in.reply().nil();
        } else {
            in.reply().bulk(list.get(index));
        }
    }

    private static void range(Invocation in) {
        long start = in.longArgument(2);
        long end = in.longArgument(3);
        ListValue list = in.list(in.lookupRead(1));
        long size = list == null ? 0 : list.size();
        long from = Math.max(0, fromStart(start, size));
        long to = Math.min(size - 1, fromStart(end, size)) + 1;
        if (list == null || from >= to) {
            in.reply().array(0);
            return;
        }
        in.reply().array((int) (to - from));
        list.lendEach(from, to, (element, length) -> in.reply().bulk(element, 0, length));
    }

    private static void replace(Invocation in) {
        ListValue list = in.list(in.lookupWrite(1));
        if (list == null) {
            throw ErrorReply.noSuchKey();
        }
        long index = fromStart(in.longArgument(2), list.size());
        if (index < 0 || index >= list.size()) {
            throw new ErrorReply("ERR index out of range");
        }
        Request request = in.request();
        list.set(index, request.buffer(), request.offset(3), request.length(3));
        in.touched(1);
        in.changed();
        in.event(KeyspaceEvents.LIST, "lset", 1);
        in.reply().ok();
    }

    private static void insert(Invocation in) {
        boolean isAfter = in.is(2, "after");
        if (!isAfter && !in.is(2, "before")) {
            throw ErrorReply.syntax();
        }
        ListValue list = in.list(in.lookupWrite(1));
        if (list == null) {
            in.reply().integer(0);
            return;
        }
        Request request = in.request();
        long pivot = ListSearch.first(list, request.buffer(), request.offset(3), request.length(3));
        if (pivot < 0) {
            in.reply().integer(-1);
            return;
        }
        list.insert(isAfter ? pivot + 1 : pivot, request.buffer(), request.offset(4), request.length(4));
        in.touched(1);
        in.changed();
        in.event(KeyspaceEvents.LIST, "linsert", 1);
        in.reply().integer(list.size());
    }

    private static void removeEqual(Invocation in) {
        long count = in.longArgument(2);
        StoredKey key = in.lookupWrite(1);
        ListValue list = in.list(key);
        if (key == null || list == null) {
            in.reply().integer(0);
            return;
        }
        Request request = in.request();
        long max = count == 0 ? Long.MAX_VALUE : count == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(count);
        long removed = ListSearch.remove(list, request.buffer(), request.offset(3), request.length(3), max, count < 0);
        if (removed > 0) {
            in.event(KeyspaceEvents.LIST, "lrem", 1);
            in.removeIfEmpty(1, key, list);
            in.touched(1);
            in.changed(removed);
        }
        in.reply().integer(removed);
    }

    private static void trim(Invocation in) {
        long start = in.longArgument(2);
        long end = in.longArgument(3);
        StoredKey key = in.lookupWrite(1);
        ListValue list = in.list(key);
        if (key != null && list != null) {
            long size = list.size();
            long from = Math.clamp(fromStart(start, size), 0, size);
            long to = Math.max(from, Math.min(size - 1, fromStart(end, size)) + 1);
            list.remove(to, size - to);
            list.remove(0, from);
            in.event(KeyspaceEvents.LIST, "ltrim", 1);
            in.removeIfEmpty(1, key, list);
            in.touched(1);
            in.changed(size - (to - from));
        }
        in.reply().ok();
    }
}
