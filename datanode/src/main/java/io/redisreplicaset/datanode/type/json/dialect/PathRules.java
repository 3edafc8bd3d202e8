package io.redisreplicaset.datanode.type.json.dialect;

import static io.redisreplicaset.datanode.type.json.dialect.Disagreement.refuseIf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redisreplicaset.datanode.type.json.dialect.Dialect.Paths;
import io.redisreplicaset.datanode.type.json.path.Condition;
import io.redisreplicaset.datanode.type.json.path.JsonPath;
import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.path.Operand;
import io.redisreplicaset.datanode.type.json.path.Operator;
import io.redisreplicaset.datanode.type.json.path.PathBudget;
import io.redisreplicaset.datanode.type.json.path.Segment;
import io.redisreplicaset.datanode.type.json.store.JsonChildren;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The paths that select the same values on the source as here.
final class PathRules {
    /// Redis 8.10 reads `~` as an operator.
    private static final String NAME = "[\\w`+#%$^/:-]++";

    /// The servers differ in escapes, control characters and leading spaces.
    private static final String QUOTED = "(?:'(?! )[^'\\\\\\x00-\\x1F]*+'|\"(?! )[^\"\\\\\\x00-\\x1F]*+\")";

    private static final String STATIC = "\\." + NAME + "|\\.?\\[(?:" + QUOTED + "|0|-?[1-9]\\d{0,8})]";

    private static final String COMPARISON =
            "@(?:\\.[A-Za-z_]\\w*+)? ?(?:[=!<>]=|[<>]) ?(?:-?\\d{1,15}(?:\\.\\d{1,15})?|true|false|" + QUOTED + ")";

    private static final String FILTER = "\\[\\?\\(" + COMPARISON + "(?:(?: ?&& ?" + COMPARISON + "){1,8}|(?: ?\\|\\| ?"
            + COMPARISON + "){1,8})?\\)]";

    private static final Pattern START = Pattern.compile("\\$(?=[.\\[])|(?!\\$)" + NAME + "|(?=[.\\[])");
    private static final Pattern STATIC_SEGMENT = Pattern.compile(STATIC);
    private static final Pattern COMMON_SEGMENT =
            Pattern.compile(STATIC + "|\\.\\*|\\[\\*]|" + FILTER + "|(?<=.)\\.\\." + NAME + "\\z");

    private PathRules() {}

    /// Checks what the text of the path decides.
    static void checkSyntax(Dialect dialect, JsonPath path) {
        if (dialect.paths() == Paths.ALL) {
            checkFilters(path.segments());
            return;
        }
        if (path.isRoot()) {
            return;
        }
        // valkey-json ends a legacy path at the first value that does not fit it.
        boolean isCommon = dialect.paths() == Paths.COMMON && !path.isLegacy();
        Matcher matcher = START.matcher(new String(path.text(), ISO_8859_1)).useTransparentBounds(true);
        boolean fits = matcher.lookingAt();
        while (fits && matcher.end() < path.text().length) {
            fits = matcher.region(matcher.end(), path.text().length)
                    .usePattern(isCommon ? COMMON_SEGMENT : STATIC_SEGMENT)
                    .lookingAt();
        }
        refuseIf(!fits, "a path of this form");
        if (dialect.has(Dialect.Trait.PACKS_DOUBLES)) {
            checkFilters(path.segments());
        }
        // valkey-json takes `[*][?(…)]` for one filter of the outer array.
        List<Segment> segments = path.segments();
        for (int i = 1; dialect.has(Dialect.Trait.VALKEY) && i < segments.size(); i++) {
            refuseIf(
                    segments.get(i - 1) instanceof Segment.Wildcard && segments.get(i) instanceof Segment.Filter,
                    "a filter directly after a wildcard");
        }
    }

    private static void checkFilters(List<Segment> segments) {
        for (Segment segment : segments) {
            if (segment instanceof Segment.Filter filter) {
                checkCondition(filter.condition());
            }
        }
    }

    /// In Redis 8.8, the equality of two stored values depends on how their arrays are packed. A stored pattern may
    /// name Unicode properties, whose members depend on the version of Unicode.
    private static void checkCondition(Condition condition) {
        switch (condition) {
            case Condition.AnyOf any -> any.conditions().forEach(PathRules::checkCondition);
            case Condition.AllOf all -> all.conditions().forEach(PathRules::checkCondition);
            case Condition.Exists exists -> checkOperand(exists.operand());
            case Condition.Comparison(Operand left, Operator operator, Operand right) -> {
                boolean isOrder =
                        operator != Operator.EQUAL && operator != Operator.NOT_EQUAL && operator != Operator.MATCHES;
                refuseIf(
                        !isOrder && left instanceof Operand.Query && right instanceof Operand.Query,
                        "a filter that matches one path against another");
                refuseIf(
                        (mayBeElement(left) && mayBeFraction(right)) || (mayBeElement(right) && mayBeFraction(left)),
                        "a filter on numbers that it may store with less precision");
                checkOperand(left);
                checkOperand(right);
            }
        }
    }

    private static boolean mayBeElement(Operand operand) {
        return operand instanceof Operand.Query query
                && (query.segments().isEmpty() || !(query.segments().getLast() instanceof Segment.Name));
    }

    private static boolean mayBeFraction(Operand operand) {
        return !(operand instanceof Operand.Literal literal) || literal.value().kind() == JsonKind.DOUBLE;
    }

    private static void checkOperand(Operand operand) {
        if (operand instanceof Operand.Query query) {
            checkFilters(query.segments());
        }
    }

    /// Checks what the document decides, and returns the matches.
    static List<Match> checkedMatches(Dialect dialect, JsonPath path, JsonNode root, PathBudget budget) {
        List<Segment> segments = path.segments();
        for (int i = 0; dialect.paths() != Paths.ALL && i < segments.size(); i++) {
            Segment segment = segments.get(i);
            if (segment instanceof Segment.Descent) {
                break;
            }
            if (segment instanceof Segment.Filter || (segment instanceof Segment.Index(long index) && index < 0)) {
                path.forEachInputOf(i, root, budget, input -> {
                    checkInput(segment, input);
                    return true;
                });
            }
        }
        List<Match> matches = path.locate(root, budget);
        refuseIf(dialect.paths() != Paths.ALL && !Match.areDisjoint(matches), "a path with one match within another");
        return matches;
    }

    private static void checkInput(Segment segment, JsonNode input) {
        if (segment instanceof Segment.Filter filter) {
            refuseIf(input.kind() != JsonKind.ARRAY, "a filter on a value that is not an array");
            for (JsonChildren elements = input.children(); elements.next(); ) {
                checkTypes(filter.condition(), elements.value());
            }
        } else if (segment instanceof Segment.Index(long index) && input.kind() == JsonKind.ARRAY) {
            refuseIf(input.size() > 0 && index + input.size() < 0, "an index before the start of an array");
        }
    }

    /// The servers differ in how values of different types compare, and in whether a missing value is unequal.
    private static void checkTypes(Condition condition, JsonNode element) {
        if (condition instanceof Condition.AnyOf any) {
            any.conditions().forEach(part -> checkTypes(part, element));
        } else if (condition instanceof Condition.AllOf all) {
            all.conditions().forEach(part -> checkTypes(part, element));
        } else if (condition
                instanceof Condition.Comparison(Operand.Query query, Operator operator, Operand.Literal literal)) {
            JsonNode value =
                    !query.segments().isEmpty() && query.segments().getFirst() instanceof Segment.Name(byte[] name)
                            ? element.member(name)
                            : element;
            boolean agrees = value == null
                    ? element.kind() == JsonKind.OBJECT && operator != Operator.NOT_EQUAL
                    : areAlike(value, literal.value());
            refuseIf(!agrees, "a filter that compares values of different types");
        }
    }

    private static boolean areAlike(JsonNode value, JsonNode literal) {
        return literal.kind().isNumber()
                ? value.kind().isNumber() && Math.abs(value.doubleValue()) < ValueRules.EXACT_DOUBLE_LIMIT
                : value.kind() == literal.kind();
    }
}
