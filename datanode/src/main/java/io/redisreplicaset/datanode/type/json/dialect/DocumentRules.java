package io.redisreplicaset.datanode.type.json.dialect;

import static io.redisreplicaset.datanode.type.json.dialect.Disagreement.refuseIf;

import io.redisreplicaset.datanode.type.json.dialect.Dialect.Paths;
import io.redisreplicaset.datanode.type.json.dialect.Dialect.Trait;
import io.redisreplicaset.datanode.type.json.dialect.Write.Verb;
import io.redisreplicaset.datanode.type.json.path.JsonPath;
import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.path.PathBudget;
import io.redisreplicaset.datanode.type.json.path.Segment;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The writes that change a given document in the same way on the source as here. A write that fails here needs no
/// rule, because any error fails the link.
final class DocumentRules {
    private static final Pattern NUMBER = Pattern.compile("-?\\d++(\\.\\d++)?([eE][-+]?\\d++)?");

    private final Dialect dialect;
    private final PathBudget budget;

    DocumentRules(Dialect dialect, PathBudget budget) {
        this.dialect = dialect;
        this.budget = budget;
    }

    /// Returns the values that the write replaces or changes, or the member that it adds.
    List<Match> check(Write write, JsonNode root) {
        List<Match> matches = PathRules.checkedMatches(dialect, write.path(), root, budget);
        switch (write.verb()) {
            case SET, MSET, MERGE -> {
                List<Match> targets = checkSet(write, root, matches);
                LocationRules.check(dialect, targets);
                return targets;
            }
            case DEL, FORGET -> checkDelete(root, matches);
            case CLEAR -> {
                LocationRules.check(dialect, matches);
                matches.forEach(match -> checkClear(match.node().kind()));
            }
            case STRAPPEND -> matches.forEach(match -> checkString(match.node()));
            case NUMINCRBY, NUMMULTBY, NUMPOWBY -> checkArithmetic(write, matches);
            case TOGGLE, ARRAPPEND, ARRINSERT, ARRPOP, ARRTRIM -> {}
        }
        return matches;
    }

    /// Other servers add members where RedisJSON 8.8 does not.
    private List<Match> checkSet(Write write, JsonNode root, List<Match> matches) {
        JsonPath path = write.path();
        byte[] name = path.lastName();
        if (path.isStatic() && name != null && matches.isEmpty()) {
            Match parent = path.locateParent(root);
            if (parent != null && parent.node().kind() == JsonKind.OBJECT) {
                return List.of(new Match(parent.location().member(name), JsonNode.NULL));
            }
        }
        if (dialect.paths() == Paths.ALL && (path.isStatic() || !matches.isEmpty())) {
            return matches;
        }
        refuseIf(matches.isEmpty() && !isSearchOfValkey(write, root), "a path that matches nothing here");
        int last = path.segments().size() - 1;
        if (!path.isStatic() && name != null && !(path.segments().get(last - 1) instanceof Segment.Descent)) {
            path.forEachInputOf(last, root, budget, parent -> {
                refuseIf(
                        dialect.has(Trait.VALKEY) && parent.kind() == JsonKind.OBJECT && parent.member(name) == null,
                        "a new member below a wildcard or filter");
                return true;
            });
        }
        return matches;
    }

    /// Whether a write without matches is one whose wildcard or filter has found nothing. valkey-json replicates it,
    /// and RedisJSON does not.
    private boolean isSearchOfValkey(Write write, JsonNode root) {
        JsonPath path = write.path();
        if (!dialect.has(Trait.VALKEY) || write.verb() == Verb.MERGE || path.isStatic()) {
            return false;
        }
        List<Segment> segments = path.segments();
        if (segments.stream().anyMatch(Segment.Descent.class::isInstance)) {
            return false;
        }
        if (path.lastName() == null) {
            return true;
        }
        List<JsonNode> parents = new ArrayList<>();
        path.forEachInputOf(segments.size() - 1, root, budget, parent -> !parents.add(parent));
        return parents.isEmpty();
    }

    private void checkDelete(JsonNode root, List<Match> matches) {
        LocationRules.check(dialect, matches);
        long ofRoot =
                matches.stream().filter(match -> match.location().depth() == 1).count();
        refuseIf(
                dialect.has(Trait.KEEPS_EMPTY_ROOT) && ofRoot > 0 && ofRoot == root.size(),
                "a deletion that empties the document");
    }

    private void checkClear(JsonKind kind) {
        refuseIf(
                dialect.has(Trait.VALKEY) && (kind == JsonKind.STRING || kind == JsonKind.BOOLEAN),
                "clearing a string or a boolean");
    }

    private void checkString(JsonNode node) {
        refuseIf(
                dialect.has(Trait.VALKEY)
                        && node.kind() == JsonKind.STRING
                        && ValueRules.contains(node.stringBytes(), '\0'),
                "a string with a NUL");
    }

    private void checkArithmetic(Write write, List<Match> matches) {
        String text = write.request().text(write.from());
        refuseIf(!NUMBER.matcher(text).matches(), "a number of this form");
        double operand = Double.parseDouble(text);
        boolean isLong = write.request().isLong(write.from());
        for (Match match : matches) {
            if (match.node().kind().isNumber()) {
                checkArithmetic(write.verb(), match, operand, isLong);
            }
        }
    }

    private void checkArithmetic(Verb verb, Match match, double operand, boolean isLongOperand) {
        JsonNode node = match.node();
        double value = node.doubleValue();
        boolean isDouble = node.kind() == JsonKind.DOUBLE;
        boolean isExact = !isDouble && !node.isUnsigned() && isLongOperand;
        refuseIf(verb == Verb.NUMPOWBY && !isExact, "a power of floating-point numbers");

        // valkey-json multiplies integers as doubles, and a whole double of its snapshot is an integer here.
        double result = verb == Verb.NUMPOWBY
                ? Math.pow(value, operand)
                : verb == Verb.NUMMULTBY ? value * operand : value + operand;
        double largest = Math.max(Math.abs(result), Math.max(Math.abs(value), Math.abs(operand)));
        refuseIf(dialect.has(Trait.VALKEY) && largest >= ValueRules.EXACT_DOUBLE_LIMIT, "arithmetic beyond 53 bits");

        if (match.location().isRoot() || match.location().name() != null) {
            return;
        }
        refuseIf(
                dialect.has(Trait.PACKS_DOUBLES) && isDouble,
                "arithmetic in an array that it may store with less precision");
        refuseIf(
                dialect.has(Trait.PACKS_DOUBLES) && !isDouble && !isExact && largest >= ValueRules.EXACT_DOUBLE_LIMIT,
                "arithmetic beyond 53 bits");
        refuseIf(
                dialect.has(Trait.WRAPS_PACKED_INTEGERS) && !isDouble && !(isExact && fitsEveryTypeOf(value, result)),
                "arithmetic in an array that it may store with fewer bits");
    }

    /// Whether each integer type that can hold `value` can also hold `result`.
    private static boolean fitsEveryTypeOf(double value, double result) {
        for (int bits = Byte.SIZE; bits <= Long.SIZE; bits *= 2) {
            double count = Math.scalb(1.0, bits);
            for (double min : new double[] {0, -count / 2}) {
                if (value >= min && value < min + count && (result < min || result >= min + count)) {
                    return false;
                }
            }
        }
        return true;
    }
}
