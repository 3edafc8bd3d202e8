package io.redisreplicaset.datanode.type.json.text;

/// The floating-point types that the FPHA option of JSON.SET names.
public enum FloatPrecision {
    FP16("F16"),
    BF16("BF16"),
    FP32("F32"),
    FP64("F64");

    /// Five significant digits tell all 16-bit numbers apart.
    private static final double MAX_HALF_DIGITS = 1e5;

    private final String nameInErrors;

    /// A [TextDecoder] turns this into an error with a position.
    static final class OutOfRangeException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        OutOfRangeException(String message) {
            super(message, null, false, false);
        }
    }

    FloatPrecision(String nameInErrors) {
        this.nameInErrors = nameInErrors;
    }

    /// Returns a sink for a [TextDecoder] that rounds the numbers with which each array starts. Other numbers stay as
    /// they are.
    public JsonSink roundingArrays(JsonSink target) {
        return new ArrayRounder(this, target);
    }

    /// Rounds to the nearest number of this type, and returns the shortest decimal that stands for it, as Redis prints
    /// it. Replicas repeat this, so it must not depend on the processor.
    ///
    /// @throws OutOfRangeException if the number is too large for this type
    double round(double value) {
        double rounded = nearest(value);
        if (!Double.isFinite(rounded)) {
            throw new OutOfRangeException("value out of range for " + nameInErrors);
        }
        return switch (this) {
            case FP16, BF16 -> rounded == Math.rint(rounded) ? rounded : shortestFraction(rounded);
            case FP32 -> Double.parseDouble(Float.toString((float) rounded));
            case FP64 -> rounded;
        };
    }

    /// The 16-bit types are reached through a `float`, as in Redis.
    private double nearest(double value) {
        return switch (this) {
            case FP16 -> Float.float16ToFloat(Float.floatToFloat16((float) value));
            case BF16 -> roundToUpperHalf((float) value);
            case FP32 -> (float) value;
            case FP64 -> value;
        };
    }

    private double shortestFraction(double half) {
        double magnitude = Math.abs(half);
        double scale = 1;
        while (magnitude * scale < 1) {
            scale *= 10;
        }
        for (; magnitude * scale < MAX_HALF_DIGITS; scale *= 10) {
            double candidate = (double) Math.round(magnitude * scale) / scale;
            if (nearest(candidate) == magnitude) {
                return Math.copySign(candidate, half);
            }
        }
        return half;
    }

    /// A bfloat16 is the upper half of a `float`. Ties round to even.
    private static float roundToUpperHalf(float value) {
        int bits = Float.floatToRawIntBits(value);
        return Float.intBitsToFloat((bits + 0x7FFF + ((bits >>> 16) & 1)) & 0xFFFF0000);
    }
}
