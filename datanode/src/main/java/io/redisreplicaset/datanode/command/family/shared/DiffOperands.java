package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ElementIterator;
import io.redisreplicaset.datanode.value.SetValue;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Tests membership in the sets or sorted sets that SDIFF and ZDIFF subtract from their first key.
///
/// Looking up each member in each set costs O(members * sets). For one large set and 1,000 small ones that blocks the
/// main thread for seconds, which could trigger a failover, so in such cases the union of the sets is built first.
public final class DiffOperands {
    /// Adding a member to a set costs about this many lookups.
    private static final int LOOKUPS_PER_ADD = 4;

    private DiffOperands() {}

    /// @param members the size of the first set
    /// @param subtraction receives a predicate that tests whether any of the other sets contains a member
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
