package io.redisreplicaset.datanode.command.family.lists;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.BLOCKING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.ListValue;

/// LMOVE and RPOPLPUSH, and their blocking variants.
final class ListMoves {
    private static final byte[] LMOVE = Ascii.bytes("LMOVE");
    private static final byte[] RPOPLPUSH = Ascii.bytes("RPOPLPUSH");

    /// The timeout value that marks a non-blocking command.
    private static final long NON_BLOCKING = -1;

    private ListMoves() {}

    static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.LIST,
                        "rpoplpush",
                        3,
                        "1.2.0",
                        "Moves the last element of a list to the head of another.")
                .arguments("source:key destination:key1")
                .complexity("O(1)")
                .deprecated("6.2.0", "LMOVE RIGHT LEFT")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.READS_AND_REMOVES)
                .key(2, KeyUse.ADDS)
                .runs(in -> move(in, false, true, NON_BLOCKING)));
        table.add(define(
                        CommandGroup.LIST,
                        "lmove",
                        5,
                        "6.2.0",
                        "Moves an element from either end of a list to either end of another.")
                .arguments("source:key destination:key1 wherefrom(LEFT|RIGHT) whereto(LEFT|RIGHT)")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.READS_AND_REMOVES)
                .key(2, KeyUse.ADDS)
                .runs(in -> move(in, ListPops.isHead(in, 3), ListPops.isHead(in, 4), NON_BLOCKING)));
        table.add(define(
                        CommandGroup.LIST,
                        "brpoplpush",
                        4,
                        "2.2.0",
                        "Like RPOPLPUSH, but blocks while the source list is empty.")
                .arguments("source:key destination:key1 timeout:double")
                .complexity("O(1)")
                .deprecated("6.2.0", "BLMOVE RIGHT LEFT")
                .flags(WRITE, DENYOOM, BLOCKING)
                .key(KeyUse.READS_AND_REMOVES)
                .key(2, KeyUse.ADDS)
                .runs(in -> move(in, false, true, in.timeoutNanos(3))));
        table.add(define(
                        CommandGroup.LIST,
                        "blmove",
                        6,
                        "6.2.0",
                        "Like LMOVE, but blocks while the source list is empty.")
                .arguments("source:key destination:key1 wherefrom(LEFT|RIGHT) whereto(LEFT|RIGHT) timeout:double")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, BLOCKING)
                .key(KeyUse.READS_AND_REMOVES)
                .key(2, KeyUse.ADDS)
                .runs(in -> move(in, ListPops.isHead(in, 3), ListPops.isHead(in, 4), in.timeoutNanos(5))));
    }

    private static void move(Invocation in, boolean fromHead, boolean toHead, long timeoutNanos) {
        StoredKey source = in.lookupWrite(1);
        ListValue from = ListPops.listFor(in, source);
        if (source == null || from == null) {
            if (timeoutNanos == NON_BLOCKING) {
                in.reply().nil();
            } else {
                in.waitForKeys(1, 1, timeoutNanos, false);
            }
            return;
        }
        ListValue to = in.list(in.lookupWrite(2));
        boolean isSameList = ListPops.areSame(in, 1, 2);
        long index = fromHead ? 0 : from.size() - 1;
        byte[] element = from.get(index);
        // Reserve memory first, so that an allocation failure leaves the element in the source list.
        if (!in.node().keyspace().prepare(element.length, 2)) {
            throw ErrorReply.memoryRefused();
        }
        in.reply().bulk(element);
        from.remove(index, 1);
        if (isSameList) {
            add(from, element, toHead);
        } else if (to == null) {
            ListValue made = ListValue.create(in.node().keyspace().values());
            made.addLast(element);
            in.put(2, made, StoredKey.NO_EXPIRY);
        } else {
            add(to, element, toHead);
            in.touched(2);
        }
        in.event(KeyspaceEvents.LIST, toHead ? "lpush" : "rpush", 2);
        in.event(KeyspaceEvents.LIST, fromHead ? "lpop" : "rpop", 1);
        in.removeIfEmpty(1, source, from);
        in.touched(1);
        in.changed();
        if (timeoutNanos != NON_BLOCKING) {
            propagate(in);
        }
    }

    private static void add(ListValue list, byte[] element, boolean atHead) {
        if (atHead) {
            list.addFirst(element, 0, element.length);
        } else {
            list.addLast(element);
        }
    }

    /// Propagates the non-blocking variant, because a replica must never block.
    private static void propagate(Invocation in) {
        if (in.count() == 4) {
            in.propagateInstead(RPOPLPUSH, in.bytes(1), in.bytes(2));
        } else {
            in.propagateInstead(LMOVE, in.bytes(1), in.bytes(2), in.bytes(3), in.bytes(4));
        }
    }
}
