package io.redisreplicaset.datanode.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/// Floating-point numbers of 64 bits as Redis reads and writes them: 17 significant digits, as C's `%.17g`.
public final class FloatText {
    private static final MathContext DIGITS = new MathContext(17, RoundingMode.HALF_EVEN);

    /// Integers below this are formatted without an exponent.
    private static final double MAX_PLAIN = 1e17;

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

    public static String text(double number) {
        if (Double.isNaN(number)) {
            return "nan";
        }
        if (Double.isInfinite(number)) {
            return number > 0 ? "inf" : "-inf";
        }
        if (number == 0) {
            return Double.doubleToRawLongBits(number) == 0 ? "0" : "-0";
        }
        if (number == (long) number && Math.abs(number) < MAX_PLAIN) {
            return Long.toString((long) number);
        }
        BigDecimal rounded = new BigDecimal(number).round(DIGITS).stripTrailingZeros();
        int exponent = rounded.precision() - rounded.scale() - 1;
        if (exponent >= MIN_PLAIN_EXPONENT && exponent < DIGITS.getPrecision()) {
            return rounded.toPlainString();
        }
        String digits = rounded.unscaledValue().abs().toString();
        return (number < 0 ? "-" : "")
                + digits.charAt(0)
                + (digits.length() > 1 ? "." + digits.substring(1) : "")
                + (exponent < 0 ? "e-" : "e+")
                + String.format(Locale.ROOT, "%02d", Math.abs(exponent));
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
        if (DECIMAL.matcher(text).matches()) {
            return inRange(Double.parseDouble(text), text);
        }
        var hexadecimal = HEXADECIMAL.matcher(text);
        if (hexadecimal.matches()) {
            return inRange(Double.parseDouble(hexadecimal.group(2) == null ? text + "p0" : text), text);
        }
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
