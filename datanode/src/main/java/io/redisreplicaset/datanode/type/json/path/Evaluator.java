package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.type.json.store.JsonChildren;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Applies segments to a document, depth first, and passes each match to a visitor. It holds no matches.
///
/// Each `select` method applies the segments from `next` on, and returns false once the visitor has asked to stop. A
/// null location means that the visitor needs none.
final class Evaluator {
    @FunctionalInterface
    interface Visitor {
        /// Returns whether to go on.
        boolean visit(JsonNode node, @Nullable JsonLocation location);
    }

    /// A lookup scans a packed container, or one chunk of a large one. It skips this many children in one step.
    private static final int SKIPS_PER_STEP = 16;

    private static final int MAX_LOOKUP_STEPS = 32;

    private final List<Segment> segments;
    private final JsonNode root;
    private final Filters filters;
    private final PathBudget budget;
    private final Visitor visitor;

    /// @param root the value of `$` in the filters of `segments`
    Evaluator(List<Segment> segments, JsonNode root, Filters filters, Visitor visitor) {
        this.segments = segments;
        this.root = root;
        this.filters = filters;
        this.budget = filters.budget();
        this.visitor = visitor;
    }

    boolean select(int next, JsonNode node, @Nullable JsonLocation at) {
        budget.spend(1);
        if (next == segments.size()) {
            return visitor.visit(node, at);
        }
        if (!node.kind().isContainer()) {
            return true;
        }
        budget.enter();
        boolean goesOn = select(segments.get(next), next + 1, node, at);
        budget.leave();
        return goesOn;
    }

    private boolean select(Segment segment, int next, JsonNode container, @Nullable JsonLocation at) {
        return switch (segment) {
            case Segment.Name name -> selectMember(name.utf8(), next, container, at);
            case Segment.Index index -> selectElement(index.in(container.size()), next, container, at);
            case Segment.Union union -> selectEach(union.members(), next, container, at);
            case Segment.Slice slice -> selectSlice(slice, next, container, at);
            case Segment.Wildcard _ -> selectChildren(null, next, container, at);
            case Segment.Filter filter -> selectChildren(filter.condition(), next, container, at);
            case Segment.Descent _ -> selectDescendants(next, container, at);
        };
    }

    private boolean selectMember(byte[] name, int next, JsonNode container, @Nullable JsonLocation at) {
        spendOnLookup(container, JsonKind.OBJECT);
        budget.spend(name.length / Filters.BYTES_PER_STEP);
        JsonNode member = container.member(name);
        return member == null || select(next, member, at == null ? null : at.member(name));
    }

    private boolean selectElement(int index, int next, JsonNode container, @Nullable JsonLocation at) {
        spendOnLookup(container, JsonKind.ARRAY);
        JsonNode element = container.element(index);
        return element == null || select(next, element, at == null ? null : at.element(index));
    }

    private void spendOnLookup(JsonNode container, JsonKind kind) {
        budget.spend(container.kind() == kind ? Math.min(1 + container.size() / SKIPS_PER_STEP, MAX_LOOKUP_STEPS) : 1);
    }

    private boolean selectEach(List<Segment> members, int next, JsonNode container, @Nullable JsonLocation at) {
        for (Segment member : members) {
            if (!select(member, next, container, at)) {
                return false;
            }
        }
        return true;
    }

    private boolean selectSlice(Segment.Slice slice, int next, JsonNode container, @Nullable JsonLocation at) {
        int start = slice.startIn(container.size());
        int end = slice.endIn(container.size());
        if (container.kind() != JsonKind.ARRAY || start >= end) {
            return true;
        }
        spendOnLookup(container, JsonKind.ARRAY);
        JsonChildren children = container.children(start);
        for (int i = start; i < end && children.next(); i++) {
            if ((i - start) % slice.step() != 0) {
                budget.spend(1);
            } else if (!select(next, children.value(), at == null ? null : at.element(i))) {
                return false;
            }
        }
        return true;
    }

    private boolean selectChildren(
            @Nullable Condition condition, int next, JsonNode container, @Nullable JsonLocation at) {
        for (JsonChildren children = container.children(); children.next(); ) {
            JsonNode child = children.value();
            if ((condition == null || filters.holds(condition, child, root))
                    && !select(next, child, locationOf(children, container, at))) {
                return false;
            }
        }
        return true;
    }

    private boolean selectDescendants(int next, JsonNode container, @Nullable JsonLocation at) {
        boolean goesOn = select(next, container, at);
        budget.enter();
        for (JsonChildren children = container.children(); goesOn && children.next(); ) {
            budget.spend(1);
            JsonNode child = children.value();
            goesOn = !child.kind().isContainer() || selectDescendants(next, child, locationOf(children, container, at));
        }
        budget.leave();
        return goesOn;
    }

    private @Nullable JsonLocation locationOf(JsonChildren children, JsonNode container, @Nullable JsonLocation at) {
        if (at == null) {
            return null;
        }
        if (container.kind() == JsonKind.ARRAY) {
            return at.element(children.index());
        }
        byte[] name = children.name();
        budget.spend(name.length / Filters.BYTES_PER_STEP);
        return at.member(name);
    }
}
