package io.redisreplicaset.datanode.type.json.path;

import static java.util.Objects.requireNonNull;

import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects matches on the heap, within a budget.
final class MatchCollector implements Evaluator.Visitor {
    /// A match, its node, and its slots in the lists that collect and sort it.
    private static final int MATCH_BYTES = 72;

    /// One step of a location, besides the bytes of its name.
    private static final int STEP_BYTES = 48;

    private final PathBudget budget;
    private final List<Match> matches = new ArrayList<>();

    MatchCollector(PathBudget budget) {
        this.budget = budget;
    }

    List<Match> matches() {
        return matches;
    }

    @Override
    public boolean visit(JsonNode node, @Nullable JsonLocation location) {
        var match = new Match(requireNonNull(location), node);
        budget.hold(MATCH_BYTES + unsharedBytes(match.location()));
        return matches.add(match);
    }

    /// The heap of the steps that `location` does not share with the match before it.
    @SuppressWarnings("ReferenceEquality")
    private long unsharedBytes(JsonLocation location) {
        JsonLocation earlier =
                matches.isEmpty() ? JsonLocation.ROOT : matches.getLast().location();
        long bytes = 0;
        for (JsonLocation step = location; !step.isRoot(); step = step.parent()) {
            while (earlier.depth() > step.depth()) {
                earlier = earlier.parent();
            }
            if (earlier == step) {
                break;
            }
            byte[] name = step.name();
            bytes += STEP_BYTES + (name == null ? 0L : name.length);
        }
        return bytes;
    }
}
