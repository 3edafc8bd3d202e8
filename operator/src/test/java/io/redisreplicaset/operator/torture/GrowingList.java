package io.redisreplicaset.operator.torture;

import java.util.List;
import java.util.stream.IntStream;

/// An append-only list, so the reply to a write gives the permanent position of its element.
enum GrowingList {
    /// A list stored in one string with APPEND.
    STRING("growing-string"),
    LIST("growing-list"),
    /// A JSON document that is an array.
    JSON_ARRAY("json-array");

    /// Elements in the string have a fixed width, so that its length gives a position.
    private static final int ELEMENT_CHARS = 12;

    final String key;

    GrowingList(String key) {
        this.key = key;
    }

    boolean needsModule() {
        return this == JSON_ARRAY;
    }

    /// The amount by which one element increases STRLEN or LLEN.
    int unit() {
        return this == STRING ? ELEMENT_CHARS : 1;
    }

    List<String> appending(long element) {
        return switch (this) {
            case STRING -> List.of("APPEND", key, String.format("%0" + ELEMENT_CHARS + "d", element));
            case LIST -> List.of("RPUSH", key, String.valueOf(element));
            case JSON_ARRAY -> List.of("JSON.ARRAPPEND", key, ".", String.valueOf(element));
        };
    }

    List<String> measuring() {
        return switch (this) {
            case STRING -> List.of("STRLEN", key);
            case LIST -> List.of("LLEN", key);
            case JSON_ARRAY -> List.of("JSON.ARRLEN", key);
        };
    }

    /// @param from the zero-based index of the first element
    /// @param count the number of elements
    List<String> reading(int from, int count) {
        String first = String.valueOf(from * unit());
        String last = String.valueOf((from + count) * unit() - 1);
        return switch (this) {
            case STRING -> List.of("GETRANGE", key, first, last);
            case LIST -> List.of("LRANGE", key, first, last);
            case JSON_ARRAY -> List.of("JSON.GET", key, "$[" + from + ":" + (from + count) + "]");
        };
    }

    /// Splits the string reply to [#reading] into elements.
    static List<Long> split(String text) {
        return IntStream.iterate(0, at -> at < text.length(), at -> at + ELEMENT_CHARS)
                .mapToObj(at -> Long.valueOf(text.substring(at, Math.min(text.length(), at + ELEMENT_CHARS))))
                .toList();
    }
}
