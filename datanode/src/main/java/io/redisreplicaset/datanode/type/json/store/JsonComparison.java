package io.redisreplicaset.datanode.type.json.store;

import java.math.BigDecimal;

/// Equality of values, whatever their layout.
final class JsonComparison {
    /// Integers below this magnitude convert to doubles exactly.
    private static final double MAX_EXACT = 0x1p53;

    /// @param byValue whether an integer can equal a double
    static boolean areEqual(JsonNode left, JsonNode right, boolean byValue) {
        JsonKind kind = left.kind();
        if (kind != right.kind() && !(byValue && kind.isNumber() && right.kind().isNumber())) {
            return false;
        }
        return switch (kind) {
            case NULL -> true;
            case BOOLEAN -> left.booleanValue() == right.booleanValue();
            case INTEGER, DOUBLE -> areEqualNumbers(left, right);
            case STRING -> left.size() == right.size() && left.compareString(right) == 0;
            case ARRAY -> left.size() == right.size() && haveEqualElements(left, right, byValue);
            case OBJECT -> left.size() == right.size() && haveEqualMembers(left, right, byValue);
        };
    }

    private static boolean haveEqualElements(JsonNode left, JsonNode right, boolean byValue) {
        JsonChildren others = right.children();
        for (JsonChildren elements = left.children(); elements.next() && others.next(); ) {
            if (!areEqual(elements.value(), others.value(), byValue)) {
                return false;
            }
        }
        return true;
    }

    private static boolean haveEqualMembers(JsonNode left, JsonNode right, boolean byValue) {
        for (JsonChildren members = left.children(); members.next(); ) {
            JsonNode other = right.member(members.name());
            if (other == null || !areEqual(members.value(), other, byValue)) {
                return false;
            }
        }
        return true;
    }

    private static boolean areEqualNumbers(JsonNode left, JsonNode right) {
        double a = left.doubleValue();
        return a == right.doubleValue()
                && (Math.abs(a) < MAX_EXACT || exact(left).compareTo(exact(right)) == 0);
    }

    private static BigDecimal exact(JsonNode number) {
        if (number.kind() == JsonKind.DOUBLE) {
            return new BigDecimal(number.doubleValue());
        }
        return number.isUnsigned()
                ? new BigDecimal(Long.toUnsignedString(number.longValue()))
                : BigDecimal.valueOf(number.longValue());
    }

    private JsonComparison() {}
}
