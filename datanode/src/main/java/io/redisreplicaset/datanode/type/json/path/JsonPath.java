package io.redisreplicaset.datanode.type.json.path;

import static java.util.Objects.requireNonNull;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A parsed path. It is immutable.
///
/// Matches come in Redis's order. A value comes as often as the path selects it (`$[0,0]`), and one match may lie
/// within another (`$..*`); see [Match#outermost]. A method with a [PathBudget] throws an [ErrorReply] at a limit, so a
/// write must evaluate its path before it changes anything.
public final class JsonPath {
    /// `.`, the default path of most commands.
    public static final JsonPath LEGACY_ROOT = compile(new byte[] {'.'});

    private static final PathCache CACHE = new PathCache();

    private final byte[] text;
    private final List<Segment> segments;
    private final boolean isStatic;

    /// The only location that the path can select, if that does not depend on the document.
    private final @Nullable JsonLocation fixedLocation;

    private JsonPath(byte[] text, List<Segment> segments) {
        this.text = text;
        this.segments = segments;
        boolean isSingular = true;
        JsonLocation location = JsonLocation.ROOT;
        for (Segment segment : segments) {
            if (segment instanceof Segment.Name(byte[] name)) {
                location = location == null ? null : location.member(name);
            } else if (segment instanceof Segment.Index(long index)) {
                boolean isFixed = index >= 0 && index <= Integer.MAX_VALUE;
                location = location == null || !isFixed ? null : location.element((int) index);
            } else {
                location = null;
                isSingular = false;
            }
        }
        this.isStatic = isSingular;
        this.fixedLocation = location;
    }

    /// @throws ErrorReply the path is invalid or beyond a limit
    public static JsonPath parse(byte[] text) {
        return CACHE.get(text, 0, text.length);
    }

    /// Parses an argument of a request.
    ///
    /// @throws ErrorReply the path is invalid or beyond a limit
    public static JsonPath parse(Request request, int index) {
        return request.offHeap(index) != null
                ? compile(request.bytes(index))
                : CACHE.get(request.buffer(), request.offset(index), request.length(index));
    }

    static JsonPath compile(byte[] text) {
        if (!isAscii(text) && LosslessUtf8.hasRawBytes(LosslessUtf8.decode(text))) {
            throw new ErrorReply("Couldn't parse as UTF-8 string");
        }
        return new JsonPath(text, isRoot(text) ? List.of() : PathParser.parse(withRoot(text)));
    }

    private static boolean isAscii(byte[] text) {
        for (byte b : text) {
            if (b < 0) {
                return false;
            }
        }
        return true;
    }

    /// Returns the JSONPath that means the same as `text`. Syntax errors give positions in it.
    private static byte[] withRoot(byte[] text) {
        if (!isLegacy(text)) {
            return text;
        }
        int added = text.length > 0 && text[0] == '.' ? 1 : 2;
        byte[] path = new byte[added + text.length];
        path[0] = '$';
        path[1] = '.';
        System.arraycopy(text, 0, path, added, text.length);
        return path;
    }

    /// Like [#isLegacy()], for a path that may be invalid. Redis parses a path only once it has found the key.
    public static boolean isLegacy(byte[] text) {
        return text.length == 0 || text[0] != '$' || (text.length > 1 && text[1] != '.' && text[1] != '[');
    }

    /// Like [#isRoot()], for a path that may be invalid.
    public static boolean isRoot(byte[] text) {
        return text.length == 1 && (text[0] == '$' || text[0] == '.');
    }

    /// Whether a command replies with one result for this path, instead of an array with one for each match.
    public boolean isLegacy() {
        return isLegacy(text);
    }

    public boolean isRoot() {
        return segments.isEmpty();
    }

    /// Whether each segment is one name or one index, so that there is at most one match. No budget applies then.
    public boolean isStatic() {
        return isStatic;
    }

    /// The path as the client wrote it. The array must not be changed.
    public byte[] text() {
        return text;
    }

    public List<Segment> segments() {
        return segments;
    }

    /// Returns the first match, and does not search further.
    public @Nullable JsonNode first(JsonNode root, PathBudget budget) {
        if (isStatic) {
            return follow(root, segments.size());
        }
        @Nullable JsonNode[] first = new JsonNode[1];
        forEach(root, budget, node -> {
            first[0] = node;
            return false;
        });
        return first[0];
    }

    /// Passes the matches to `visitor` for as long as it returns true. No match is held.
    public void forEach(JsonNode root, PathBudget budget, Predicate<JsonNode> visitor) {
        if (!isStatic) {
            search(root, null, budget, (node, _) -> visitor.test(node));
            return;
        }
        JsonNode node = follow(root, segments.size());
        if (node != null) {
            var _ = visitor.test(node);
        }
    }

    /// Like [#forEach], for the values to which the segment at `index` is applied. The segment before it must not be a
    /// descent.
    public void forEachInputOf(int index, JsonNode root, PathBudget budget, Predicate<JsonNode> visitor) {
        new JsonPath(text, segments.subList(0, index)).forEach(root, budget, visitor);
    }

    /// Returns all matches with their locations, and reserves the heap for them. The list must not be changed.
    public List<Match> locate(JsonNode root, PathBudget budget) {
        if (isStatic) {
            JsonNode node = follow(root, segments.size());
            return node == null ? List.of() : List.of(new Match(locationIn(root, segments.size()), node));
        }
        var collector = new MatchCollector(root, budget);
        search(root, JsonLocation.ROOT, budget, collector);
        return collector;
    }

    /// The member name that the path ends with; null if it ends otherwise. The array must not be changed.
    public byte @Nullable [] lastName() {
        return !isRoot() && segments.getLast() instanceof Segment.Name(byte[] name) ? name : null;
    }

    /// Returns the match of a static path without its last segment: the value that would get a new member. It need not
    /// be an object.
    public @Nullable Match locateParent(JsonNode root) {
        if (!isStatic || isRoot()) {
            throw new IllegalStateException("only a static path below the root has one parent");
        }
        JsonNode parent = follow(root, segments.size() - 1);
        return parent == null ? null : new Match(locationIn(root, segments.size() - 1), parent);
    }

    private void search(JsonNode root, @Nullable JsonLocation at, PathBudget budget, Evaluator.Visitor visitor) {
        budget.allowSearchOf(root);
        new Evaluator(segments, root, new Filters(budget), visitor).select(0, root, at);
    }

    /// Follows the first `count` segments of a static path.
    private @Nullable JsonNode follow(JsonNode root, int count) {
        JsonNode node = root;
        for (int i = 0; i < count && node != null; i++) {
            node = child(node, segments.get(i));
        }
        return node;
    }

    private static @Nullable JsonNode child(JsonNode node, Segment segment) {
        if (segment instanceof Segment.Name(byte[] name)) {
            return node.member(name);
        }
        return node.kind().isContainer() ? node.element(((Segment.Index) segment).in(node.size())) : null;
    }

    /// The location of the value that [#follow] has found.
    private JsonLocation locationIn(JsonNode root, int count) {
        if (fixedLocation != null) {
            return count == segments.size() ? fixedLocation : fixedLocation.parent();
        }
        JsonLocation location = JsonLocation.ROOT;
        JsonNode node = root;
        for (Segment segment : segments.subList(0, count)) {
            location = segment instanceof Segment.Name(byte[] name)
                    ? location.member(name)
                    : location.element(((Segment.Index) segment).in(node.size()));
            node = requireNonNull(child(node, segment));
        }
        return location;
    }

    @Override
    public String toString() {
        return LosslessUtf8.decode(text);
    }
}
