package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// A value that a path has selected, and where it is. The node is valid until its document changes.
public record Match(JsonLocation location, JsonNode node) {
    /// An order in which an edit never moves the location of a later one: a value comes after the values within it, and
    /// an array's elements come from last to first. An object's members come by name.
    public static final Comparator<JsonLocation> EDIT_ORDER = Match::compare;

    /// Returns the matches that are not within another match, in [#EDIT_ORDER]. Repeats stay, as in Redis.
    public static List<Match> outermost(List<Match> matches) {
        if (matches.size() < 2) {
            return matches;
        }
        int[] order = MatchViews.editOrder(matches);
        int first = order.length;
        JsonLocation outer = null;
        for (int i = order.length - 1; i >= 0; i--) {
            Match match = matches.get(order[i]);
            if (outer == null || !match.isWithin(outer)) {
                outer = match.location();
                order[--first] = order[i];
            }
        }
        int offset = first;
        return MatchViews.view(order.length - offset, i -> matches.get(order[offset + i]));
    }

    private boolean isWithin(JsonLocation outer) {
        return location.depth() > outer.depth() && compare(ancestor(location, outer.depth()), outer) == 0;
    }

    /// Whether no match is at or within another.
    public static boolean areDisjoint(List<Match> matches) {
        List<Match> outermost = outermost(matches);
        for (int i = 1; i < outermost.size(); i++) {
            if (compare(outermost.get(i - 1).location(), outermost.get(i).location()) == 0) {
                return false;
            }
        }
        return outermost.size() == matches.size();
    }

    private static JsonLocation ancestor(JsonLocation location, int depth) {
        JsonLocation ancestor = location;
        while (ancestor.depth() > depth) {
            ancestor = ancestor.parent();
        }
        return ancestor;
    }

    /// The step nearest to the root that differs decides.
    @SuppressWarnings("ReferenceEquality")
    private static int compare(JsonLocation first, JsonLocation second) {
        int order = Integer.compare(second.depth(), first.depth());
        JsonLocation a = ancestor(first, second.depth());
        JsonLocation b = ancestor(second, first.depth());
        for (; a != b && !a.isRoot(); a = a.parent(), b = b.parent()) {
            int ofStep = a.name() == null && b.name() == null
                    ? Integer.compare(b.index(), a.index())
                    : Arrays.compareUnsigned(a.name(), b.name());
            order = ofStep != 0 ? ofStep : order;
        }
        return order;
    }
}
