package io.redisreplicaset.datanode.command.family.sortedsets;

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
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.Arrays;

/// Sorted set range commands: ZRANGE and its older variants, ZCOUNT, ZLEXCOUNT and the ZREMRANGEBY commands.
final class SortedSetRanges {
    private SortedSetRanges() {}

    static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zrange",
                        -4,
                        "1.2.0",
                        "Returns the members in a rank, score or lexicographic range.")
                .arguments("""
                        key start stop [sortby(BYSCORE|BYLEX)@6.2.0] [REV@6.2.0] [LIMIT=limit(offset:integer
                        count:integer)@6.2.0] [WITHSCORES]
                        """)
                .complexity("O(log(N)+M)")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(listing(RangeQuery.Kind.ANY, false)));
        table.add(define(CommandGroup.SORTED_SET, "zrevrange", -4, "1.2.0", "The same as ZRANGE with REV.")
                .arguments("key start:integer stop:integer [WITHSCORES]")
                .complexity("O(log(N)+M)")
                .deprecated("6.2.0", "ZRANGE REV")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(listing(RangeQuery.Kind.POSITIONS, true)));
        table.add(define(CommandGroup.SORTED_SET, "zrangebyscore", -4, "1.0.5", "The same as ZRANGE with BYSCORE.")
                .arguments("""
                        key min:double max:double [WITHSCORES@2.0.0] [LIMIT=limit(offset:integer count:integer)]
                        """)
                .complexity("O(log(N)+M)")
                .deprecated("6.2.0", "ZRANGE BYSCORE")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(listing(RangeQuery.Kind.SCORES, false)));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zrevrangebyscore",
                        -4,
                        "2.2.0",
                        "The same as ZRANGE with BYSCORE and REV.")
                .arguments("""
                        key max:double min:double [WITHSCORES] [LIMIT=limit(offset:integer count:integer)]
                        """)
                .complexity("O(log(N)+M)")
                .deprecated("6.2.0", "ZRANGE REV BYSCORE")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(listing(RangeQuery.Kind.SCORES, true)));
        table.add(define(CommandGroup.SORTED_SET, "zrangebylex", -4, "2.8.9", "The same as ZRANGE with BYLEX.")
                .arguments("key min max [LIMIT=limit(offset:integer count:integer)]")
                .complexity("O(log(N)+M)")
                .deprecated("6.2.0", "ZRANGE BYLEX")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(listing(RangeQuery.Kind.MEMBERS, false)));
        table.add(
                define(CommandGroup.SORTED_SET, "zrevrangebylex", -4, "2.8.9", "The same as ZRANGE with BYLEX and REV.")
                        .arguments("key max min [LIMIT=limit(offset:integer count:integer)]")
                        .complexity("O(log(N)+M)")
                        .deprecated("6.2.0", "ZRANGE REV BYLEX")
                        .flags(READONLY)
                        .key(KeyUse.READS)
                        .runs(listing(RangeQuery.Kind.MEMBERS, true)));
        table.add(define(CommandGroup.SORTED_SET, "zrangestore", -5, "6.2.0", "Stores the result of ZRANGE in a key.")
                .arguments("""
                        dst:key src:key1 min max [sortby(BYSCORE|BYLEX)] [REV] [LIMIT=limit(offset:integer
                        count:integer)]
                        """)
                .complexity("O(log(N)+M)")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.OVERWRITES)
                .key(2, KeyUse.READS)
                .runs(SortedSetRanges::store));
        table.add(define(CommandGroup.SORTED_SET, "zcount", 4, "2.0.0", "Counts the members in a score range.")
                .arguments("key min:double max:double")
                .complexity("O(log(N))")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(counting(RangeQuery.Kind.SCORES)));
        table.add(
                define(CommandGroup.SORTED_SET, "zlexcount", 4, "2.8.9", "Counts the members in a lexicographic range.")
                        .arguments("key min max")
                        .complexity("O(log(N))")
                        .flags(READONLY, FAST)
                        .key(KeyUse.READS)
                        .runs(counting(RangeQuery.Kind.MEMBERS)));
        table.add(define(CommandGroup.SORTED_SET, "zremrangebyrank", 4, "2.0.0", "Removes the members in a rank range.")
                .arguments("key start:integer stop:integer")
                .complexity("O(log(N)+M)")
                .flags(WRITE, FREES_MEMORY)
                .key(KeyUse.REMOVES)
                .runs(removing(RangeQuery.Kind.POSITIONS)));
        table.add(
                define(CommandGroup.SORTED_SET, "zremrangebyscore", 4, "1.2.0", "Removes the members in a score range.")
                        .arguments("key min:double max:double")
                        .complexity("O(log(N)+M)")
                        .flags(WRITE, FREES_MEMORY)
                        .key(KeyUse.REMOVES)
                        .runs(removing(RangeQuery.Kind.SCORES)));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zremrangebylex",
                        4,
                        "2.8.9",
                        "Removes the members in a lexicographic range.")
                .arguments("key min max")
                .complexity("O(log(N)+M)")
                .flags(WRITE, FREES_MEMORY)
                .key(KeyUse.REMOVES)
                .runs(removing(RangeQuery.Kind.MEMBERS)));
    }

    private static CommandHandler listing(RangeQuery.Kind kind, boolean isReversed) {
        return in -> {
            RangeQuery query = RangeQuery.parse(in, 2, kind, isReversed, false);
            SortedSetValue set = in.sortedSet(in.lookupRead(1));
            MemberReply reply = new MemberReply(in.reply(), query.showsScores());
            if (set == null) {
                in.reply().array(0);
            } else {
                RangeQuery.Positions positions = query.positions(set);
                reply.begin(positions.size());
                positions.forEach(set, reply);
            }
        };
    }

    private static void store(Invocation in) {
        RangeQuery query = RangeQuery.parse(in, 3, RangeQuery.Kind.ANY, false, true);
        SortedSetValue set = in.sortedSet(in.lookupRead(2));
        SortedSetValue result = SortedSetValue.create(in.node().keyspace().values());
        if (set != null) {
            RangeQuery.Positions positions = query.positions(set);
            try {
                positions.forEach(set, (member, score) -> {
                    result.reserveElementBytes(member.length);
                    boolean _ = result.put(member, score);
                });
            } catch (MemoryRefusedException refused) {
                result.discard();
                throw refused;
            }
            if (dependsOnLayout(query, set)) {
                propagateByRank(in, positions, Ascii.bytes("ZRANGESTORE"), in.bytes(1), in.bytes(2));
            }
        }
        long size = result.size();
        in.store(1, result, KeyspaceEvents.SORTED_SET, "zrangestore");
        in.reply().integer(size);
    }

    private static CommandHandler counting(RangeQuery.Kind kind) {
        return in -> {
            RangeQuery query = RangeQuery.parse(in, 2, kind, false, false);
            SortedSetValue set = in.sortedSet(in.lookupRead(1));
            in.reply().integer(set == null ? 0 : query.positions(set).size());
        };
    }

    private static CommandHandler removing(RangeQuery.Kind kind) {
        return in -> remove(in, kind);
    }

    private static void remove(Invocation in, RangeQuery.Kind kind) {
        RangeQuery query = RangeQuery.parse(in, 2, kind, false, false);
        StoredKey key = in.lookupWrite(1);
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

    /// Whether this range could select different members on a replica or after a restart. That can happen with
    /// BYLEX when the scores differ, because the result then depends on the encoding (listpack or tree). Such a
    /// command is replicated with ranks as its bounds.
    private static boolean dependsOnLayout(RangeQuery query, SortedSetValue set) {
        return query.kind() == RangeQuery.Kind.MEMBERS && !set.hasOneScore();
    }

    /// Replicates a range command as a range of ranks, so that replicas select the same members. For example,
    /// ZREMRANGEBYLEX becomes ZREMRANGEBYRANK.
    ///
    /// @param head the command name and the arguments before the two ranks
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
