package io.redisreplicaset.operator.sharding;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;

/// Splits and joins the text forms of `docs/development/shard-protocol.md`.
final class ShardSyntax {
    /// Stands for an empty or missing value.
    static final String NONE = "-";

    /// Parsing takes many times the memory of the text, which may come from a data node.
    private static final int MAX_PARTS = 4 * SlotRanges.SLOT_COUNT;

    private ShardSyntax() {}

    /// Splits `text` into at least `count` parts. Callers ignore further parts, which a later release may add.
    static List<String> split(String field, String text, String separator, int count) {
        List<String> parts = parts(text, separator);
        if (parts.size() < count) {
            throw new IllegalArgumentException("%s: expected %d parts, got '%.200s'".formatted(field, count, text));
        }
        return parts;
    }

    static <T> List<T> list(String text, Function<String, T> parser) {
        return text.equals(NONE)
                ? List.of()
                : parts(text, ",").stream().map(parser).toList();
    }

    private static List<String> parts(String text, String separator) {
        String[] parts = text.split(separator, MAX_PARTS + 1);
        if (parts.length > MAX_PARTS) {
            throw new IllegalArgumentException("a list: expected at most " + MAX_PARTS + " parts, got more");
        }
        return Arrays.asList(parts);
    }

    static String listText(Collection<?> items) {
        StringJoiner text = new StringJoiner(",").setEmptyValue(NONE);
        items.forEach(item -> text.add(item.toString()));
        return text.toString();
    }
}
