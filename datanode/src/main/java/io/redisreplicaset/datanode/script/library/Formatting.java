package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaBuffer;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.NumberText;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// Implements `string.format` with the semantics of C's `printf`.
final class Formatting {
    private static final String FLAGS = "-+ #0";
    private static final int NO_PRECISION = -1;
    private static final int DECIMALS = 6;

    /// Without a precision, `%s` copies a string of at least this length verbatim.
    private static final int LONG_STRING = 100;

    private final Call call;
    private final LuaString format;
    private final LuaBuffer result;
    private int at;
    private int argument = 1;

    // The flags, width and precision of the current format specifier.
    private String flags = "";
    private int width;
    private int precision;

    private Formatting(Call call) {
        this.call = call;
        this.format = call.string(1);
        this.result = new LuaBuffer(call.meter());
    }

    static LuaValue[] run(Call call) {
        Formatting formatting = new Formatting(call);
        formatting.write();
        return Call.results(formatting.result.string());
    }

    private int character() {
        return at < format.length() ? format.at(at) : 0;
    }

    private void write() {
        while (at < format.length()) {
            int c = format.at(at++);
            if (c != '%') {
                result.add(c);
            } else if (character() == '%') {
                result.add(format.at(at++));
            } else {
                directive();
            }
        }
    }

    private void directive() {
        if (++argument > call.count()) {
            throw call.badArgument(argument, "no value");
        }
        readOptions();
        int kind = character();
        at++;
        switch (kind) {
            case 'c' -> result.add(padded(String.valueOf((char) (call.integer(argument) & 0xFF))));
            case 'd', 'i' -> result.add(formatInteger(call.integer(argument)));
            case 'o', 'u', 'x', 'X' -> result.add(unsigned(kind, unsigned(call.number(argument))));
            case 'e', 'E', 'f', 'g', 'G' -> result.add(decimal(kind, call.number(argument)));
            case 'q' -> quote(call.string(argument));
            case 's' -> string(call.string(argument));
            default ->
                throw call.error(
                        "invalid option '%" + (kind == 0 ? "" : String.valueOf((char) kind)) + "' to 'format'");
        }
    }

    private void readOptions() {
        int start = at;
        while (character() != 0 && FLAGS.indexOf(character()) >= 0) {
            at++;
        }
        if (at - start > FLAGS.length()) {
            throw call.error("invalid format (repeated flags)");
        }
        flags = new String(format.bytes(), start, at - start, StandardCharsets.ISO_8859_1);
        width = Math.max(0, digits());
        precision = NO_PRECISION;
        if (character() == '.') {
            at++;
            precision = Math.max(0, digits());
        }
        if (Character.isDigit(character())) {
            throw call.error("invalid format (width or precision too long)");
        }
    }

    /// Parses a width or precision of up to two digits.
    private int digits() {
        int number = 0;
        for (int i = 0; i < 2 && Character.isDigit(character()); i++) {
            number = number * 10 + character() - '0';
            at++;
        }
        return number;
    }

    private boolean has(char flag) {
        return flags.indexOf(flag) >= 0;
    }

    // ---- Formatting integers and floating-point numbers

    private static long unsigned(double number) {
        return number >= 0x1p63 ? LuaNumber.asLong(number - 0x1p63) ^ Long.MIN_VALUE : LuaNumber.asLong(number);
    }

    private String formatInteger(long number) {
        String digits = Long.toString(number);
        return number < 0 ? signed("-", filled(digits.substring(1), number)) : signed(plus(), filled(digits, number));
    }

    private String plus() {
        return has('+') ? "+" : has(' ') ? " " : "";
    }

    /// Pads the digits with leading zeros up to the precision.
    private String filled(String digits, long number) {
        if (precision == 0 && number == 0) {
            return "";
        }
        return "0".repeat(Math.max(0, precision - digits.length())) + digits;
    }

    private String signed(String sign, String digits) {
        return precision == NO_PRECISION ? withZeros(sign, digits) : padded(sign + digits);
    }

    private String withZeros(String sign, String digits) {
        if (has('0') && !has('-')) {
            return sign + "0".repeat(Math.max(0, width - sign.length() - digits.length())) + digits;
        }
        return padded(sign + digits);
    }

    private String unsigned(int kind, long number) {
        String digits = switch (kind) {
            case 'o' -> Long.toOctalString(number);
            case 'u' -> Long.toUnsignedString(number);
            case 'x' -> Long.toHexString(number);
            default -> Long.toHexString(number).toUpperCase(Locale.ROOT);
        };
        String filled = filled(digits, number);
        boolean hasPrefix = has('#') && number != 0;
        if (kind == 'o') {
            return signed("", hasPrefix && !filled.startsWith("0") ? "0" + filled : filled);
        }
        return signed(hasPrefix && kind != 'u' ? "0" + (char) kind : "", filled);
    }

    private String decimal(int kind, double number) {
        int decimals = precision == NO_PRECISION ? DECIMALS : precision;
        String text = switch (kind) {
            case 'f' -> NumberText.fixed(number, decimals);
            case 'e', 'E' -> NumberText.scientific(number, decimals);
            default -> NumberText.general(number, decimals, has('#'));
        };
        if (has('#') && !text.contains(".")) {
            text = text.replaceFirst("\\d+", "$0.");
        }
        String cased = Character.isUpperCase(kind) ? text.toUpperCase(Locale.ROOT) : text;
        boolean isNegative = cased.startsWith("-");
        String sign = isNegative ? "-" : plus();
        String digits = isNegative ? cased.substring(1) : cased;
        boolean isUnusual = Double.isNaN(number) || Double.isInfinite(number);
        return isUnusual ? padded(sign + digits) : withZeros(sign, digits);
    }

    // ---- Padding and quoting strings

    private String padded(String text) {
        String blanks = " ".repeat(Math.max(0, width - text.length()));
        return has('-') ? text + blanks : blanks + text;
    }

    private void string(LuaString text) {
        if (precision == NO_PRECISION && text.length() >= LONG_STRING) {
            result.add(text);
            return;
        }
        String shown = text.beforeNul(precision == NO_PRECISION ? LONG_STRING : precision);
        result.add(padded(shown));
    }

    /// Implements `%q`: writes the text as a Lua string literal.
    private void quote(LuaString text) {
        result.add('"');
        for (int i = 0; i < text.length(); i++) {
            int c = text.at(i);
            switch (c) {
                case '"', '\\', '\n' -> result.add('\\').add(c);
                case '\r' -> result.add("\\r");
                case 0 -> result.add("\\000");
                default -> result.add(c);
            }
        }
        result.add('"');
    }
}
