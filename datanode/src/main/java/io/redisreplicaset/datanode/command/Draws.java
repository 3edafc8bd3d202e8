package io.redisreplicaset.datanode.command;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Elements drawn at random: HRANDFIELD, SRANDMEMBER, ZRANDMEMBER and SPOP.
public final class Draws {
    /// Where more than one element in so many is wanted, it is quicker to look at all of them.
    private static final int FEW = 3;

    private static final long MOST_COUNT = Long.MAX_VALUE;

    private Draws() {}

    /// An element that was drawn, and what belongs to it.
    public record Drawn<T>(KeyBytes element, T with) {}

    /// How many are wanted: below 0 with repetitions.
    ///
    /// @throws ErrorReply not a whole number, or one that can't be turned around
    public static long count(Invocation in, int index) {
        long count = in.whole(index);
        if (count == Long.MIN_VALUE) {
            throw new ErrorReply("ERR value is out of range, value must between " + -MOST_COUNT + " and " + MOST_COUNT);
        }
        return count;
    }

    /// Chooses different elements.
    ///
    /// @param draw one at random
    /// @param all shows each of them once
    /// @throws ErrorReply they are few of all, and too many to remember
    public static <T> void different(
            Invocation in,
            long count,
            long size,
            Supplier<Drawn<T>> draw,
            Consumer<Consumer<Drawn<T>>> all,
            Consumer<Drawn<T>> chosen) {
        if (count > size / FEW) {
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

    /// Chooses among elements as they come by, each with the same chance, and remembers none: selection sampling.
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
