package io.redisreplicaset.datanode.command.family.sortedsets;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.family.shared.ElementRemoval;
import io.redisreplicaset.datanode.command.family.shared.ElementScan;
import io.redisreplicaset.datanode.command.family.shared.RandomElements;
import io.redisreplicaset.datanode.command.family.shared.RandomElements.Drawn;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.value.Encoding;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// The basic sorted set commands, such as ZSCORE, ZRANK and ZREM.
public final class SortedSetCommands {
    private SortedSetCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.SORTED_SET, "zrem", -3, "1.2.0", "Removes members.")
                .arguments("key member...")
                .complexity("O(M*log(N))")
                .flags(WRITE, FAST, FREES_MEMORY)
                .readsArgumentsInPlace()
                .key(KeyUse.REMOVES)
                .prefetchesElement(2)
                .runs(SortedSetCommands::remove));
        table.add(define(CommandGroup.SORTED_SET, "zcard", 2, "1.2.0", "Counts the members of a sorted set.")
                .arguments("key")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.INSPECTS)
                .runs(in -> {
                    SortedSetValue set = in.sortedSet(in.lookupRead(1));
                    in.reply().integer(set == null ? 0 : set.size());
                }));
        table.add(define(CommandGroup.SORTED_SET, "zscore", 3, "1.2.0", "Returns a member's score.")
                .arguments("key member")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .prefetchesElement(2)
                .runs(in -> replyScore(in, in.sortedSet(in.lookupRead(1)), 2)));
        table.add(define(CommandGroup.SORTED_SET, "zmscore", -3, "6.2.0", "Returns the scores of several members.")
                .arguments("key member...")
                .complexity("O(N)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .prefetchesElement(2)
                .readsArgumentsInPlace()
                .runs(SortedSetCommands::scores));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zrank",
                        -3,
                        "2.0.0",
                        "Returns a member's rank, counted from the lowest score.")
                .arguments("key member [WITHSCORE@7.2.0]")
                .complexity("O(log(N))")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .prefetchesElement(2)
                .runs(in -> rank(in, false)));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zrevrank",
                        -3,
                        "2.0.0",
                        "Returns a member's rank, counted from the highest score.")
                .arguments("key member [WITHSCORE@7.2.0]")
                .complexity("O(log(N))")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .prefetchesElement(2)
                .runs(in -> rank(in, true)));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zscan",
                        -3,
                        "2.8.0",
                        "Returns the next batch of sorted set members for a cursor.")
                .arguments("key cursor:integer [MATCH=pattern:pattern] [COUNT=count:integer] [NOSCORES@8.0.0]")
                .complexity("O(1)")
                .hints("nondeterministic_output")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(SortedSetCommands::scan));
        table.add(define(CommandGroup.SORTED_SET, "zrandmember", -2, "6.2.0", "Picks sorted set members at random.")
                .arguments("key [options(count:integer [WITHSCORES])]")
                .complexity("O(N)")
                .hints("nondeterministic_output")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(SortedSetCommands::random));
        ZaddCommand.register(table);
        SortedSetRanges.register(table);
        SortedSetPops.register(table);
        SortedSetAlgebra.register(table);
    }

    static double score(Invocation in, @Nullable SortedSetValue set, int index) {
        Request request = in.request();
        return set == null ? Double.NaN : set.score(request.buffer(), request.offset(index), request.length(index));
    }

    private static void replyScore(Invocation in, @Nullable SortedSetValue set, int index) {
        double score = score(in, set, index);
        if (Double.isNaN(score)) {
            in.reply().nil();
        } else {
            in.reply().decimal(FloatText.text(score));
        }
    }

    private static void scores(Invocation in) {
        SortedSetValue set = in.sortedSet(in.lookupRead(1));
        in.reply().array(in.count() - 2);
        for (int i = 2; i < in.count(); i++) {
            replyScore(in, set, i);
        }
    }

    private static void remove(Invocation in) {
        StoredKey key = in.lookupWrite(1);
        SortedSetValue set = in.sortedSet(key);
        if (key == null || set == null) {
            in.reply().integer(0);
            return;
        }
        in.reply().integer(ElementRemoval.run(in, key, set, set::remove, KeyspaceEvents.SORTED_SET, "zrem"));
    }

    private static void rank(Invocation in, boolean fromEnd) {
        boolean showsScore = in.count() == 4 && in.is(3, "withscore");
        if (in.count() > 3 && !showsScore) {
            throw in.count() == 4
                    ? ErrorReply.syntax()
                    : ErrorReply.wrongArity(in.spec().name());
        }
        SortedSetValue set = in.sortedSet(in.lookupRead(1));
        Request request = in.request();
        long rank = set == null ? -1 : set.rank(request.buffer(), request.offset(2), request.length(2));
        if (set == null || rank < 0) {
            if (showsScore) {
                in.reply().nilArray();
            } else {
                in.reply().nil();
            }
            return;
        }
        long position = fromEnd ? set.size() - 1 - rank : rank;
        if (showsScore) {
            in.reply().array(2);
            in.reply().integer(position);
            replyScore(in, set, 2);
        } else {
            in.reply().integer(position);
        }
    }

    private static void scan(Invocation in) {
        ElementScan.<SortedSetValue>reply(in, () -> in.sortedSet(in.lookupRead(1)), (set, cursor, found) -> {
            boolean isListpack = set.encoding() == Encoding.SHORT_SORTED_SET;
            return set.scan(cursor, (member, score) -> found.element(member, scanText(score, isListpack)));
        });
    }

    /// Formats a score for ZSCAN. As in Redis, the text depends on the encoding.
    private static byte[] scanText(double score, boolean isListpack) {
        return Ascii.bytes(isListpack ? FloatText.text(score) : FloatText.longForm(score));
    }

    private static void random(Invocation in) {
        boolean showsScores = in.count() == 4 && in.is(3, "withscores");
        if (in.count() > 3 && !showsScores) {
            throw ErrorReply.syntax();
        }
        long count = in.count() == 2 ? 1 : RandomElements.count(in, 2);
        if (showsScores && Math.abs(count) > Long.MAX_VALUE / 2) {
            throw new ErrorReply("ERR value is out of range");
        }
        SortedSetValue set = in.sortedSet(in.lookupRead(1));
        ThreadLocalRandom random = ThreadLocalRandom.current();
        if (in.count() == 2) {
            if (set == null) {
                in.reply().nil();
            } else {
                set.random(random, (member, _) -> in.reply().bulk(member));
            }
            return;
        }
        long drawn = set == null ? 0 : count < 0 ? -count : Math.min(count, set.size());
        MemberReply reply = new MemberReply(in.reply(), showsScores);
        reply.begin(drawn);
        if (set == null) {
            return;
        }
        if (count < 0) {
            for (long i = 0; i < drawn; i++) {
                set.random(random, reply);
            }
            return;
        }
        RandomElements.distinct(
                in,
                count,
                set.size(),
                () -> draw(set, random),
                each -> set.forEach(
                        0, set.size(), (member, score) -> each.accept(new Drawn<>(new KeyBytes(member), score))),
                member -> reply.member(member.element().bytes(), member.with()));
    }

    private static Drawn<Double> draw(SortedSetValue set, ThreadLocalRandom random) {
        List<Drawn<Double>> one = new ArrayList<>(1);
        set.random(random, (member, score) -> one.add(new Drawn<>(new KeyBytes(member), score)));
        return one.getFirst();
    }
}
