package io.redisreplicaset.datanode.script.lua;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Fast conversion of numbers such as `42` or `-19.95`, which have no exponent and at most 15 digits.
///
/// For `-19.95`, a double holds both -1995 and 100 exactly, so one division gives the correctly rounded result.
/// With 15 digits or fewer, different numbers never round to the same double.
public final class ShortDecimal {
    private static final int MAX_DIGITS = 15;
    private static final double[] POWERS_OF_TEN = {
        1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };

    /// C's `%g` prints smaller numbers with an exponent.
    private static final double MIN_PLAIN = 1e-4;

    private ShortDecimal() {}

    /// Parses the bytes in `[from, to)`. Returns null if they are anything but a short decimal.
    public static @Nullable LuaNumber parse(byte[] text, int from, int to) {
        boolean isNegative = from < to && text[from] == '-';
        long unscaled = 0;
        int digits = 0;
        int point = -1;
        for (int at = isNegative ? from + 1 : from; at < to; at++) {
            if (text[at] >= '0' && text[at] <= '9' && digits < MAX_DIGITS) {
                unscaled = unscaled * 10 + text[at] - '0';
                digits++;
            } else if (text[at] == '.' && point < 0) {
                point = digits;
            } else {
                return null;
            }
        }
        double value = unscaled / POWERS_OF_TEN[point < 0 ? 0 : digits - point];
        return digits == 0 ? null : LuaNumber.of(isNegative ? -value : value);
    }

    /// Formats like C's `%g`. Returns null unless the number is a non-zero short decimal within that precision.
    static @Nullable String format(double number, int precision) {
        if (precision > MAX_DIGITS || Math.abs(number) < MIN_PLAIN) {
            return null;
        }
        for (int scale = 0; scale <= MAX_DIGITS; scale++) {
            double unscaled = Math.rint(number * POWERS_OF_TEN[scale]);
            if (Math.abs(unscaled) < POWERS_OF_TEN[precision] && unscaled / POWERS_OF_TEN[scale] == number) {
                return scale == 0 ? Long.toString((long) unscaled) : plain((long) unscaled, scale);
            }
        }
        return null;
    }

    /// Formats `unscaled` with a decimal point before its last `scale` digits.
    private static String plain(long unscaled, int scale) {
        byte[] text = new byte["-0.".length() + MAX_DIGITS];
        int at = text.length;
        long rest = Math.abs(unscaled);
        for (int digits = 1; rest > 0 || digits <= scale + 1; digits++) {
            text[--at] = (byte) ('0' + rest % 10);
            rest /= 10;
            if (digits == scale) {
                text[--at] = '.';
            }
        }
        if (unscaled < 0) {
            text[--at] = '-';
        }
        return new String(text, at, text.length - at, StandardCharsets.ISO_8859_1);
    }
}
