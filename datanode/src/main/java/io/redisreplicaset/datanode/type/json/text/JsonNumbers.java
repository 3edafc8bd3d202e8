package io.redisreplicaset.datanode.type.json.text;

import io.redisreplicaset.datanode.text.DecimalText;
import java.math.BigDecimal;
import java.math.MathContext;

/// Prints doubles as RedisJSON does: the shortest digits that parse back to the same number, always with a point or an
/// exponent, as in `3.0`, `0.00001`, `1e-6` and `1.5e300`.
public final class JsonNumbers {
    /// No number prints longer.
    public static final int MAX_LENGTH = 32;

    /// The smallest magnitude that prints without an exponent.
    public static final double MIN_PLAIN = 1e-5;

    private static final int MIN_PLAIN_EXPONENT = -5;
    private static final int MAX_PLAIN_EXPONENT = 15;

    /// Writes a finite number, and returns the offset after it.
    public static int write(double value, byte[] target, int offset) {
        int at = offset;
        if (Double.doubleToRawLongBits(value) < 0) {
            target[at++] = '-';
        }
        String shortest = shortest(Math.abs(value));
        long digits = 0;
        int exponent = 0;
        boolean isFraction = false;
        for (int i = 0; i < shortest.length(); i++) {
            char c = shortest.charAt(i);
            if (c == 'E') {
                exponent += Integer.parseInt(shortest, i + 1, shortest.length(), 10);
                break;
            } else if (c == '.') {
                isFraction = true;
            } else {
                digits = digits * 10 + (c - '0');
                exponent -= isFraction ? 1 : 0;
            }
        }
        for (; digits != 0 && digits % 10 == 0; digits /= 10) {
            exponent++;
        }
        return write(digits, exponent, target, at);
    }

    /// [Double#toString] gives at least two digits. Among subnormal numbers, they can differ from the shortest form.
    private static String shortest(double magnitude) {
        if (magnitude != 0 && magnitude < Double.MIN_NORMAL) {
            String oneDigit =
                    new BigDecimal(magnitude).round(new MathContext(1)).toString();
            if (Double.parseDouble(oneDigit) == magnitude) {
                return oneDigit;
            }
        }
        return Double.toString(magnitude);
    }

    /// Writes `digits * 10^exponent`.
    private static int write(long digits, int exponent, byte[] target, int offset) {
        int count = DecimalText.length(digits);
        int leadingExponent = exponent + count - 1;
        if (leadingExponent < MIN_PLAIN_EXPONENT || leadingExponent > MAX_PLAIN_EXPONENT) {
            int at = count == 1
                    ? DecimalText.write(digits, target, offset)
                    : writeDecimal(digits, count - 1, target, offset);
            target[at++] = 'e';
            return DecimalText.write(leadingExponent, target, at);
        }
        long scaled = digits;
        int scale = -exponent;
        for (; scale < 1; scale++) {
            scaled *= 10;
        }
        return writeDecimal(scaled, scale, target, offset);
    }

    /// Writes `unscaled / 10^scale` with `scale` digits after the point, and returns the offset after it.
    public static int writeDecimal(long unscaled, int scale, byte[] target, int offset) {
        int start = offset;
        if (unscaled < 0) {
            target[start++] = '-';
        }
        long rest = Math.abs(unscaled);
        int end = start + Math.max(DecimalText.length(rest), scale + 1) + 1;
        int point = end - scale - 1;
        for (int at = end - 1; at >= start; at--) {
            if (at == point) {
                target[at] = '.';
            } else {
                target[at] = (byte) ('0' + rest % 10);
                rest /= 10;
            }
        }
        return end;
    }

    /// Converts an unsigned 64-bit integer to the nearest double.
    public static double unsignedToDouble(long bits) {
        return bits >= 0 ? (double) bits : (double) ((bits >>> 1) | (bits & 1)) * 2;
    }

    private JsonNumbers() {}
}
