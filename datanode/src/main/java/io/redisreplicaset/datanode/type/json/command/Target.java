package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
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
            List<Match> matches, Predicate<JsonKind> applies, Order order, Function<Target, @Nullable JsonNode> edit) {
        List<Integer> positions = new ArrayList<>();
        for (int i = 0; i < matches.size(); i++) {
            if (applies.test(matches.get(i).node().kind())) {
                positions.add(i);
            }
        }
        if (order == Order.INSIDE_OUT) {
            positions.sort(Comparator.comparing(i -> matches.get(i).location(), Match.EDIT_ORDER));
        }
        Map<JsonLocation, Target> known = new HashMap<>();
        @Nullable JsonNode[] results = new JsonNode[matches.size()];
        JsonNode last = null;
        for (int position : positions) {
            Match match = matches.get(position);
            last = edit.apply(
                    positions.size() == 1
                            ? new Target(match)
                            : known.computeIfAbsent(match.location(), _ -> new Target(match)));
            results[position] = last;
        }
        return new Results(Arrays.asList(results), last, positions.isEmpty());
    }

    /// Changes the size, and returns the new one as a result.
    JsonNode resize(int change) {
        size += change;
        return JsonNode.of((long) size);
    }
}
