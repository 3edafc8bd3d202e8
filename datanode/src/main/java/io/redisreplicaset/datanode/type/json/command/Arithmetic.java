package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.type.json.store.JsonNode;

/// The operations of JSON.NUMINCRBY, JSON.NUMMULTBY and JSON.NUMPOWBY. Two signed 64-bit integers give such an integer
/// or an error, and any other pair gives a double.
enum Arithmetic {
    ADD,
    MULTIPLY,
    POWER;

    private static final long MAX_EXPONENT = (1L << 32) - 1;

    /// @throws ErrorReply the result cannot be stored
    JsonNode apply(JsonNode number, JsonNode operand) {
        if (number.isLong() && operand.isLong()) {
            try {
                return JsonNode.of(exact(number.longValue(), operand.longValue()));
            } catch (ArithmeticException _) {
                throw new ErrorReply("ERR numeric overflow");
            }
        }
        double result = rounded(number.doubleValue(), operand.doubleValue());
        if (!Double.isFinite(result)) {
            throw new ErrorReply("ERR result is not a number");
        }
        return JsonNode.of(result);
    }

    private long exact(long a, long b) {
        return switch (this) {
            case ADD -> Math.addExact(a, b);
            case MULTIPLY -> Math.multiplyExact(a, b);
            case POWER -> power(a, b);
        };
    }

    private static long power(long base, long exponent) {
        if (exponent < 0 || exponent > MAX_EXPONENT) {
            throw new ArithmeticException();
        }
        // From 64 on, only the bases 0, 1 and -1 have a result, and it depends only on the exponent's parity.
        return Math.powExact(base, (int) Math.min(exponent, Long.SIZE + exponent % 2));
    }

    private double rounded(double a, double b) {
        return switch (this) {
            case ADD -> a + b;
            case MULTIPLY -> a * b;
            case POWER -> StrictMath.pow(a, b);
        };
    }
}
