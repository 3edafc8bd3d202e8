package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ElementIterator;
import io.redisreplicaset.datanode.value.SetValue;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Tests, for SDIFF and ZDIFF, whether a member of the first set is in any of the other sets.
///
/// Checking each set in turn costs O(members * sets). With one large set and 1,000 small ones, that blocks the server
/// for seconds and could trigger a failover. In such cases the other sets are first merged into one temporary set.
public final class DiffOperands {
    /// Adding a member to a set costs about this many lookups.
    private static final int LOOKUPS_PER_ADD = 4;

    private DiffOperands() {}

    /// Runs a set difference with the cheapest way to look members up in `others`.
    ///
    /// @param members the size of the set to subtract from
    /// @param subtraction computes the difference. It is given a test for "is this member in any of `others`?"
    public static void use(
            Invocation in, long members, List<CollectionValue> others, Consumer<Predicate<byte[]>> subtraction) {
        long additions = others.stream().mapToLong(CollectionValue::size).sum();
        if (members * (others.size() - 1) <= additions * LOOKUPS_PER_ADD) {
            subtraction.accept(member -> {
                in.spend(others.size() + 1L);
                return anyHas(others, member);
            });
            return;
        }
        SetValue together = SetValue.create(in.node().keyspace().values());
        try {
            for (CollectionValue other : others) {
                for (ElementIterator iterator = other.elements(); iterator.next(); ) {
                    in.spend(1);
                    byte[] member = iterator.element();
                    together.reserveElementBytes(member.length);
                    boolean _ = together.add(member);
                }
            }
            subtraction.accept(together::contains);
        } finally {
            together.discard();
        }
    }

    private static boolean anyHas(List<CollectionValue> sets, byte[] member) {
        for (CollectionValue set : sets) {
            if (set instanceof SortedSetValue sorted
                    ? !Double.isNaN(sorted.score(member))
                    : ((SetValue) set).contains(member)) {
                return true;
            }
        }
        return false;
    }
}
