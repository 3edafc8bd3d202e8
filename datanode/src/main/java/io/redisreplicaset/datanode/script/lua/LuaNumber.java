package io.redisreplicaset.datanode.script.lua;

/// A Lua number. In Lua 5.1 every number is a double.
public final class LuaNumber extends LuaValue {
    private static final int MIN_CACHED = -1;
    private static final LuaNumber[] CACHE = new LuaNumber[1024];

    static {
        for (int i = 0; i < CACHE.length; i++) {
            CACHE[i] = new LuaNumber(i + MIN_CACHED);
        }
    }

    private final double value;

    /// Boxing a register uses this instead of [#of], because a short-lived allocation costs less than the cache lookup.
    LuaNumber(double value) {
        this.value = value;
    }

    public static LuaNumber of(double value) {
        int whole = (int) value;
        int index = whole - MIN_CACHED;
        // Negative zero must not map to the cached zero.
        if (whole == value && index >= 0 && index < CACHE.length && (whole != 0 || 1 / value > 0)) {
            return CACHE[index];
        }
        return new LuaNumber(value);
    }

    /// Returns NaN if the value is not a number.
    static double unbox(LuaValue value) {
        return value instanceof LuaNumber number ? number.value : Double.NaN;
    }

    /// C's `pow`. Java's returns NaN for 1 to the power of NaN, and for 1 or -1 to the power of infinity.
    public static double power(double base, double exponent) {
        return base == 1 || (base == -1 && Double.isInfinite(exponent)) ? 1 : Math.pow(base, exponent);
    }

    public double value() {
        return value;
    }

    /// Truncates to a long like a C cast on x86-64: an out-of-range value becomes `Long.MIN_VALUE`.
    public long asLong() {
        return asLong(value);
    }

    public static long asLong(double value) {
        return value >= -0x1p63 && value < 0x1p63 ? (long) value : Long.MIN_VALUE;
    }

    @Override
    public String typeName() {
        return "number";
    }
}
