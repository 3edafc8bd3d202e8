package io.redisreplicaset.datanode.slots;

import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/// Parses the words of the sharding protocol. Invalid input causes an [IllegalArgumentException] that names the field.
final class SlotSyntax {
    /// Stands for an empty or missing value.
    static final String NONE = "-";

    /// Leaves room to increment any term, epoch or count.
    private static final long MAX_COUNTER = Long.MAX_VALUE / 2;

    private static final int MAX_QUOTED_CHARS = 64;

    private SlotSyntax() {}

    /// Splits `text` into at least `count` parts. Callers ignore further parts, which a later release may add.
    static List<String> split(String field, String text, String separator, int count) {
        return atLeast(field, Arrays.asList(text.split(separator, -1)), count);
    }

    static List<String> atLeast(String field, List<String> parts, int count) {
        if (parts.size() < count) {
            throw new IllegalArgumentException(field + ": expected " + count + " parts, got " + parts.size());
        }
        return parts;
    }

    static List<String> list(String text) {
        return text.equals(NONE) ? List.of() : Arrays.asList(text.split(",", -1));
    }

    static String listText(List<?> items) {
        StringJoiner text = new StringJoiner(",").setEmptyValue(NONE);
        items.forEach(item -> text.add(item.toString()));
        return text.toString();
    }

    static long counter(String field, String text) {
        return number(field, text, MAX_COUNTER);
    }

    static int shard(String text) {
        return (int) number("shard", text, RoutingMap.MAX_SHARDS - 1);
    }

    static long number(String field, String text, long max) {
        long value;
        try {
            value = Long.parseLong(text);
        } catch (NumberFormatException _) {
            value = -1;
        }
        if (value < 0 || value > max) {
            throw invalid(field, "a number from 0 to " + max, text);
        }
        return value;
    }

    static <E extends Enum<E>> E constant(String field, String text, E[] constants) {
        for (E constant : constants) {
            if (constant.name().equalsIgnoreCase(text)) {
                return constant;
            }
        }
        throw invalid(field, "one of " + Arrays.toString(constants), text);
    }

    static IllegalArgumentException invalid(String field, String expected, String actual) {
        String quoted = actual.substring(0, Math.min(actual.length(), MAX_QUOTED_CHARS));
        return new IllegalArgumentException(
                field + ": expected " + expected + ", got '" + quoted.replaceAll("\\p{Cntrl}", " ") + "'");
    }
}
