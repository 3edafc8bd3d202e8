package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Parses a JSONPath by recursive descent, in linear time.
///
/// ```
/// path      = "$" segments
/// segments  = [ name | "*" ] { "." ( name | "*" ) | [ "." ] bracket | ".." ( name | "*" | bracket ) }
/// bracket   = "[" ( slice | index { "," index } | quoted { "," quoted } | "*" | "?" any-of ) "]"
/// slice     = [ index ] ":" [ index ] [ ":" [ step ] ]
/// any-of    = all-of { "||" all-of }
/// all-of    = condition { "&&" condition }
/// condition = operand [ operator operand ] | "(" any-of ")"
/// operand   = ( "@" | "$" ) segments | number | quoted | "true" | "false" | "null"
/// ```
///
/// A method returns null or false if the text does not fit its rule.
final class PathParser {
    private static final int MAX_LONG_CHARS = Long.toString(Long.MIN_VALUE).length();

    private final PathScanner in;
    private final int textBytes;
    private int filters;
    private int parentheses;

    private PathParser(byte[] text) {
        in = new PathScanner(text);
        textBytes = text.length;
    }

    /// @param text starts with `$`
    /// @throws ErrorReply the path is invalid or beyond a limit
    static List<Segment> parse(byte[] text) {
        var parser = new PathParser(text);
        parser.in.accept("$");
        List<Segment> segments = parser.segments();
        if (!parser.in.isAtEnd()) {
            parser.in.expect(Expected.END);
            throw parser.in.syntaxError();
        }
        return segments;
    }

    private List<Segment> segments() {
        List<Segment> segments = new ArrayList<>();
        if (!addSegment(segments) && !add(nameOrWildcard(), segments)) {
            in.expectOnly(Expected.SEGMENTS);
            return List.of();
        }
        while (addSegment(segments)) {
            if (segments.size() > PathLimits.MAX_SEGMENTS) {
                throw PathLimits.exceeded("has more than " + PathLimits.MAX_SEGMENTS + " segments");
            }
        }
        return List.copyOf(segments);
    }

    private boolean addSegment(List<Segment> segments) {
        int start = in.position();
        boolean isDescent = in.accept("..");
        if (!isDescent) {
            in.expect(Expected.DESCENT);
        }
        Segment segment = isDescent || in.accept(".") ? nameOrWildcard() : null;
        if (segment == null && in.accept("[")) {
            Segment inner = bracket();
            segment = inner != null && in.accept("]") ? inner : null;
        }
        if (segment == null) {
            in.moveTo(start);
        } else if (isDescent) {
            segments.add(dynamic(new Segment.Descent()));
        }
        return add(segment, segments);
    }

    private static boolean add(@Nullable Segment segment, List<Segment> segments) {
        return segment != null && segments.add(segment);
    }

    private @Nullable Segment nameOrWildcard() {
        byte[] name = in.name();
        return name != null ? new Segment.Name(name) : wildcard();
    }

    private @Nullable Segment wildcard() {
        if (in.accept("*")) {
            return dynamic(new Segment.Wildcard());
        }
        in.expect(Expected.WILDCARD);
        return null;
    }

    private @Nullable Segment bracket() {
        Segment segment = slice();
        if (segment == null) {
            segment = union(this::index);
        }
        if (segment == null) {
            segment = union(this::quotedName);
        }
        if (segment == null) {
            in.expect(Expected.QUOTED_NAMES);
            segment = wildcard();
        }
        return segment == null && in.accept("?") ? filter() : segment;
    }

    private @Nullable Segment slice() {
        int position = in.position();
        OptionalLong start = in.index();
        if (!in.accept(":")) {
            in.moveTo(position);
            in.expectOnly(Expected.SLICE);
            return null;
        }
        long end = in.index().orElse(Long.MAX_VALUE);
        long step = in.accept(":") ? in.step().orElse(1) : 1;
        return dynamic(new Segment.Slice(start.orElse(0), end, step));
    }

    private @Nullable Segment index() {
        OptionalLong index = in.index();
        return index.isPresent() ? new Segment.Index(index.getAsLong()) : null;
    }

    private @Nullable Segment quotedName() {
        byte[] name = in.quoted();
        return name != null ? new Segment.Name(name) : null;
    }

    private @Nullable Segment union(Supplier<@Nullable Segment> member) {
        List<Segment> members = separated(",", member);
        return members.size() > 1 ? new Segment.Union(members) : single(members);
    }

    private @Nullable Segment filter() {
        requireShortText();
        if (++filters > PathLimits.MAX_NESTED_FILTERS) {
            throw PathLimits.exceeded("has more than " + PathLimits.MAX_NESTED_FILTERS + " nested filters");
        }
        Condition condition = anyOf();
        filters--;
        return condition != null ? new Segment.Filter(condition) : null;
    }

    private @Nullable Condition anyOf() {
        List<Condition> conditions = separated("||", this::allOf);
        return conditions.size() > 1 ? new Condition.AnyOf(conditions) : single(conditions);
    }

    private @Nullable Condition allOf() {
        List<Condition> conditions = separated("&&", this::condition);
        if (!conditions.isEmpty()) {
            in.expect(Expected.CONJUNCTION);
        }
        return conditions.size() > 1 ? new Condition.AllOf(conditions) : single(conditions);
    }

    private @Nullable Condition condition() {
        Operand left = operand();
        if (left == null) {
            in.expectOnly(Expected.CONDITION);
            return in.accept("(") ? parenthesized() : null;
        }
        for (Operator operator : Operator.values()) {
            if (in.accept(operator.symbol())) {
                Operand right = operand();
                return right != null ? new Condition.Comparison(left, operator, right) : null;
            }
        }
        in.expect(Expected.OPERATOR);
        return new Condition.Exists(left);
    }

    private @Nullable Condition parenthesized() {
        if (++parentheses > PathLimits.MAX_NESTED_PARENTHESES) {
            throw PathLimits.exceeded("has more than " + PathLimits.MAX_NESTED_PARENTHESES + " nested parentheses");
        }
        Condition condition = anyOf();
        parentheses--;
        return condition != null && in.accept(")") ? condition : null;
    }

    private @Nullable Operand operand() {
        boolean isRelative = in.accept("@");
        if (isRelative || in.accept("$")) {
            return new Operand.Query(isRelative, segments());
        }
        in.expect(Expected.QUERY);
        String decimal = in.decimal();
        if (decimal != null) {
            return new Operand.Literal(number(decimal), true);
        }
        in.expect(Expected.NUMBER);
        byte[] string = in.quoted();
        if (string != null) {
            return new Operand.Literal(JsonNode.ofString(string), isPlain(string));
        }
        in.expect(Expected.KEYWORD);
        boolean isTrue = in.accept("true");
        if (isTrue || in.accept("false")) {
            return new Operand.Literal(JsonNode.of(isTrue), true);
        }
        return in.accept("null") ? new Operand.Literal(JsonNode.NULL, true) : null;
    }

    private static JsonNode number(String decimal) {
        if (decimal.length() <= MAX_LONG_CHARS
                && decimal.indexOf('.') < 0
                && new BigInteger(decimal).bitLength() < Long.SIZE) {
            return JsonNode.of(Long.parseLong(decimal));
        }
        return JsonNode.of(Math.clamp(Double.parseDouble(decimal), -Double.MAX_VALUE, Double.MAX_VALUE));
    }

    private static boolean isPlain(byte[] string) {
        for (byte b : string) {
            if (b == '\\' || b == '"' || b == '\'') {
                return false;
            }
        }
        return true;
    }

    /// Parses as many items as there are, and leaves a separator that no item follows.
    private <T> List<T> separated(String separator, Supplier<@Nullable T> item) {
        List<T> items = new ArrayList<>();
        int end = in.position();
        do {
            T next = item.get();
            if (next == null) {
                in.moveTo(end);
                break;
            }
            end = in.position();
            if (!items.isEmpty()) {
                requireShortText();
            }
            items.add(next);
        } while (in.accept(separator));
        return List.copyOf(items);
    }

    private static <T> @Nullable T single(List<T> items) {
        return items.isEmpty() ? null : items.getFirst();
    }

    private Segment dynamic(Segment segment) {
        requireShortText();
        return segment;
    }

    private void requireShortText() {
        if (textBytes > PathLimits.MAX_BYTES) {
            throw PathLimits.exceeded("is longer than " + PathLimits.MAX_BYTES + " bytes");
        }
    }
}
