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

    private ShardSyntax() {}

    /// Splits `text` into at least `count` parts. Callers ignore further parts, which a later release may add.
    static List<String> split(String field, String text, String separator, int count) {
        List<String> parts = Arrays.asList(text.split(separator, -1));
        if (parts.size() < count) {
            throw new IllegalArgumentException(field + ": expected " + count + " parts, got '" + text + "'");
        }
        return parts;
    }

    static <T> List<T> list(String text, Function<String, T> parser) {
        return text.equals(NONE)
                ? List.of()
                : Arrays.stream(text.split(",", -1)).map(parser).toList();
    }

    static String listText(Collection<?> items) {
        StringJoiner text = new StringJoiner(",").setEmptyValue(NONE);
        items.forEach(item -> text.add(item.toString()));
        return text.toString();
    }
}
