package io.redisreplicaset.datanode.acl;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// ACL command categories, in the order in which Redis lists them.
public enum Category {
    KEYSPACE,
    READ,
    WRITE,
    SET,
    SORTEDSET,
    LIST,
    HASH,
    STRING,
    BITMAP,
    HYPERLOGLOG,
    GEO,
    STREAM,
    PUBSUB,
    ADMIN,
    FAST,
    SLOW,
    BLOCKING,
    DANGEROUS,
    CONNECTION,
    TRANSACTION,
    SCRIPTING,
    BLOOM,
    JSON;

    private final String word = name().toLowerCase(Locale.ROOT);

    /// The category's name in ACL rules, without the `@`.
    public String word() {
        return word;
    }

    /// Looks up a category by name, ignoring case; null if unknown.
    public static @Nullable Category named(String name) {
        for (Category category : values()) {
            if (category.word.equalsIgnoreCase(name)) {
                return category;
            }
        }
        return null;
    }
}
