package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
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
        // Reversed, the matches in arrays are mostly sorted already, and then take linear time.
        int[] order = new int[matches.size()];
        Arrays.setAll(order, i -> order.length - 1 - i);
        sort(locations(matches), order, new int[order.length / 2], 0, order.length);
        return order;
    }

    private static void sort(List<JsonLocation> locations, int[] order, int[] spare, int from, int to) {
        if (to - from < 2) {
            return;
        }
        int middle = from + (to - from) / 2;
        sort(locations, order, spare, from, middle);
        sort(locations, order, spare, middle, to);
        if (precedes(locations, order[middle - 1], order[middle])) {
            return;
        }
        System.arraycopy(order, from, spare, 0, middle - from);
        for (int left = 0, right = middle, next = from; next < right; next++) {
            order[next] =
                    right == to || precedes(locations, spare[left], order[right]) ? spare[left++] : order[right++];
        }
    }

    private static boolean precedes(List<JsonLocation> locations, int first, int second) {
        int order = Match.EDIT_ORDER.compare(locations.get(first), locations.get(second));
        return order == 0 ? first < second : order < 0;
    }
}
