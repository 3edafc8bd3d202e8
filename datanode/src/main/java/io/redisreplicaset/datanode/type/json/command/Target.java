package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.path.MatchViews;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.store.NodeArray;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A value that a write has matched, as the edits that are planned so far leave it. A path such as `$[0,0]` matches a
/// value twice, and the command then applies to the same target twice.
final class Target {
    enum Order {
        AS_MATCHED,
        /// [Match#EDIT_ORDER], for edits that move array elements.
        INSIDE_OUT
    }

    final JsonLocation location;

    /// The value. A string or array stays as it was, and only its [#size] follows the plan.
    JsonNode value;

    int size;

    private Target(Match match) {
        location = match.location();
        value = match.node();
        size = value.size();
    }

    /// Plans an edit for each match that the command applies to.
    ///
    /// @param edit queues the edit, and returns its result if it has one
    static Results plan(
            JsonWrite write,
            List<Match> matches,
            Predicate<JsonKind> applies,
            Order order,
            Function<Target, @Nullable JsonNode> edit) {
        // The positions in `repeated` are garbage before the results take their place.
        write.takeHeap((long) matches.size() * NodeArray.SLOT_BYTES);
        int[] sorted = order == Order.INSIDE_OUT && matches.size() > 1 ? MatchViews.editOrder(matches) : null;
        Map<Long, Target> repeated = repeated(write, matches);
        NodeArray results = new NodeArray(matches.size());
        JsonNode last = null;
        boolean isEmpty = true;
        for (int i = 0; i < matches.size(); i++) {
            int index = sorted == null ? i : sorted[i];
            Match match = matches.get(index);
            if (applies.test(match.node().kind())) {
                Target known = repeated.get(match.node().position());
                last = edit.apply(known == null ? new Target(match) : known);
                results.put(index, last);
                isEmpty = false;
            }
        }
        return new Results(results, last, isEmpty);
    }

    /// Returns the targets that are matched more than once, by [JsonNode#position].
    private static Map<Long, Target> repeated(JsonWrite write, List<Match> matches) {
        if (matches.size() < 2) {
            return Map.of();
        }
        long[] positions = new long[matches.size()];
        Arrays.setAll(positions, i -> matches.get(i).node().position());
        Arrays.sort(positions);
        if (IntStream.range(1, positions.length).noneMatch(i -> positions[i - 1] == positions[i])) {
            return Map.of();
        }
        Map<Long, Target> repeated = new HashMap<>();
        for (Match match : matches) {
            long position = match.node().position();
            int i = Arrays.binarySearch(positions, position);
            if ((i > 0 && positions[i - 1] == position) || (i + 1 < positions.length && positions[i + 1] == position)) {
                write.consider(match.location());
                repeated.putIfAbsent(position, new Target(match));
            }
        }
        return Collections.unmodifiableMap(repeated);
    }

    /// Changes the size, and returns the new one as a result.
    JsonNode resize(int change) {
        size += change;
        return JsonNode.of((long) size);
    }
}
