package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Random element selection for HRANDFIELD, SRANDMEMBER, ZRANDMEMBER and SPOP.
public final class RandomElements {
    /// If a command asks for more than 1/3 of a collection's elements, one pass over all of them is faster than
    /// repeated random picks.
    private static final int FULL_SCAN_RATIO = 3;

    private static final long MAX_COUNT = Long.MAX_VALUE;

    private RandomElements() {}

    /// A sampled element and its associated data, such as a value or score.
    public record Drawn<T>(KeyBytes element, T with) {}

    /// Parses the `count` argument; a negative count allows repeats.
    ///
    /// @throws ErrorReply if it is not an integer or cannot be negated
    public static long count(Invocation in, int index) {
        long count = in.longArgument(index);
        if (count == Long.MIN_VALUE) {
            throw new ErrorReply("ERR value is out of range, value must between " + -MAX_COUNT + " and " + MAX_COUNT);
        }
        return count;
    }

    /// Selects `count` distinct random elements.
    ///
    /// @param draw returns one random element
    /// @param all visits each element once
    /// @throws ErrorReply if remembering the sampled elements would exceed the heap budget
    public static <T> void distinct(
            Invocation in,
            long count,
            long size,
            Supplier<Drawn<T>> draw,
            Consumer<Consumer<Drawn<T>>> all,
            Consumer<Drawn<T>> chosen) {
        if (count > size / FULL_SCAN_RATIO) {
            all.accept(new Selection<>(count, size, chosen));
            return;
        }
        HeapBudget budget = new HeapBudget(in);
        Set<KeyBytes> drawn = new HashSet<>();
        while (drawn.size() < count) {
            Drawn<T> next = draw.get();
            if (drawn.add(next.element())) {
                budget.take(next.element().bytes());
                chosen.accept(next);
            }
        }
    }

    /// Selection sampling: picks elements uniformly in one pass, without storing any.
    private static final class Selection<T> implements Consumer<T> {
        private final Consumer<T> chosen;
        private long wanted;
        private long left;

        Selection(long wanted, long all, Consumer<T> chosen) {
            this.wanted = wanted;
            this.left = all;
            this.chosen = chosen;
        }

        @Override
        public void accept(T element) {
            if (ThreadLocalRandom.current().nextLong(left--) < wanted) {
                wanted--;
                chosen.accept(element);
            }
        }
    }
}
