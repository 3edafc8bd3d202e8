package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.value.Compound;
import io.redisreplicaset.datanode.value.ElementWalk;
import io.redisreplicaset.datanode.value.SetValue;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The sets and sorted sets that SDIFF and ZDIFF take away from the first one.
///
/// To look for each member in each of them takes members times sets: seconds for a large set and a thousand small
/// ones, and a master that is silent for seconds is replaced. Then they are put together first.
public final class Subtrahends {
    /// To add a member to a set takes about as long as so many lookups.
    private static final int LOOKUPS_AN_ADDITION = 4;

    private Subtrahends() {}

    /// @param members how many the first set has
    /// @param subtraction is given a test, which says whether any of the others has a member
    public static void use(
            Invocation in, long members, List<Compound> others, Consumer<Predicate<byte[]>> subtraction) {
        long additions = others.stream().mapToLong(Compound::size).sum();
        if (members * (others.size() - 1) <= additions * LOOKUPS_AN_ADDITION) {
            subtraction.accept(member -> anyHas(others, member));
            return;
        }
        SetValue together = SetValue.create(in.node().keyspace().values());
        try {
            for (Compound other : others) {
                for (ElementWalk walk = other.elements(); walk.next(); ) {
                    boolean _ = together.add(walk.element());
                }
            }
            subtraction.accept(together::contains);
        } finally {
            together.discard();
        }
    }

    private static boolean anyHas(List<Compound> sets, byte[] member) {
        for (Compound set : sets) {
            if (set instanceof SortedSetValue sorted
                    ? !Double.isNaN(sorted.score(member))
                    : ((SetValue) set).contains(member)) {
                return true;
            }
        }
        return false;
    }
}
