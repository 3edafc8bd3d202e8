package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/// Sorts and filters matches by their indexes. Copying them to another list would keep several objects for each, which
/// no budget covers.
public final class MatchViews {
    private MatchViews() {}

    /// Returns the matches that pass a test. It sees each match once, in order.
    public static List<Match> filter(List<Match> matches, Predicate<Match> test) {
        int[] kept = new int[matches.size()];
        int count = 0;
        for (int i = 0; i < kept.length; i++) {
            if (test.test(matches.get(i))) {
                kept[count++] = i;
            }
        }
        return count == kept.length ? matches : view(count, i -> matches.get(kept[i]));
    }

    public static List<JsonLocation> locations(List<Match> matches) {
        return view(matches.size(), i -> matches.get(i).location());
    }

    static <T> List<T> view(int size, IntFunction<T> element) {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return element.apply(index);
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    /// Returns the indexes of the matches in [Match#EDIT_ORDER]. Repeats keep their order.
    public static int[] editOrder(List<Match> matches) {
        return indexesBy(Match.EDIT_ORDER, locations(matches));
    }

    public static List<JsonLocation> sortedLocations(List<Match> matches, Comparator<JsonLocation> comparator) {
        int[] order = indexesBy(comparator, locations(matches));
        return view(order.length, i -> matches.get(order[i]).location());
    }

    private static int[] indexesBy(Comparator<JsonLocation> comparator, List<JsonLocation> locations) {
        // Reversed, the matches in arrays are mostly in edit order already, and then take linear time.
        int[] order = new int[locations.size()];
        Arrays.setAll(order, i -> order.length - 1 - i);
        IntBinaryOperator byLocation = (first, second) -> {
            int result = comparator.compare(locations.get(first), locations.get(second));
            return result == 0 ? Integer.compare(first, second) : result;
        };
        sort(byLocation, order, new int[order.length / 2], 0, order.length);
        return order;
    }

    private static void sort(IntBinaryOperator comparator, int[] order, int[] spare, int from, int to) {
        if (to - from < 2) {
            return;
        }
        int middle = from + (to - from) / 2;
        sort(comparator, order, spare, from, middle);
        sort(comparator, order, spare, middle, to);
        if (comparator.applyAsInt(order[middle - 1], order[middle]) < 0) {
            return;
        }
        System.arraycopy(order, from, spare, 0, middle - from);
        for (int left = 0, right = middle, next = from; next < right; next++) {
            order[next] = right == to || comparator.applyAsInt(spare[left], order[right]) < 0
                    ? spare[left++]
                    : order[right++];
        }
    }
}
