package io.redisreplicaset.datanode.command.family.sortedsets;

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
import io.redisreplicaset.datanode.value.SortedSetValue;
import org.jspecify.annotations.Nullable;

/// ZPOPMIN, ZPOPMAX and ZMPOP, and their blocking variants.
final class SortedSetPops {
    private static final MultiPop MULTI_POP = new MultiPop("min", "max", SortedSetPops::tryPop);

    private SortedSetPops() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.SORTED_SET, "zpopmin", -2, "5.0.0", "Pops the members with the lowest scores.")
                .arguments("key [count:integer]")
                .complexity("O(log(N)*M)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.READS_AND_REMOVES)
                .runs(in -> pop(in, true)));
        table.add(define(CommandGroup.SORTED_SET, "zpopmax", -2, "5.0.0", "Pops the members with the highest scores.")
                .arguments("key [count:integer]")
                .complexity("O(log(N)*M)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.READS_AND_REMOVES)
                .runs(in -> pop(in, false)));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "bzpopmin",
                        -3,
                        "5.0.0",
                        "Pops the member with the lowest score, blocking until there is one.")
                .arguments("key... timeout:double")
                .complexity("O(log(N))")
                .flags(WRITE, BLOCKING, FAST, FREES_MEMORY)
                .keys(1, -2, KeyUse.READS_AND_REMOVES)
                .runs(in -> popOrWait(in, true)));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "bzpopmax",
                        -3,
                        "5.0.0",
                        "Pops the member with the highest score, blocking until there is one.")
                .arguments("key... timeout:double")
                .complexity("O(log(N))")
                .flags(WRITE, BLOCKING, FAST, FREES_MEMORY)
                .keys(1, -2, KeyUse.READS_AND_REMOVES)
                .runs(in -> popOrWait(in, false)));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zmpop",
                        -4,
                        "7.0.0",
                        "Pops members from the first non-empty sorted set.")
                .arguments("numkeys:integer key... where(MIN|MAX) [COUNT=count:integer]")
                .complexity("O(M*log(N))")
                .flags(WRITE, FREES_MEMORY)
                .countedKeys(1, KeyUse.READS_AND_REMOVES)
                .runs(in -> MULTI_POP.run(in, false)));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "bzmpop",
                        -5,
                        "7.0.0",
                        "Like ZMPOP, but blocks while all sorted sets are empty.")
                .arguments("timeout:double numkeys:integer key... where(MIN|MAX) [COUNT=count:integer]")
                .complexity("O(M*log(N))")
                .flags(WRITE, BLOCKING, FREES_MEMORY)
                .countedKeys(2, KeyUse.READS_AND_REMOVES)
                .runs(in -> MULTI_POP.run(in, true)));
    }

    private static void pop(Invocation in, boolean isLowest) {
        if (in.count() > 3) {
            throw ErrorReply.syntax();
        }
        long max = in.count() == 2
                ? 1
                : in.longArgument(2, 0, Long.MAX_VALUE, ErrorReply.notPositive().text());
        StoredKey key = in.lookupWrite(1);
        SortedSetValue set = in.sortedSet(key);
        if (key == null || set == null || max == 0) {
            in.reply().array(0);
            return;
        }
        boolean hasPairs = in.count() == 3 && in.reply().protocol() == 3;
        MemberReply reply = new MemberReply(in.reply(), true, hasPairs);
        reply.begin(Math.min(max, set.size()));
        take(in, 1, key, set, isLowest, max, reply);
    }

    private static void take(
            Invocation in,
            int keyIndex,
            StoredKey key,
            SortedSetValue set,
            boolean isLowest,
            long max,
            SortedSetValue.Visitor reply) {
        long size = set.size();
        long count = Math.min(max, size);
        if (isLowest) {
            set.forEach(0, count, reply);
            set.remove(0, count);
        } else {
            set.forEachBackwards(size, size - count, reply);
            set.remove(size - count, size);
        }
        in.event(KeyspaceEvents.SORTED_SET, isLowest ? "zpopmin" : "zpopmax", keyIndex);
        in.removeIfEmpty(keyIndex, key, set);
        in.touched(keyIndex);
        in.changed(count);
    }

    private static @Nullable SortedSetValue setFor(Invocation in, @Nullable StoredKey key) {
        boolean isOther =
                key != null && in.hasWaited() && !key.encoding().type().equals("zset");
        return isOther ? null : in.sortedSet(key);
    }

    private static void popOrWait(Invocation in, boolean isLowest) {
        int timeoutAt = in.count() - 1;
        long timeout = in.timeoutNanos(timeoutAt);
        for (int i = 1; i < timeoutAt; i++) {
            StoredKey key = in.shouldCheckKey(i) ? in.lookupWrite(i) : null;
            SortedSetValue set = setFor(in, key);
            if (key != null && set != null) {
                byte[] name = in.bytes(i);
                in.reply().array(3);
                in.reply().bulk(name);
                take(in, i, key, set, isLowest, 1, new MemberReply(in.reply(), true, false));
                in.propagateInstead(Ascii.bytes(isLowest ? "ZPOPMIN" : "ZPOPMAX"), name);
                return;
            }
        }
        in.waitForKeys(1, timeoutAt - 1, timeout, true);
    }

    private static boolean tryPop(Invocation in, int keyIndex, boolean isLowest, long max) {
        StoredKey key = in.lookupWrite(keyIndex);
        SortedSetValue set = setFor(in, key);
        if (key == null || set == null) {
            return false;
        }
        byte[] name = in.bytes(keyIndex);
        long count = Math.min(max, set.size());
        in.reply().array(2);
        in.reply().bulk(name);
        in.reply().array((int) count);
        take(in, keyIndex, key, set, isLowest, max, new MemberReply(in.reply(), true, true));
        in.propagateInstead(Ascii.bytes(isLowest ? "ZPOPMIN" : "ZPOPMAX"), name, DecimalText.bytes(count));
        return true;
    }
}
