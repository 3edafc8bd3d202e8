package io.redisreplicaset.datanode.command.family.sortedsets;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.DiffOperands;
import io.redisreplicaset.datanode.command.family.shared.ResultPropagation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ElementIterator;
import io.redisreplicaset.datanode.value.SetValue;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleBinaryOperator;
import org.jspecify.annotations.Nullable;

/// ZINTER, ZUNION, ZDIFF and their variants. Inputs may also be plain sets, whose members have score 1.
final class SortedSetAlgebra {
    private SortedSetAlgebra() {}

    private enum Operation {
        UNION,
        INTER,
        DIFF
    }

    /// An input set and its weight; `value` is null for a missing key.
    ///
    /// @param isCounted AGGREGATE COUNT: every score is taken as 1
    private record Source(@Nullable CollectionValue value, double weight, boolean isCounted) {
        long size() {
            return value == null ? 0 : value.size();
        }

        /// A member's weighted score; NaN if it is not in this set.
        double score(byte[] member) {
            double score = switch (value) {
                case SortedSetValue sorted -> sorted.score(member);
                case SetValue plain -> plain.contains(member) ? 1 : Double.NaN;
                case null, default -> Double.NaN;
            };
            return Double.isNaN(score) ? score : weighted(score);
        }

        double weighted(double score) {
            double product = isCounted ? weight : score * weight;
            return Double.isNaN(product) ? 0 : product;
        }

        void forEach(SortedSetValue.Visitor visitor) {
            forEachWhile(() -> true, visitor);
        }

        void forEachWhile(BooleanSupplier shouldContinue, SortedSetValue.Visitor visitor) {
            if (value != null) {
                ElementIterator iterator = value.elements();
                while (shouldContinue.getAsBoolean() && iterator.next()) {
                    double score = value instanceof SortedSetValue ? iterator.score() : 1;
                    visitor.member(iterator.element(), weighted(score));
                }
            }
        }
    }

    /// The parsed AGGREGATE and WITHSCORES options, and the weighted inputs.
    ///
    /// @param namesCount the request has AGGREGATE COUNT, which Redis 7.0 refuses even if overridden
    private record Options(
            DoubleBinaryOperator aggregate, boolean showsScores, boolean namesCount, List<Source> sources) {}

    static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zunion",
                        -3,
                        "6.2.0",
                        "Returns the members that are in any of the sorted sets.")
                .arguments("""
                        numkeys:integer key... [WEIGHTS=weight:integer...]
                        [AGGREGATE=aggregate(SUM|MIN|MAX|COUNT@8.8.0)] [WITHSCORES]
                        """)
                .complexity("O(M*log(M))")
                .flags(READONLY)
                .countedKeys(1, KeyUse.READS)
                .runs(in -> reply(in, Operation.UNION)));
        table.add(define(CommandGroup.SORTED_SET, "zunionstore", -4, "2.0.0", "Stores the result of ZUNION in a key.")
                .arguments("""
                        destination:key numkeys:integer key:key1... [WEIGHTS=weight:integer...]
                        [AGGREGATE=aggregate(SUM|MIN|MAX|COUNT@8.8.0)]
                        """)
                .complexity("O(M log(M))")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.OVERWRITES)
                .countedKeys(2, KeyUse.READS)
                .runs(in -> store(in, Operation.UNION)));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zinter",
                        -3,
                        "6.2.0",
                        "Returns the members that are in all of the sorted sets.")
                .arguments("""
                        numkeys:integer key... [WEIGHTS=weight:integer...]
                        [AGGREGATE=aggregate(SUM|MIN|MAX|COUNT@8.8.0)] [WITHSCORES]
                        """)
                .complexity("O(M*log(M))")
                .flags(READONLY)
                .countedKeys(1, KeyUse.READS)
                .runs(in -> reply(in, Operation.INTER)));
        table.add(define(CommandGroup.SORTED_SET, "zinterstore", -4, "2.0.0", "Stores the result of ZINTER in a key.")
                .arguments("""
                        destination:key numkeys:integer key:key1... [WEIGHTS=weight:integer...]
                        [AGGREGATE=aggregate(SUM|MIN|MAX|COUNT@8.8.0)]
                        """)
                .complexity("O(M*log(M))")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.OVERWRITES)
                .countedKeys(2, KeyUse.READS)
                .runs(in -> store(in, Operation.INTER)));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zdiff",
                        -3,
                        "6.2.0",
                        "Returns the members that are only in the first sorted set.")
                .arguments("numkeys:integer key... [WITHSCORES]")
                .complexity("O(L + (N-K)log(N))")
                .flags(READONLY)
                .countedKeys(1, KeyUse.READS)
                .runs(in -> reply(in, Operation.DIFF)));
        table.add(define(CommandGroup.SORTED_SET, "zdiffstore", -4, "6.2.0", "Stores the result of ZDIFF in a key.")
                .arguments("destination:key numkeys:integer key:key1...")
                .complexity("O(L + (N-K)log(N))")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.OVERWRITES)
                .countedKeys(2, KeyUse.READS)
                .runs(in -> store(in, Operation.DIFF)));
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zintercard",
                        -3,
                        "7.0.0",
                        "Counts the members that are in all of the sorted sets.")
                .arguments("numkeys:integer key... [LIMIT=limit:integer]")
                .complexity("O(N*K)")
                .flags(READONLY)
                .countedKeys(1, KeyUse.READS)
                .runs(SortedSetAlgebra::countCommon));
    }

    private static int keys(Invocation in, int countAt) {
        long keys = in.longArgument(countAt);
        if (keys < 1) {
            throw new ErrorReply(
                    "ERR at least 1 input key is needed for '" + in.spec().name() + "' command");
        }
        if (keys > in.count() - countAt - 1) {
            throw ErrorReply.syntax();
        }
        return (int) keys;
    }

    private static @Nullable CollectionValue source(Invocation in, int index) {
        StoredKey key = in.lookupRead(index);
        if (key == null) {
            return null;
        }
        return key.encoding().type().equals("set") ? in.set(key) : in.sortedSet(key);
    }

    private static Options parse(Invocation in, int countAt, Operation operation, boolean isStored) {
        int keys = keys(in, countAt);
        List<@Nullable CollectionValue> values = new ArrayList<>();
        HeapBudget budget = new HeapBudget(in);
        for (int i = countAt + 1; i <= countAt + keys; i++) {
            budget.take(in.bytes(i));
            values.add(source(in, i));
        }
        double[] weights = new double[keys];
        Arrays.fill(weights, 1);
        DoubleBinaryOperator aggregate = SortedSetAlgebra::sum;
        boolean showsScores = false;
        boolean isCounted = false;
        boolean namesCount = false;

        for (int i = countAt + keys + 1; i < in.count(); i++) {
            if (operation != Operation.DIFF && in.is(i, "weights") && i + keys < in.count()) {
                for (int key = 0; key < keys; key++) {
                    weights[key] = in.doubleArgument(++i, "ERR weight value is not a float");
                }
            } else if (operation != Operation.DIFF && in.is(i, "aggregate") && i + 1 < in.count()) {
                aggregate = aggregate(in, ++i);
                isCounted = in.is(i, "count");
                namesCount |= isCounted;
            } else if (!isStored && in.is(i, "withscores")) {
                showsScores = true;
            } else {
                throw ErrorReply.syntax();
            }
        }
        List<Source> sources = new ArrayList<>();
        for (int key = 0; key < keys; key++) {
            sources.add(new Source(values.get(key), weights[key], isCounted));
        }
        return new Options(aggregate, showsScores, namesCount, sources);
    }

    private static DoubleBinaryOperator aggregate(Invocation in, int index) {
        return switch (Ascii.lowerCase(in.text(index))) {
            case "sum", "count" -> SortedSetAlgebra::sum;
            // If the scores are 0 and -0, keep the one that came first. Math.min would always return -0.
            case "min" -> (before, next) -> next < before ? next : before;
            case "max" -> (before, next) -> next > before ? next : before;
            default -> throw ErrorReply.syntax();
        };
    }

    /// Adds two scores for AGGREGATE SUM. As in Redis, +inf plus -inf gives 0 instead of NaN.
    private static double sum(double one, double other) {
        double sum = one + other;
        return Double.isNaN(sum) ? 0 : sum;
    }

    /// Computes the union, intersection or difference.
    ///
    /// @return a new sorted set, which the caller must store under a key or free
    private static SortedSetValue result(Invocation in, Operation operation, Options options) {
        SortedSetValue result = SortedSetValue.create(in.node().keyspace().values());
        try {
            switch (operation) {
                case UNION -> unite(in, options, result);
                case INTER -> intersect(in, options, Long.MAX_VALUE, (member, score) -> add(result, member, score));
                case DIFF -> subtract(in, options, result);
            }
        } catch (MemoryRefusedException | ErrorReply refused) {
            result.discard();
            throw refused;
        }
        return result;
    }

    private static void unite(Invocation in, Options options, SortedSetValue result) {
        for (Source source : options.sources) {
            source.forEach((member, score) -> {
                in.spend(1);
                result.reserveElementBytes(member.length);
                double before = result.score(member);
                result.put(member, Double.isNaN(before) ? score : options.aggregate.applyAsDouble(before, score));
            });
        }
    }

    /// Passes each member of the intersection, with its aggregated score, to `found`.
    ///
    /// @param max stop after this many members
    /// @return the number of members found
    private static long intersect(Invocation in, Options options, long max, SortedSetValue.Visitor found) {
        List<Source> sources = new ArrayList<>(options.sources);
        sources.sort(Comparator.comparingLong(Source::size));
        List<Source> others = sources.subList(1, sources.size());
        long[] count = {0};
        sources.getFirst().forEachWhile(() -> count[0] < max, (member, first) -> {
            in.spend(sources.size());
            double score = first;
            for (Source other : others) {
                double otherScore = other.score(member);
                if (Double.isNaN(otherScore)) {
                    return;
                }
                score = options.aggregate.applyAsDouble(score, otherScore);
            }
            found.member(member, score);
            count[0]++;
        });
        return count[0];
    }

    private static void subtract(Invocation in, Options options, SortedSetValue result) {
        Source first = options.sources.getFirst();
        List<CollectionValue> others = options.sources.stream()
                .skip(1)
                .map(Source::value)
                .filter(Objects::nonNull)
                .toList();
        DiffOperands.use(
                in,
                first.size(),
                others,
                isInOthers -> first.forEach((member, score) -> {
                    if (!isInOthers.test(member)) {
                        add(result, member, score);
                    }
                }));
    }

    private static void add(SortedSetValue result, byte[] member, double score) {
        result.reserveElementBytes(member.length);
        result.put(member, score);
    }

    private static void reply(Invocation in, Operation operation) {
        Options options = parse(in, 1, operation, false);
        SortedSetValue result = result(in, operation, options);
        try {
            MemberReply reply = new MemberReply(in.reply(), options.showsScores);
            reply.begin(result.size());
            result.forEach(0, result.size(), reply);
        } finally {
            result.discard();
        }
    }

    private static void store(Invocation in, Operation operation) {
        Options options = parse(in, 2, operation, true);
        SortedSetValue result = result(in, operation, options);
        long size = result.size();
        if (options.namesCount) {
            ResultPropagation.store(in, 1, result, in.spec().name());
        } else {
            in.store(1, result, KeyspaceEvents.SORTED_SET, in.spec().name());
        }
        in.reply().integer(size);
    }

    private static void countCommon(Invocation in) {
        int keys = keys(in, 1);
        long limit = 0;
        for (int i = 2 + keys; i < in.count(); i += 2) {
            if (!in.is(i, "limit") || i + 1 == in.count()) {
                throw ErrorReply.syntax();
            }
            limit = in.longArgument(i + 1, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
        }
        List<Source> sources = new ArrayList<>();
        HeapBudget budget = new HeapBudget(in);
        for (int i = 2; i < 2 + keys; i++) {
            budget.take(in.bytes(i));
            sources.add(new Source(source(in, i), 1, false));
        }
        Options options = new Options(SortedSetAlgebra::sum, false, false, sources);
        in.reply().integer(intersect(in, options, limit == 0 ? Long.MAX_VALUE : limit, (_, _) -> {}));
    }
}
