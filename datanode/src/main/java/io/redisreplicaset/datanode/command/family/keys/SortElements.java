package io.redisreplicaset.datanode.command.family.keys;

import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntBinaryOperator;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// The elements that one SORT copies to the heap. Sort keys and the order are in parallel arrays, because an object
/// per element would need more memory than Redis does, and a full data node could not sort as much.
final class SortElements {
    private static final int ARRAY_HEADER_BYTES = 16;
    private static final int ALIGNMENT = 8;

    /// The size of a reference in a heap below 32 GiB.
    private static final int REFERENCE_BYTES = 4;

    private final HeapBudget budget;
    private final byte[][] elements;
    private int size;

    /// @param count how many elements will be added
    SortElements(Invocation in, long count) {
        budget = new HeapBudget(in);
        budget.take(count * REFERENCE_BYTES);
        elements = new byte[Math.toIntExact(count)][];
    }

    void add(byte[] element) {
        reserve(element);
        elements[size++] = element;
    }

    private void reserve(byte[] array) {
        budget.take(Math.ceilDiv((long) ARRAY_HEADER_BYTES + array.length, ALIGNMENT) * ALIGNMENT);
    }

    List<byte[]> unsorted() {
        return Arrays.asList(elements).subList(0, size);
    }

    /// Sorts by score, and equal scores by element.
    List<byte[]> byScore(ToDoubleFunction<byte[]> scoreOf, boolean descends) {
        budget.take((long) Double.BYTES * size);
        double[] scores = new double[size];
        Arrays.setAll(scores, i -> scoreOf.applyAsDouble(elements[i]));
        return sorted(thenByElement((a, b) -> Double.compare(scores[a], scores[b])), descends);
    }

    /// Sorts by the elements' own bytes.
    List<byte[]> byElement(boolean descends) {
        return sorted(this::compareElements, descends);
    }

    /// Sorts by a text that is looked up for each element. Elements without one come first.
    ///
    /// @param breaksTies whether equal texts are sorted by element, instead of keeping their order
    List<byte[]> byText(Function<byte[], byte @Nullable []> textOf, boolean breaksTies, boolean descends) {
        budget.take((long) REFERENCE_BYTES * size);
        byte[] @Nullable [] texts = new byte[size][];
        for (int i = 0; i < size; i++) {
            byte[] text = textOf.apply(elements[i]);
            if (text != null) {
                reserve(text);
            }
            texts[i] = text;
        }
        IntBinaryOperator order = (a, b) -> Arrays.compareUnsigned(texts[a], texts[b]);
        return sorted(breaksTies ? thenByElement(order) : order, descends);
    }

    private int compareElements(int a, int b) {
        return Arrays.compareUnsigned(elements[a], elements[b]);
    }

    private IntBinaryOperator thenByElement(IntBinaryOperator first) {
        return (a, b) -> {
            int order = first.applyAsInt(a, b);
            return order != 0 ? order : compareElements(a, b);
        };
    }

    private List<byte[]> sorted(IntBinaryOperator order, boolean descends) {
        budget.take((long) Integer.BYTES * (size + size / 2L));
        int[] indexes = new int[size];
        Arrays.setAll(indexes, i -> i);
        mergeSort(indexes, 0, size, new int[size / 2], descends ? (a, b) -> order.applyAsInt(b, a) : order);
        return new AbstractList<>() {
            @Override
            public byte[] get(int position) {
                return elements[indexes[position]];
            }

            @Override
            public int size() {
                return indexes.length;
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
