package io.redisreplicaset.operator.torture;

import java.util.List;
import java.util.stream.IntStream;

/// An append-only list, so the reply to a write gives the permanent position of its element.
enum GrowingList {
    /// A list stored in one string with APPEND.
    STRING("growing-string"),
    LIST("growing-list");

    /// Elements in the string have a fixed width, so that its length gives a position.
    private static final int ELEMENT_CHARS = 12;

    final String key;

    GrowingList(String key) {
        this.key = key;
    }

    /// The amount by which one element increases STRLEN or LLEN.
    int unit() {
        return this == STRING ? ELEMENT_CHARS : 1;
    }

    List<String> appending(long element) {
        return switch (this) {
            case STRING -> List.of("APPEND", key, String.format("%0" + ELEMENT_CHARS + "d", element));
            case LIST -> List.of("RPUSH", key, String.valueOf(element));
        };
    }

    List<String> measuring() {
        return List.of(this == STRING ? "STRLEN" : "LLEN", key);
    }

    /// @param from the zero-based index of the first element
    /// @param count the number of elements
    List<String> reading(int from, int count) {
        String first = String.valueOf(from * unit());
        String last = String.valueOf((from + count) * unit() - 1);
        return List.of(this == STRING ? "GETRANGE" : "LRANGE", key, first, last);
    }

    /// Splits the string reply to [#reading] into elements.
    static List<Long> split(String text) {
        return IntStream.iterate(0, at -> at < text.length(), at -> at + ELEMENT_CHARS)
                .mapToObj(at -> Long.valueOf(text.substring(at, Math.min(text.length(), at + ELEMENT_CHARS))))
                .toList();
    }
}
