package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.ArrayList;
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
        List<Match> sorted = new ArrayList<>(matches);
        sorted.sort(Comparator.comparing(Match::location, EDIT_ORDER));
        List<Match> kept = new ArrayList<>();
        for (Match match : sorted.reversed()) {
            if (kept.isEmpty() || !match.isWithin(kept.getLast().location())) {
                kept.add(match);
            }
        }
        return kept.reversed();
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

    /// The step nearest to the root that differs decides. The locations of one evaluation share their ancestors, so
    /// the loop mostly ends early.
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
