package io.redisreplicaset.datanode.command.family.sets;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.DiffOperands;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ElementIterator;
import io.redisreplicaset.datanode.value.SetValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Set intersection, union and difference: SINTER, SUNION, SDIFF and their variants.
final class SetAlgebra {
    /// With up to this many sets, SUNION detects duplicates by looking each member up in the earlier sets. That
    /// needs no extra memory but costs O(members * sets), so with more sets it uses a temporary set instead.
    private static final int FEW_SETS = 4;

    private SetAlgebra() {}

    /// An intersection, union or difference.
    @FunctionalInterface
    private interface Operation {
        /// Computes the intersection, union or difference of the sets.
        ///
        /// @param sets in argument order; null for a missing key
        /// @param found receives each result member once, and returns whether to continue
        void run(Invocation in, List<@Nullable SetValue> sets, Predicate<byte[]> found);
    }

    static void register(CommandTable table) {
        table.add(define(CommandGroup.SET, "sinter", -2, "1.0.0", "Returns the members that are in all of the sets.")
                .arguments("key...")
                .complexity("O(N*M)")
                .hints("nondeterministic_output_order")
                .flags(READONLY)
                .keys(1, -1, KeyUse.READS)
                .runs(in -> reply(in, SetAlgebra::intersect)));
        table.add(define(CommandGroup.SET, "sinterstore", -3, "1.0.0", "Stores the result of SINTER in a key.")
                .arguments("destination:key key:key1...")
                .complexity("O(N*M)")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.OVERWRITES)
                .keys(2, -1, KeyUse.READS)
                .runs(in -> store(in, SetAlgebra::intersect)));
        table.add(define(CommandGroup.SET, "sunion", -2, "1.0.0", "Returns the members that are in any of the sets.")
                .arguments("key...")
                .complexity("O(N)")
                .hints("nondeterministic_output_order")
                .flags(READONLY)
                .keys(1, -1, KeyUse.READS)
                .runs(in -> reply(in, SetAlgebra::unite)));
        table.add(define(CommandGroup.SET, "sunionstore", -3, "1.0.0", "Stores the result of SUNION in a key.")
                .arguments("destination:key key:key1...")
                .complexity("O(N)")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.OVERWRITES)
                .keys(2, -1, KeyUse.READS)
                .runs(in -> store(in, SetAlgebra::unite)));
        table.add(define(CommandGroup.SET, "sdiff", -2, "1.0.0", "Returns the members that are only in the first set.")
                .arguments("key...")
                .complexity("O(N)")
                .hints("nondeterministic_output_order")
                .flags(READONLY)
                .keys(1, -1, KeyUse.READS)
                .runs(in -> reply(in, SetAlgebra::subtract)));
        table.add(define(CommandGroup.SET, "sdiffstore", -3, "1.0.0", "Stores the result of SDIFF in a key.")
                .arguments("destination:key key:key1...")
                .complexity("O(N)")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.OVERWRITES)
                .keys(2, -1, KeyUse.READS)
                .runs(in -> store(in, SetAlgebra::subtract)));
        table.add(define(CommandGroup.SET, "sintercard", -3, "7.0.0", "Counts the members that are in all of the sets.")
                .arguments("numkeys:integer key... [LIMIT=limit:integer]")
                .complexity("O(N*M)")
                .flags(READONLY)
                .countedKeys(1, KeyUse.READS)
                .runs(SetAlgebra::countCommon));
    }

    private static List<@Nullable SetValue> sets(Invocation in, int from, int to) {
        List<@Nullable SetValue> sets = new ArrayList<>();
        HeapBudget budget = new HeapBudget(in);
        for (int i = from; i < to; i++) {
            budget.take(in.bytes(i));
            sets.add(in.set(in.lookupRead(i)));
        }
        return sets;
    }

    private static void reply(Invocation in, Operation operation) {
        List<@Nullable SetValue> sets = sets(in, 1, in.count());
        int mark = in.reply().length();
        int[] count = {0};
        operation.run(in, sets, member -> {
            in.reply().bulk(member);
            count[0]++;
            return true;
        });
        in.reply().insertSetHeader(mark, count[0]);
    }

    private static void store(Invocation in, Operation operation) {
        List<@Nullable SetValue> sets = sets(in, 2, in.count());
        SetValue result = SetValue.create(in.node().keyspace().values());
        try {
            operation.run(in, sets, member -> {
                result.reserveElementBytes(member.length);
                boolean _ = result.add(member);
                return true;
            });
        } catch (MemoryRefusedException | ErrorReply refused) {
            result.discard();
            throw refused;
        }
        long size = result.size();
        in.store(1, result, KeyspaceEvents.SET, in.spec().name());
        in.reply().integer(size);
    }

    private static void intersect(Invocation in, List<@Nullable SetValue> sets, Predicate<byte[]> found) {
        if (sets.stream().anyMatch(Objects::isNull)) {
            return;
        }
        List<SetValue> all = new ArrayList<>();
        sets.forEach(set -> all.add(Objects.requireNonNull(set)));
        all.sort(Comparator.comparingLong(SetValue::size));
        List<SetValue> others = all.subList(1, all.size());
        ElementIterator iterator = all.getFirst().elements();
        while (iterator.next()) {
            in.spend(all.size());
            byte[] member = iterator.element();
            if (others.stream().allMatch(set -> set.contains(member)) && !found.test(member)) {
                return;
            }
        }
    }

    private static void unite(Invocation in, List<@Nullable SetValue> sets, Predicate<byte[]> found) {
        if (sets.size() <= FEW_SETS) {
            uniteFew(in, sets, found);
            return;
        }
        SetValue seen = SetValue.create(in.node().keyspace().values());
        try {
            for (SetValue set : sets) {
                if (set != null) {
                    set.forEach(member -> {
                        in.spend(1);
                        seen.reserveElementBytes(member.length);
                        boolean _ = seen.add(member) && found.test(member);
                    });
                }
            }
        } finally {
            seen.discard();
        }
    }

    private static void uniteFew(Invocation in, List<@Nullable SetValue> sets, Predicate<byte[]> found) {
        for (int i = 0; i < sets.size(); i++) {
            SetValue set = sets.get(i);
            if (set != null) {
                List<@Nullable SetValue> before = sets.subList(0, i);
                set.forEach(member -> {
                    in.spend(sets.size());
                    if (isInNone(before, member)) {
                        boolean _ = found.test(member);
                    }
                });
            }
        }
    }

    private static void subtract(Invocation in, List<@Nullable SetValue> sets, Predicate<byte[]> found) {
        SetValue first = sets.getFirst();
        if (first == null) {
            return;
        }
        List<CollectionValue> others = sets.stream()
                .skip(1)
                .filter(Objects::nonNull)
                .map(CollectionValue.class::cast)
                .toList();
        DiffOperands.use(
                in,
                first.size(),
                others,
                isInOthers -> first.forEach(member -> {
                    boolean _ = !isInOthers.test(member) && found.test(member);
                }));
    }

    private static boolean isInNone(List<@Nullable SetValue> sets, byte[] member) {
        for (SetValue set : sets) {
            if (set != null && set.contains(member)) {
                return false;
            }
        }
        return true;
    }

    private static void countCommon(Invocation in) {
        long keys = in.longArgument(1, 1, Long.MAX_VALUE, "ERR numkeys should be greater than 0");
        if (keys > in.count() - 2) {
            throw new ErrorReply("ERR Number of keys can't be greater than number of args");
        }
        int end = 2 + (int) keys;
        long limit = 0;
        for (int i = end; i < in.count(); i += 2) {
            if (!in.is(i, "limit") || i + 1 == in.count()) {
                throw ErrorReply.syntax();
            }
            limit = in.longArgument(i + 1, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
        }
        long max = limit == 0 ? Long.MAX_VALUE : limit;
        long[] count = {0};
        intersect(in, sets(in, 2, end), _ -> ++count[0] < max);
        in.reply().integer(count[0]);
    }
}
