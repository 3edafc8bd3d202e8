package io.redisreplicaset.datanode.command.family.lists;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.BLOCKING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.MultiPop;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.ListValue;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// LPOP, RPOP and LMPOP, and their blocking variants.
final class ListPops {
    private static final MultiPop MULTI_POP = new MultiPop("left", "right", ListPops::tryPop);

    private ListPops() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.LIST, "lpop", -2, "1.0.0", "Pops elements from the head of a list.")
                .arguments("key [count:integer@6.2.0]")
                .complexity("O(N)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.READS_AND_REMOVES)
                .runs(in -> pop(in, true)));
        table.add(define(CommandGroup.LIST, "rpop", -2, "1.0.0", "Pops elements from the tail of a list.")
                .arguments("key [count:integer@6.2.0]")
                .complexity("O(N)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.READS_AND_REMOVES)
                .runs(in -> pop(in, false)));
        table.add(define(
                        CommandGroup.LIST,
                        "blpop",
                        -3,
                        "2.0.0",
                        "Pops the head of the first non-empty list, blocking while all are empty.")
                .arguments("key... timeout:double")
                .complexity("O(N)")
                .flags(WRITE, BLOCKING, FREES_MEMORY)
                .keys(1, -2, KeyUse.READS_AND_REMOVES)
                .runs(in -> popOrWait(in, true)));
        table.add(define(
                        CommandGroup.LIST,
                        "brpop",
                        -3,
                        "2.0.0",
                        "Pops the tail of the first non-empty list, blocking while all are empty.")
                .arguments("key... timeout:double")
                .complexity("O(N)")
                .flags(WRITE, BLOCKING, FREES_MEMORY)
                .keys(1, -2, KeyUse.READS_AND_REMOVES)
                .runs(in -> popOrWait(in, false)));
        table.add(define(CommandGroup.LIST, "lmpop", -4, "7.0.0", "Pops elements from the first non-empty list.")
                .arguments("numkeys:integer key... where(LEFT|RIGHT) [COUNT=count:integer]")
                .complexity("O(N+M)")
                .flags(WRITE, FREES_MEMORY)
                .countedKeys(1, KeyUse.READS_AND_REMOVES)
                .runs(in -> MULTI_POP.run(in, false)));
        table.add(define(CommandGroup.LIST, "blmpop", -5, "7.0.0", "Like LMPOP, but blocks while all lists are empty.")
                .arguments("timeout:double numkeys:integer key... where(LEFT|RIGHT) [COUNT=count:integer]")
                .complexity("O(N+M)")
                .flags(WRITE, BLOCKING, FREES_MEMORY)
                .countedKeys(2, KeyUse.READS_AND_REMOVES)
                .runs(in -> MULTI_POP.run(in, true)));
    }

    private static void pop(Invocation in, boolean atHead) {
        if (in.count() > 3) {
            throw ErrorReply.wrongArity(in.spec().name());
        }
        boolean wantsOne = in.count() == 2;
        long count = wantsOne
                ? 1
                : in.longArgument(2, 0, Long.MAX_VALUE, ErrorReply.notPositive().text());
        StoredKey key = in.lookupWrite(1);
        ListValue list = in.list(key);
        if (key == null || list == null) {
            if (wantsOne) {
                in.reply().nil();
            } else {
                in.reply().nilArray();
            }
        } else if (wantsOne) {
            take(in, 1, key, list, atHead, 1, false);
        } else if (count == 0) {
            in.reply().array(0);
        } else {
            take(in, 1, key, list, atHead, count, true);
        }
    }

    /// Pops elements from one end of a list and writes them to the reply.
    private static void take(
            Invocation in, int keyIndex, StoredKey key, ListValue list, boolean atHead, long max, boolean asArray) {
        long size = list.size();
        int count = (int) Math.min(max, size);
        if (asArray) {
            in.reply().array(count);
        }
        if (atHead) {
            list.forEach(0, count, (_, element) -> {
                in.reply().bulk(element);
                return true;
            });
            list.remove(0, count);
        } else {
            long end = size - count;
            list.forEachBackwards((index, element) -> {
                in.reply().bulk(element);
                return index > end;
            });
            list.remove(end, count);
        }
        in.event(KeyspaceEvents.LIST, atHead ? "lpop" : "rpop", keyIndex);
        in.removeIfEmpty(keyIndex, key, list);
        in.touched(keyIndex);
        in.changed(count);
    }

    /// Returns the list to pop from, or null if the key is missing. If a blocked client wakes up to find a key of
    /// another type, this also returns null instead of throwing WRONGTYPE.
    static @Nullable ListValue listFor(Invocation in, @Nullable StoredKey key) {
        boolean isOther =
                key != null && in.hasWaited() && !key.encoding().type().equals("list");
        return isOther ? null : in.list(key);
    }

    private static void popOrWait(Invocation in, boolean atHead) {
        int timeoutAt = in.count() - 1;
        long timeout = in.timeoutNanos(timeoutAt);
        for (int i = 1; i < timeoutAt; i++) {
            StoredKey key = in.shouldCheckKey(i) ? in.lookupWrite(i) : null;
            ListValue list = listFor(in, key);
            if (key != null && list != null) {
                in.reply().array(2);
                in.reply().bulk(in.bytes(i));
                byte[] name = in.bytes(i);
                take(in, i, key, list, atHead, 1, false);
                in.propagateInstead(Ascii.bytes(atHead ? "LPOP" : "RPOP"), name);
                return;
            }
        }
        in.waitForKeys(1, timeoutAt - 1, timeout, true);
    }

    private static boolean tryPop(Invocation in, int keyIndex, boolean atHead, long count) {
        StoredKey key = in.lookupWrite(keyIndex);
        ListValue list = listFor(in, key);
        if (key == null || list == null) {
            return false;
        }
        byte[] name = in.bytes(keyIndex);
        long taken = Math.min(count, list.size());
        in.reply().array(2);
        in.reply().bulk(name);
        take(in, keyIndex, key, list, atHead, count, true);
        in.propagateInstead(Ascii.bytes(atHead ? "LPOP" : "RPOP"), name, DecimalText.bytes(taken));
        return true;
    }

    /// Parses LEFT (true) or RIGHT (false).
    static boolean isHead(Invocation in, int index) {
        if (in.is(index, "left")) {
            return true;
        }
        if (in.is(index, "right")) {
            return false;
        }
        throw ErrorReply.syntax();
    }

    /// Whether two arguments are the same.
    static boolean areSame(Invocation in, int one, int other) {
        return Arrays.equals(in.bytes(one), in.bytes(other));
    }
}
