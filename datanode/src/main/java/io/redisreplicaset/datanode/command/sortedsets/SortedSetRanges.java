package io.redisreplicaset.datanode.command.sortedsets;

import static io.redisreplicaset.datanode.command.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.ErrorReply;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.KeyspaceEvents;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.Arrays;

/// Members from one place to another: ZRANGE with all its options and its older relatives, counting and removing.
final class SortedSetRanges {
    private SortedSetRanges() {}

    static void register(CommandTable table) {
        range(table, "zrange", "1.2.0", "Members from one place to another.", RangeQuery.Kind.ANY, false);
        range(table, "zrevrange", "1.2.0", "The same as ZRANGE with REV.", RangeQuery.Kind.POSITIONS, true);
        range(table, "zrangebyscore", "1.0.5", "The same as ZRANGE with BYSCORE.", RangeQuery.Kind.SCORES, false);
        range(
                table,
                "zrevrangebyscore",
                "2.2.0",
                "The same as ZRANGE with BYSCORE and REV.",
                RangeQuery.Kind.SCORES,
                true);
        range(table, "zrangebylex", "2.8.9", "The same as ZRANGE with BYLEX.", RangeQuery.Kind.MEMBERS, false);
        range(
                table,
                "zrevrangebylex",
                "2.8.9",
                "The same as ZRANGE with BYLEX and REV.",
                RangeQuery.Kind.MEMBERS,
                true);
        table.add(SortedSetCommands.sortedSet("zrangestore", -5, "6.2.0", "Copies a range to a sorted set of its own.")
                .flags(WRITE, DENYOOM)
                .keys(1, 2, 1)
                .runs(SortedSetRanges::store));
        count(table, "zcount", "2.0.0", "How many members have a score between two.", RangeQuery.Kind.SCORES);
        count(table, "zlexcount", "2.8.9", "How many members lie between two.", RangeQuery.Kind.MEMBERS);
        remove(table, "zremrangebyrank", "2.0.0", RangeQuery.Kind.POSITIONS);
        remove(table, "zremrangebyscore", "1.2.0", RangeQuery.Kind.SCORES);
        remove(table, "zremrangebylex", "2.8.9", RangeQuery.Kind.MEMBERS);
    }

    private static void range(
            CommandTable table, String name, String since, String summary, RangeQuery.Kind kind, boolean isReversed) {
        table.add(SortedSetCommands.sortedSet(name, -4, since, summary)
                .flags(READONLY)
                .key()
                .runs(in -> {
                    RangeQuery query = RangeQuery.parse(in, 2, kind, isReversed, false);
                    SortedSetValue set = in.sortedSet(in.read(1));
                    MemberReply reply = new MemberReply(in.reply(), query.showsScores());
                    if (set == null) {
                        in.reply().array(0);
                    } else {
                        RangeQuery.Positions positions = query.positions(set);
                        reply.begin(positions.size());
                        positions.forEach(set, reply);
                    }
                }));
    }

    private static void store(Invocation in) {
        RangeQuery query = RangeQuery.parse(in, 3, RangeQuery.Kind.ANY, false, true);
        SortedSetValue set = in.sortedSet(in.read(2));
        SortedSetValue result = SortedSetValue.create(in.node().keyspace().values());
        if (set != null) {
            RangeQuery.Positions positions = query.positions(set);
            positions.forEach(set, result::put);
            if (dependsOnLayout(query, set)) {
                propagateByRank(in, positions, Ascii.bytes("ZRANGESTORE"), in.bytes(1), in.bytes(2));
            }
        }
        long size = result.size();
        in.store(1, result, KeyspaceEvents.SORTED_SET, "zrangestore");
        in.reply().integer(size);
    }

    private static void count(CommandTable table, String name, String since, String summary, RangeQuery.Kind kind) {
        table.add(SortedSetCommands.sortedSet(name, 4, since, summary)
                .flags(READONLY, FAST)
                .key()
                .runs(in -> {
                    RangeQuery query = RangeQuery.parse(in, 2, kind, false, false);
                    SortedSetValue set = in.sortedSet(in.read(1));
                    in.reply().integer(set == null ? 0 : query.positions(set).size());
                }));
    }

    private static void remove(CommandTable table, String name, String since, RangeQuery.Kind kind) {
        table.add(SortedSetCommands.sortedSet(name, 4, since, "Removes the members from one place to another.")
                .flags(WRITE, FREES_MEMORY)
                .key()
                .runs(in -> remove(in, kind)));
    }

    private static void remove(Invocation in, RangeQuery.Kind kind) {
        RangeQuery query = RangeQuery.parse(in, 2, kind, false, false);
        StoredKey key = in.write(1);
        SortedSetValue set = in.sortedSet(key);
        if (key == null || set == null) {
            in.reply().integer(0);
            return;
        }
        RangeQuery.Positions positions = query.positions(set);
        if (positions.size() > 0) {
            if (dependsOnLayout(query, set)) {
                propagateByRank(in, positions, Ascii.bytes("ZREMRANGEBYRANK"), in.bytes(1));
            }
            set.remove(positions.from(), positions.to());
            in.event(KeyspaceEvents.SORTED_SET, in.spec().name(), 1);
            in.removeIfEmpty(1, key, set);
            in.touched(1);
            in.changed(positions.size());
        }
        in.reply().integer(positions.size());
    }

    /// Members are in the order of their bytes only where all scores are the same. Elsewhere a search for one ends
    /// where the row or the tree leads it, and a replica, or the next start, has another row or tree.
    private static boolean dependsOnLayout(RangeQuery query, SortedSetValue set) {
        return query.kind() == RangeQuery.Kind.MEMBERS && !set.hasOneScore();
    }

    /// @param head the words before the two ranks
    private static void propagateByRank(Invocation in, RangeQuery.Positions positions, byte[]... head) {
        boolean isEmpty = positions.size() == 0;
        byte[][] words = Arrays.copyOf(head, head.length + 2);
        words[head.length] = DecimalText.bytes(isEmpty ? 1 : positions.from());
        words[head.length + 1] = DecimalText.bytes(isEmpty ? 0 : positions.to() - 1);
        in.propagateInstead(words);
    }

    static ErrorReply notScores() {
        return new ErrorReply("ERR min or max is not a float");
    }
}
