package io.redisreplicaset.operator.api;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Defaults omitted fields to empty values. Jackson passes null for them, even to non-null record components.
final class Absent {
    private Absent() {}

    /// Returns an unmodifiable copy, or an empty map for null. Keeps the user's key order, which `Map.copyOf` would
    /// shuffle between runs.
    static <V> Map<String, V> orEmpty(@Nullable Map<String, V> map) {
        return map == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }

    /// Truncates text to the schema's limit, so that a long message cannot make a status update fail.
    static String orEmpty(@Nullable String text, int maxChars) {
        if (text == null) {
            return "";
        }
        return text.length() <= maxChars ? text : text.substring(0, maxChars - 1) + "…";
    }

    /// Returns a copy without null elements, or an empty list for null. Enum values that only a newer release knows
    /// are deserialized as null.
    static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list.stream().filter(Objects::nonNull).toList();
    }
}
