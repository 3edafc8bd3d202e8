package io.redisreplicaset.datanode.command.family.keys;

import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// The elements that one SORT copies to the heap. Sort keys and the order are in parallel arrays, because an object
/// per element would need more memory than Redis does, and a full data node could not sort as much.
final class SortElements {
    private static final byte[] EMPTY = {};

    /// @param wanted how many of the first elements a sort returns: the offset of LIMIT plus its count
    record Order(boolean descends, long wanted) {}

    private final HeapBudget budget;
    private final PackedStrings elements;

    /// @param count how many elements will be added
    SortElements(Invocation in, long count) {
        budget = new HeapBudget(in);
        elements = new PackedStrings(budget, count);
    }

    void add(byte[] element) {
        elements.add(element);
    }

    List<byte[]> unsorted() {
        return view(elements.size(), IntUnaryOperator.identity());
    }

    /// Sorts by score, and equal scores by element.
    ///
    /// @throws ErrorReply if a score is NaN. As in Redis, all scores are looked up first
    List<byte[]> byScore(ToDoubleFunction<byte[]> scoreOf, Order order) {
        budget.take((long) Double.BYTES * elements.size());
        double[] scores = new double[elements.size()];
        Arrays.setAll(scores, i -> scoreOf.applyAsDouble(elements.get(i)));
        if (Arrays.stream(scores).anyMatch(Double::isNaN)) {
            throw new ErrorReply("ERR One or more scores can't be converted into double");
        }
        return sorted(thenByElement((a, b) -> Double.compare(scores[a], scores[b])), order);
    }

    /// Sorts by the elements' own bytes.
    List<byte[]> byElement(Order order) {
        return sorted(elements::compare, order);
    }

    /// Sorts by a text that is looked up for each element. Elements without one come first.
    ///
    /// @param breaksTies whether equal texts are sorted by element, instead of keeping their order
    List<byte[]> byText(Function<byte[], byte @Nullable []> textOf, boolean breaksTies, Order order) {
        PackedStrings texts = new PackedStrings(budget, elements.size());
        budget.take(elements.size());
        boolean[] hasText = new boolean[elements.size()];
        for (int i = 0; i < elements.size(); i++) {
            byte[] text = textOf.apply(elements.get(i));
            hasText[i] = text != null;
            texts.add(Objects.requireNonNullElse(text, EMPTY));
        }
        IntBinaryOperator byText =
                (a, b) -> hasText[a] == hasText[b] ? texts.compare(a, b) : Boolean.compare(hasText[a], hasText[b]);
        return sorted(breaksTies ? thenByElement(byText) : byText, order);
    }

    private IntBinaryOperator thenByElement(IntBinaryOperator first) {
        return (a, b) -> {
            int order = first.applyAsInt(a, b);
            return order != 0 ? order : elements.compare(a, b);
        };
    }

    /// Top-k selection: sorts batches of `2 * wanted` elements, and carries the first `wanted` into the next batch.
    private List<byte[]> sorted(IntBinaryOperator ascending, Order order) {
        long wanted = order.wanted();
        IntBinaryOperator comparator = order.descends() ? (a, b) -> ascending.applyAsInt(b, a) : ascending;
        int capacity = (int) Math.min(elements.size(), 2 * Math.max(wanted, 1));
        budget.take(Integer.BYTES * (capacity + capacity / 2L));
        int[] indexes = new int[capacity];
        int[] scratch = new int[capacity / 2];
        int kept = 0;
        for (int next = 0; next < elements.size(); ) {
            while (kept < capacity && next < elements.size()) {
                indexes[kept++] = next++;
            }
            mergeSort(indexes, 0, kept, scratch, comparator);
            kept = (int) Math.min(kept, wanted);
        }
        return view(kept, position -> indexes[position]);
    }

    private List<byte[]> view(int size, IntUnaryOperator indexAt) {
        return new AbstractList<>() {
            @Override
            public byte[] get(int position) {
                return elements.get(indexAt.applyAsInt(position));
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    /// A stable sort of `[from, to)`. The JDK has none for an `int[]` with a comparator.
    private static void mergeSort(int[] indexes, int from, int to, int[] scratch, IntBinaryOperator order) {
        int half = (to - from) / 2;
        if (half == 0) {
            return;
        }
        int middle = from + half;
        mergeSort(indexes, from, middle, scratch, order);
        mergeSort(indexes, middle, to, scratch, order);
        if (order.applyAsInt(indexes[middle - 1], indexes[middle]) <= 0) {
            return;
        }
        System.arraycopy(indexes, from, scratch, 0, half);
        for (int left = 0, right = middle, next = from; left < half; next++) {
            boolean takesRight = right < to && order.applyAsInt(indexes[right], scratch[left]) < 0;
            indexes[next] = takesRight ? indexes[right++] : scratch[left++];
        }
    }
}
