package io.redisreplicaset.operator.torture;

import java.util.List;

/// The containers in which the workload stores individual elements, one for each suitable data type.
enum ElementContainer {
    /// Each element is a separate key with this prefix.
    KEYS("element:"),
    /// This container and the following ones keep all elements in one key, so that it grows through every encoding
    /// of its data type.
    SET("set"),
    SORTED_SET("sorted-set"),
    HASH("hash"),
    /// A set whose additions are also published, in the same script, on the channel of this name.
    ANNOUNCED("announced"),
    /// The members of a document's root.
    JSON_OBJECT("json-object"),
    /// A Bloom filter whose answers count as exact, which needs a low error rate and a large bitmap. It has no removal.
    FILTER("filter");

    private static final String ADD_AND_PUBLISH = """
            local added = redis.call('SADD', KEYS[1], ARGV[1])
            redis.call('PUBLISH', KEYS[1], ARGV[1])
            return added
            """;

    final String key;

    ElementContainer(String key) {
        this.key = key;
    }

    boolean needsModule() {
        return this == JSON_OBJECT || this == FILTER;
    }

    /// The command that adds an element. Its value or score is its own number, so any other value reveals a mix-up.
    List<String> adding(long element) {
        String word = String.valueOf(element);
        return switch (this) {
            case KEYS -> List.of("SET", key + word, word, "NX");
            case SET -> List.of("SADD", key, word);
            case SORTED_SET -> List.of("ZADD", key, "NX", word, word);
            case HASH -> List.of("HSET", key, word, word);
            case ANNOUNCED -> List.of("EVAL", ADD_AND_PUBLISH, "1", key, word);
            case JSON_OBJECT -> List.of("JSON.MERGE", key, "$", "{\"e" + word + "\":" + word + "}");
            case FILTER -> List.of("BF.INSERT", key, "ERROR", "1e-15", "CAPACITY", "100000", "ITEMS", word);
        };
    }

    /// The command that removes an element. It replies with the number of elements removed.
    List<String> removing(long element) {
        String word = String.valueOf(element);
        return switch (this) {
            case KEYS -> List.of("DEL", key + word);
            case SET, ANNOUNCED -> List.of("SREM", key, word);
            case SORTED_SET -> List.of("ZREM", key, word);
            case HASH -> List.of("HDEL", key, word);
            case JSON_OBJECT -> List.of("JSON.DEL", key, "$.e" + word);
            case FILTER -> throw new IllegalStateException("a Bloom filter cannot remove elements");
        };
    }
}
