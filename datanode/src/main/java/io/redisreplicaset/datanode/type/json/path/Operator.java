package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonNode;

/// The comparisons of a filter. A symbol comes before any that is its prefix, because the parser tries them in order.
public enum Operator {
    AT_LEAST(">="),
    GREATER(">"),
    AT_MOST("<="),
    LESS("<"),
    EQUAL("=="),
    NOT_EQUAL("!="),
    MATCHES("=~");

    private final String symbol;

    Operator(String symbol) {
        this.symbol = symbol;
    }

    String symbol() {
        return symbol;
    }

    /// Whether two scalars are in this order. Arrays, objects and values of different types have no order.
    boolean orders(JsonNode left, JsonNode right) {
        JsonKind kind = left.kind();
        if (kind.isNumber() ? !right.kind().isNumber() : kind != right.kind() || kind.isContainer()) {
            return false;
        }
        int order = switch (kind) {
            case INTEGER, DOUBLE -> compareNumbers(left, right);
            case STRING -> left.compareString(right);
            case BOOLEAN -> Boolean.compare(left.booleanValue(), right.booleanValue());
            case NULL, ARRAY, OBJECT -> 0;
        };
        return switch (this) {
            case AT_LEAST -> order >= 0;
            case GREATER -> order > 0;
            case AT_MOST -> order <= 0;
            case LESS -> order < 0;
            case EQUAL -> order == 0;
            case NOT_EQUAL, MATCHES -> throw new IllegalStateException(symbol + " is not an order");
        };
    }

    /// Only two signed 64-bit integers are compared exactly. Any other pair is compared as doubles, as in Redis.
    private static int compareNumbers(JsonNode left, JsonNode right) {
        if (left.isLong() && right.isLong()) {
            return Long.compare(left.longValue(), right.longValue());
        }
        // Adding zero turns -0.0 into 0.0.
        return Double.compare(left.doubleValue() + 0.0, right.doubleValue() + 0.0);
    }
}
