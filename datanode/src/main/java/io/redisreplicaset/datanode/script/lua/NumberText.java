package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.FloatText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Formats and parses numbers as C does.
public final class NumberText {
    /// The number of significant digits that `tostring` prints.
    private static final int DIGITS = 14;

    /// Integers below this have at most [#DIGITS] digits.
    private static final double MAX_PLAIN = 1e14;

    private static final int MAX_TEXT_BYTES = 4096;

    private NumberText() {}

    /// Formats a number as `tostring` does.
    public static String of(double number) {
        long whole = (long) number;
        if (whole == number && Math.abs(number) < MAX_PLAIN && (whole != 0 || 1 / number > 0)) {
            return Long.toString(whole);
        }
        return general(number, DIGITS, false);
    }

    public static LuaString string(LuaNumber number) {
        return LuaString.of(of(number.value()));
    }

    /// Returns the text for NaN or infinity, or null for a finite number.
    public static @Nullable String nonFinite(double number) {
        if (Double.isNaN(number)) {
            // Match C Lua, which prints the NaN from 0/0 with a minus sign.
            return "-nan";
        }
        if (Double.isInfinite(number)) {
            return number > 0 ? "inf" : "-inf";
        }
        return null;
    }

    /// Formats like C's `%g`: `precision` significant digits, with an exponent if the number is very large or small.
    ///
    /// @param keepsZeros whether to keep trailing zeros, like `%#g`
    public static String general(double number, int precision, boolean keepsZeros) {
        String nonFinite = nonFinite(number);
        if (nonFinite != null) {
            return nonFinite;
        }
        if (number == 0 && !keepsZeros) {
            return isNegative(number) ? "-0" : "0";
        }
        int digits = Math.max(1, precision);
        String plain = keepsZeros ? null : ShortDecimal.format(number, digits);
        if (plain != null) {
            return plain;
        }
        String sign = isNegative(number) ? "-" : "";
        BigDecimal exact = new BigDecimal(Math.abs(number));
        BigDecimal rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
        int exponent = rounded.signum() == 0 ? 0 : rounded.precision() - rounded.scale() - 1;
        String text = exponent < -4 || exponent >= digits
                ? scientific(rounded, digits - 1)
                : rounded.setScale(digits - 1 - exponent, RoundingMode.HALF_EVEN)
                        .toPlainString();
        return sign + (keepsZeros ? text : withoutZeros(text));
    }

    private static String withoutZeros(String text) {
        int mark = text.indexOf('e');
        String digits = mark < 0 ? text : text.substring(0, mark);
        if (digits.indexOf('.') < 0) {
            return text;
        }
        int end = digits.length();
        while (digits.charAt(end - 1) == '0') {
            end--;
        }
        if (digits.charAt(end - 1) == '.') {
            end--;
        }
        return digits.substring(0, end) + (mark < 0 ? "" : text.substring(mark));
    }

    /// C's `%e`.
    public static String scientific(double number, int decimals) {
        String nonFinite = nonFinite(number);
        if (nonFinite != null) {
            return nonFinite;
        }
        BigDecimal exact = new BigDecimal(Math.abs(number));
        BigDecimal rounded = exact.round(new MathContext(decimals + 1, RoundingMode.HALF_EVEN));
        return (isNegative(number) ? "-" : "") + scientific(rounded, decimals);
    }

    private static String scientific(BigDecimal rounded, int decimals) {
        int exponent = rounded.signum() == 0 ? 0 : rounded.precision() - rounded.scale() - 1;
        String mantissa = rounded.movePointLeft(exponent)
                .setScale(decimals, RoundingMode.HALF_EVEN)
                .toPlainString();
        int size = Math.abs(exponent);
        return mantissa + (exponent < 0 ? "e-" : "e+") + (size < 10 ? "0" : "") + size;
    }

    /// C's `%f`.
    public static String fixed(double number, int decimals) {
        String nonFinite = nonFinite(number);
        if (nonFinite != null) {
            return nonFinite;
        }
        String digits = new BigDecimal(Math.abs(number))
                .setScale(decimals, RoundingMode.HALF_EVEN)
                .toPlainString();
        return (isNegative(number) ? "-" : "") + digits;
    }

    private static boolean isNegative(double number) {
        return number < 0 || (number == 0 && 1 / number < 0);
    }

    /// Parses a number, ignoring surrounding whitespace. Returns null if the text is not a number.
    public static @Nullable LuaNumber parse(LuaString text) {
        if (text.length() == 0 || text.length() > MAX_TEXT_BYTES) {
            return null;
        }
        LuaNumber plain = ShortDecimal.parse(text.bytes(), 0, text.length());
        if (plain != null) {
            return plain;
        }
        String word = text.beforeNul();
        int from = 0;
        int to = word.length();
        while (from < to && Ascii.isSpace(word.charAt(from))) {
            from++;
        }
        while (to > from && Ascii.isSpace(word.charAt(to - 1))) {
            to--;
        }
        return parse(word.substring(from, to));
    }

    private static @Nullable LuaNumber parse(String word) {
        double number = FloatText.parseNumeral(word);
        if (!Double.isNaN(number)) {
            return LuaNumber.of(number);
        }
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "inf", "+inf", "infinity", "+infinity" -> LuaNumber.of(Double.POSITIVE_INFINITY);
            case "-inf", "-infinity" -> LuaNumber.of(Double.NEGATIVE_INFINITY);
            case "nan", "+nan", "-nan" -> LuaNumber.of(Double.NaN);
            default -> null;
        };
    }
}
