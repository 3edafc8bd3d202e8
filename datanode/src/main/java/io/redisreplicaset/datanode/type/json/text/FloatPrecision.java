package io.redisreplicaset.datanode.type.json.text;

/// The floating-point types that the FPHA option of JSON.SET names.
public enum FloatPrecision {
    FP16("F16"),
    BF16("BF16"),
    FP32("F32"),
    FP64("F64");

    private final String nameInErrors;

    FloatPrecision(String nameInErrors) {
        this.nameInErrors = nameInErrors;
    }

    /// Returns a sink that rounds the numbers with which each array starts. Other numbers stay as they are.
    public JsonSink roundingArrays(JsonSink target) {
        return new ArrayRounder(this, target);
    }

    /// Rounds to the nearest number of this type. The 16-bit types are reached through a `float`, as in Redis.
    ///
    /// @throws InvalidJsonException if the number is too large for this type
    double round(double value) {
        double rounded = switch (this) {
            case FP16 -> Float.float16ToFloat(Float.floatToFloat16((float) value));
            case BF16 -> roundToUpperHalf((float) value);
            case FP32 -> (float) value;
            case FP64 -> value;
        };
        if (!Double.isFinite(rounded)) {
            throw new InvalidJsonException("value out of range for " + nameInErrors);
        }
        return rounded;
    }

    /// A bfloat16 is the upper half of a `float`. Ties round to even.
    private static float roundToUpperHalf(float value) {
        int bits = Float.floatToRawIntBits(value);
        return Float.intBitsToFloat((bits + 0x7FFF + ((bits >>> 16) & 1)) & 0xFFFF0000);
    }
}
