package io.redisreplicaset.datanode.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/// Floating-point numbers of 64 bits as Redis reads and writes them.
public final class FloatText {
    private static final MathContext DIGITS = new MathContext(17, RoundingMode.HALF_EVEN);
    private static final MathContext ROUNDED_DIGITS = new MathContext(6, RoundingMode.HALF_EVEN);

    /// A reply shows integers up to this size with all their digits.
    private static final double MAX_INTEGER = 0x1p62;

    // The short form has no exponent if it needs at most so many trailing zeros or decimal places, or if the
    // exponent would be this close to 0.
    private static final int MAX_PLAIN_ZEROS = 7;
    private static final int MAX_PLAIN_PLACES = 6;
    private static final int MAX_OMITTED_EXPONENT = 3;

    private static final int MIN_PLAIN_EXPONENT = -4;

    private static final int EXACT_DIGITS = 15;
    private static final int MAX_TEXT_BYTES = 5 * 1024;

    private static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d+)([eE][+-]?\\d+)?");

    private static final Pattern HEXADECIMAL =
            Pattern.compile("([+-]?0[xX](?:[0-9a-fA-F]++\\.?[0-9a-fA-F]*+|\\.[0-9a-fA-F]+))([pP][+-]?\\d+)?");

    private FloatText() {}

    public static byte[] bytes(double number) {
        return text(number).getBytes(StandardCharsets.US_ASCII);
    }

    /// Formats a number for a reply: an integer in full, and anything else in the [short form][#shortForm].
    public static String text(double number) {
        boolean isInteger = number != 0 && number == (long) number && Math.abs(number) <= MAX_INTEGER;
        return isInteger ? Long.toString((long) number) : shortForm(number);
    }

    /// Formats a number with just enough digits to parse back to it, such as `0.1` or `1e+8`.
    public static String shortForm(double number) {
        if (Double.isNaN(number)) {
            return "nan";
        }
        if (Double.isInfinite(number)) {
            return number > 0 ? "inf" : "-inf";
        }
        if (number == 0) {
            return Double.doubleToRawLongBits(number) == 0 ? "0" : "-0";
        }
        ShortDecimal decimal = ShortDecimal.of(Math.abs(number));
        BigDecimal rounded = BigDecimal.valueOf(number < 0 ? -decimal.digits() : decimal.digits(), -decimal.exponent());
        boolean isPlain = decimal.exponent() >= 0
                ? decimal.exponent() <= MAX_PLAIN_ZEROS
                : rounded.scale() <= MAX_PLAIN_PLACES || Math.abs(exponentOf(rounded)) <= MAX_OMITTED_EXPONENT;
        return isPlain ? rounded.toPlainString() : scientific(rounded, false);
    }

    /// Formats a number with 17 significant digits, as C's `%.17g`.
    public static String longForm(double number) {
        return withDigits(number, DIGITS);
    }

    /// Formats a number with 6 significant digits, as C's `%g`.
    public static String roundedForm(double number) {
        return withDigits(number, ROUNDED_DIGITS);
    }

    private static String withDigits(double number, MathContext digits) {
        if (number == 0 || !Double.isFinite(number)) {
            return shortForm(number);
        }
        BigDecimal rounded = new BigDecimal(number).round(digits).stripTrailingZeros();
        int exponent = exponentOf(rounded);
        boolean isPlain = exponent >= MIN_PLAIN_EXPONENT && exponent < digits.getPrecision();
        return isPlain ? rounded.toPlainString() : scientific(rounded, true);
    }

    private static int exponentOf(BigDecimal number) {
        return number.precision() - number.scale() - 1;
    }

    /// Formats a number in scientific notation, such as `1.5e+20`.
    ///
    /// @param padsExponent whether the exponent gets at least two digits
    private static String scientific(BigDecimal number, boolean padsExponent) {
        int exponent = exponentOf(number);
        return number.scaleByPowerOfTen(-exponent).toPlainString()
                + (exponent < 0 ? "e-" : "e+")
                + (padsExponent && Math.abs(exponent) < 10 ? "0" : "")
                + Math.abs(exponent);
    }

    /// Parses a double; returns NaN if the text is malformed or out of range.
    public static double parse(byte[] bytes, int offset, int length) {
        if (DecimalText.isLong(bytes, offset, length)) {
            return DecimalText.parse(bytes, offset, length);
        }
        double plain = parsePlain(bytes, offset, length);
        if (!Double.isNaN(plain)) {
            return plain;
        }
        if (length > MAX_TEXT_BYTES) {
            return Double.NaN;
        }
        String text = new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
        double number = parseNumeral(text);
        return Double.isNaN(number) ? parseInfinity(text) : inRange(number, text);
    }

    /// Parses a decimal or hexadecimal numeral as C's `strtod` does; returns NaN for anything else.
    public static double parseNumeral(String text) {
        if (DECIMAL.matcher(text).matches()) {
            return Double.parseDouble(text);
        }
        var hex = HEXADECIMAL.matcher(text);
        return hex.matches() ? Double.parseDouble(hex.group(2) == null ? text + "p0" : text) : Double.NaN;
    }

    private static double parseInfinity(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
            case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
            default -> Double.NaN;
        };
    }

    /// The fast path for up to 15 digits with an optional decimal point; returns NaN for anything else. The digits and
    /// the power of ten are both exact doubles, so their quotient is correctly rounded.
    private static double parsePlain(byte[] bytes, int offset, int length) {
        boolean isNegative = length > 0 && bytes[offset] == '-';
        long digits = 0;
        int count = 0;
        long divisor = 0; // the divisor stays 0 until the decimal point is read
        for (int at = offset + (isNegative ? 1 : 0); at < offset + length; at++) {
            if (bytes[at] == '.' && divisor == 0) {
                divisor = 1;
            } else if (bytes[at] >= '0' && bytes[at] <= '9' && count < EXACT_DIGITS) {
                digits = digits * 10 + (bytes[at] - '0');
                divisor *= 10;
                count++;
            } else {
                return Double.NaN;
            }
        }
        double number = count == 0 ? Double.NaN : (double) digits / Math.max(1, divisor);
        return isNegative ? -number : number;
    }

    public static double parse(byte[] bytes) {
        return parse(bytes, 0, bytes.length);
    }

    /// Returns NaN if the parsed number overflowed, or underflowed to zero.
    private static double inRange(double number, String text) {
        boolean isLost = Double.isInfinite(number)
                || (number == 0
                        && text.chars()
                                .takeWhile(c -> c != 'e' && c != 'E' && c != 'p' && c != 'P')
                                .anyMatch(c -> c >= '1' && c <= '9'));
        return isLost ? Double.NaN : number;
    }
}
