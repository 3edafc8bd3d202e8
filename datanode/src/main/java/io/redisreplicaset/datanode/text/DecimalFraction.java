package io.redisreplicaset.datanode.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Parsing, addition and formatting for INCRBYFLOAT.
///
/// Redis adds in an 80-bit long double with a 64-bit significand, and prints 17 decimal places. This class emulates
/// that on any CPU.
public final class DecimalFraction {
    private static final int BINARY_DIGITS = 64;

    /// The maximum number of decimal places in a result.
    private static final int MAX_FRACTION_DIGITS = 17;

    /// The largest accepted magnitude of a decimal exponent: the range of an 80-bit float.
    private static final int MAX_EXPONENT = 4932;

    /// The largest number that Redis can hold: an 80-bit float with all bits set.
    public static final BigDecimal LARGEST = new BigDecimal("1.189731495357231765e4932");

    private static final int MAX_TEXT_BYTES = 5 * 1024;

    private DecimalFraction() {}

    /// Parses a decimal number; returns null if it is malformed or out of range.
    public static @Nullable BigDecimal parse(byte[] bytes, int length) {
        if (length == 0 || length > MAX_TEXT_BYTES || Ascii.isSpace(bytes[0]) || Ascii.isSpace(bytes[length - 1])) {
            return null;
        }
        String text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
        try {
            BigDecimal number = new BigDecimal(text);
            long exponent = (long) number.precision() - number.scale() - 1;
            if (number.signum() == 0) {
                return BigDecimal.ZERO;
            }
            return Math.abs(exponent) <= MAX_EXPONENT && isInRange(number) ? number : null;
        } catch (NumberFormatException notNumber) {
            return null;
        }
    }

    /// Adds two numbers with the rounding of an 80-bit float.
    public static BigDecimal sum(BigDecimal one, BigDecimal other) {
        return toFloat(toFloat(one).add(toFloat(other)));
    }

    /// Rounds to a 64-bit significand, with ties to even.
    public static BigDecimal toFloat(BigDecimal number) {
        BigInteger numerator = number.unscaledValue().abs();
        if (numerator.signum() == 0) {
            return BigDecimal.ZERO;
        }
        BigInteger denominator = BigInteger.ONE;
        if (number.scale() > 0) {
            denominator = BigInteger.TEN.pow(number.scale());
        } else {
            numerator = numerator.multiply(BigInteger.TEN.pow(-number.scale()));
        }
        int shift = BINARY_DIGITS - numerator.bitLength() + denominator.bitLength();
        BigInteger[] parts = divide(numerator, denominator, shift);
        if (parts[0].bitLength() > BINARY_DIGITS) {
            parts = divide(numerator, denominator, --shift);
        }
        BigInteger digits = parts[0];
        BigInteger divisor = shift < 0 ? denominator.shiftLeft(-shift) : denominator;
        int half = parts[1].shiftLeft(1).compareTo(divisor);
        if (half > 0 || (half == 0 && digits.testBit(0))) {
            digits = digits.add(BigInteger.ONE);
        }
        BigDecimal rounded = shift <= 0
                ? new BigDecimal(digits.shiftLeft(-shift))
                : new BigDecimal(digits.multiply(BigInteger.valueOf(5).pow(shift)), shift);
        return number.signum() < 0 ? rounded.negate() : rounded;
    }

    /// Returns the quotient and remainder of `numerator * 2^shift / denominator`. A negative shift is applied to
    /// the denominator, so that no bits are lost.
    private static BigInteger[] divide(BigInteger numerator, BigInteger denominator, int shift) {
        return shift < 0
                ? numerator.divideAndRemainder(denominator.shiftLeft(-shift))
                : numerator.shiftLeft(shift).divideAndRemainder(denominator);
    }

    /// Whether the number fits an 80-bit float. Redis treats larger ones as infinite.
    public static boolean isInRange(BigDecimal number) {
        return number.abs().compareTo(LARGEST) <= 0;
    }

    /// Whether the text is one of the words for infinity.
    public static boolean isInfinite(byte[] bytes, int length) {
        if (length > MAX_TEXT_BYTES) {
            return false;
        }
        String word = new String(bytes, 0, length, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
        String bare = word.startsWith("+") || word.startsWith("-") ? word.substring(1) : word;
        return bare.equals("inf") || bare.equals("infinity");
    }

    /// Formats a number without an exponent or trailing fractional zeros.
    public static byte[] render(BigDecimal number) {
        BigDecimal rounded = number.scale() > MAX_FRACTION_DIGITS
                ? number.setScale(MAX_FRACTION_DIGITS, RoundingMode.HALF_EVEN)
                : number;
        String text = rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
