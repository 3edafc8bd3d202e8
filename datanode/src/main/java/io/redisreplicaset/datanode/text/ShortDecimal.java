package io.redisreplicaset.datanode.text;

import java.math.BigInteger;

/// A short decimal, `digits * 10^exponent`, that parses back to a given double.
///
/// It is found with Grisu2 (Florian Loitsch, "Printing Floating-Point Numbers Quickly and Accurately with
/// Integers", 2010). That algorithm sometimes misses the shortest decimal, which [Double#toString] would find: it
/// gives 1e23 sixteen nines. Redis does the same, and replies and DEBUG DIGEST must match it.
record ShortDecimal(long digits, int exponent) {

    private static final int FRACTION_BITS = 52;
    private static final long HIDDEN_BIT = 1L << FRACTION_BITS;

    /// A scaled number has at most this many fractional bits, so that ten times its fraction fits in 64 bits.
    private static final int MAX_SCALED_FRACTION_BITS = 60;

    // The cached powers of ten are 10^-348, 10^-340 and so on up to 10^340, which covers all doubles.
    private static final int FIRST_POWER = -348;
    private static final int POWER_STEP = 8;
    private static final Power[] POWERS = new Power[87];

    static {
        for (int i = 0; i < POWERS.length; i++) {
            POWERS[i] = Power.of(FIRST_POWER + i * POWER_STEP);
        }
    }

    /// `10^decimalExponent`, rounded to `significand * 2^binaryExponent` with an unsigned 64-bit significand.
    private record Power(int decimalExponent, long significand, int binaryExponent) {

        static Power of(int decimalExponent) {
            BigInteger magnitude = BigInteger.TEN.pow(Math.abs(decimalExponent));
            int shift = magnitude.bitLength() + 2 * Long.SIZE;
            BigInteger shifted = decimalExponent < 0
                    ? BigInteger.ONE.shiftLeft(shift).divide(magnitude)
                    : magnitude.shiftLeft(shift);
            int dropped = shifted.bitLength() - Long.SIZE;
            long rounded = shifted.shiftRight(dropped).longValue() + (shifted.testBit(dropped - 1) ? 1 : 0);
            return new Power(decimalExponent, rounded, dropped - shift);
        }

        /// The smallest cached power whose binary exponent is at least `min`.
        static Power atLeast(int min) {
            int index = (min - POWERS[0].binaryExponent) / 27; // neighbors differ by 26 or 27
            while (POWERS[index].binaryExponent < min) {
                index++;
            }
            return POWERS[index];
        }

        /// The upper 64 bits of the product, rounded.
        long times(long other) {
            return Math.unsignedMultiplyHigh(significand, other) + ((significand * other) >>> (Long.SIZE - 1));
        }
    }

    /// Finds a short decimal that parses back to `number`.
    ///
    /// @param number finite and greater than 0
    static ShortDecimal of(double number) {
        int lastBitExponent = Math.max(Math.getExponent(number), Double.MIN_EXPONENT) - FRACTION_BITS;
        long significand = (long) Math.scalb(number, -lastBitExponent);
        int shift = Long.numberOfLeadingZeros(significand);
        long value = significand << shift;
        // Any decimal that is closer than halfway to the neighboring doubles parses back to this one.
        long above = 1L << (shift - 1);
        long below = significand == HIDDEN_BIT ? above / 2 : above;

        int productExponent = lastBitExponent - shift + Long.SIZE;
        Power power = Power.atLeast(-MAX_SCALED_FRACTION_BITS - productExponent);
        // Narrow that interval by the rounding error of the multiplication.
        long upper = power.times(value + above) - 1;
        long lower = power.times(value - below) + 1;
        ShortDecimal scaled = between(lower, power.times(value), upper, -productExponent - power.binaryExponent);
        return new ShortDecimal(scaled.digits, scaled.exponent - power.decimalExponent);
    }

    /// Finds the decimal with the fewest digits in an interval of unsigned fixed-point numbers, by cutting off as
    /// many digits of `upper` as possible.
    private static ShortDecimal between(long lower, long value, long upper, int fractionBits) {
        long unit = 1L << fractionBits;
        long digits = upper >>> fractionBits;
        long cutOff = upper & (unit - 1);
        long width = upper - lower;
        long toValue = upper - value;
        int exponent = 0;
        while (isLess(width, cutOff)) {
            digits = digits * 10 + ((cutOff * 10) >>> fractionBits);
            cutOff = (cutOff * 10) & (unit - 1);
            width *= 10;
            toValue *= 10;
            exponent--;
        }
        while (exponent >= 0 && digits >= 10 && !isLess(width, cutOff + digits % 10 * unit)) {
            cutOff += digits % 10 * unit;
            digits /= 10;
            unit *= 10;
            exponent++;
        }
        // Of the decimals of this length in the interval, choose the one closest to the value.
        while (isLess(cutOff, toValue) && !isLess(width - cutOff, unit) && isLess(unit >>> 1, toValue - cutOff)) {
            digits--;
            cutOff += unit;
        }
        return new ShortDecimal(digits, exponent);
    }

    private static boolean isLess(long one, long other) {
        return Long.compareUnsigned(one, other) < 0;
    }
}
