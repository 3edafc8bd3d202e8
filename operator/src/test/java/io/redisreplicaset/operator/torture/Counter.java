package io.redisreplicaset.operator.torture;

import java.util.List;

/// A counter that is only incremented by one, for each data type with an increment command.
enum Counter {
    KEY("counter"),
    /// A field of the hash that also holds elements.
    HASH_FIELD("count in hash"),
    /// The score of a member of the sorted set that also holds elements.
    SCORE("count in sorted-set"),
    /// A JSON document that is a number.
    JSON_NUMBER("json-number");

    /// The counter's field or member name. Element names are numeric, so they cannot collide with it.
    static final String NAME = "count";

    /// The counter's name in an [Operation].
    final String object;

    Counter(String object) {
        this.object = object;
    }

    boolean needsModule() {
        return this == JSON_NUMBER;
    }

    /// The increment command, which replies with the new value.
    List<String> increasing() {
        return switch (this) {
            case KEY -> List.of("INCR", object);
            case HASH_FIELD -> List.of("HINCRBY", ElementContainer.HASH.key, NAME, "1");
            case SCORE -> List.of("ZINCRBY", ElementContainer.SORTED_SET.key, "1", NAME);
            case JSON_NUMBER -> List.of("JSON.NUMINCRBY", object, ".", "1");
        };
    }

    List<String> reading() {
        return switch (this) {
            case KEY -> List.of("GET", object);
            case HASH_FIELD -> List.of("HGET", ElementContainer.HASH.key, NAME);
            case SCORE -> List.of("ZSCORE", ElementContainer.SORTED_SET.key, NAME);
            case JSON_NUMBER -> List.of("JSON.GET", object);
        };
    }
}
