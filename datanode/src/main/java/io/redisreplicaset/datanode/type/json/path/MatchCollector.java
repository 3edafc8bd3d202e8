package io.redisreplicaset.datanode.type.json.path;

import static java.util.Objects.requireNonNull;

import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/// Collects matches on the heap, within a budget. It keeps numbers instead of objects, about 30 bytes for a match, and
/// creates a [Match] each time that one is read.
final class MatchCollector extends AbstractList<Match> implements Evaluator.Visitor, RandomAccess {
    /// The numbers of a match, and its indexes in the views that sort and filter the matches.
    private static final int MATCH_BYTES = 6 * Integer.BYTES;

    private static final int STEP_BYTES = 2 * Integer.BYTES;

    /// The heap of a name, besides its bytes.
    private static final int NAME_BYTES = 24;

    private static final int ROOT = -1;

    private final PathBudget budget;
    private final JsonNode root;

    /// For each step: the step before it, and its array index or the complement of its index in [#names].
    private final IntPages parents = new IntPages();

    private final IntPages keys = new IntPages();
    private final List<byte[]> names = new ArrayList<>();

    /// For each match: its last step, and the halves of its [JsonNode#position].
    private final IntPages lastSteps = new IntPages();

    private final IntPages highPositions = new IntPages();
    private final IntPages lowPositions = new IntPages();

    /// The steps of the latest match, which the next one can share, and their indexes.
    private JsonLocation[] latest = {};

    private int[] latestIndexes = {};

    MatchCollector(JsonNode root, PathBudget budget) {
        this.root = root;
        this.budget = budget;
    }

    @Override
    public boolean visit(JsonNode node, @Nullable JsonLocation location) {
        JsonLocation[] steps = requireNonNull(location).steps();
        if (steps.length > latestIndexes.length) {
            latestIndexes = Arrays.copyOf(latestIndexes, steps.length);
        }
        long bytes = MATCH_BYTES;
        for (int i = JsonLocation.sharedSteps(steps, latest); i < steps.length; i++) {
            bytes += addStep(steps[i], i);
        }
        budget.hold(bytes);
        latest = steps;
        lastSteps.add(steps.length == 0 ? ROOT : latestIndexes[steps.length - 1]);
        highPositions.add((int) (node.position() >>> Integer.SIZE));
        lowPositions.add((int) node.position());
        return true;
    }

    /// Returns the heap that the step takes.
    private long addStep(JsonLocation step, int level) {
        long bytes = STEP_BYTES;
        byte[] name = step.name();
        if (name == null) {
            keys.add(step.index());
        } else if (level < latest.length && Arrays.equals(name, latest[level].name())) {
            keys.add(keys.get(latestIndexes[level]));
        } else {
            keys.add(~names.size());
            names.add(name);
            bytes += NAME_BYTES + (long) name.length;
        }
        latestIndexes[level] = parents.size();
        parents.add(level == 0 ? ROOT : latestIndexes[level - 1]);
        return bytes;
    }

    @Override
    public int size() {
        return lastSteps.size();
    }

    @Override
    public Match get(int index) {
        long position =
                ((long) highPositions.get(index) << Integer.SIZE) | Integer.toUnsignedLong(lowPositions.get(index));
        return new Match(location(lastSteps.get(index)), root.nodeAt(position));
    }

    private JsonLocation location(int step) {
        if (step == ROOT) {
            return JsonLocation.ROOT;
        }
        JsonLocation parent = location(parents.get(step));
        int key = keys.get(step);
        return key < 0 ? parent.member(names.get(~key)) : parent.element(key);
    }
}
