package io.redisreplicaset.datanode.persistence.rdb;

import org.jspecify.annotations.Nullable;

/// The RDB type byte, which precedes a key and identifies its value's type and encoding.
enum RdbType {
    STRING(0, "string"),
    LIST(1, "list"),
    SET(2, "set"),
    ZSET(3, "sorted set"),
    HASH(4, "hash"),
    ZSET_2(5, "sorted set"),
    MODULE_PRE_RELEASE(6, "module value"),
    MODULE(7, "module value"),
    HASH_ZIPMAP(9, "hash"),
    LIST_ZIPLIST(10, "list"),
    SET_INTSET(11, "set"),
    ZSET_ZIPLIST(12, "sorted set"),
    HASH_ZIPLIST(13, "hash"),
    LIST_QUICKLIST(14, "list"),
    STREAM_LISTPACKS(15, "stream"),
    HASH_LISTPACK(16, "hash"),
    ZSET_LISTPACK(17, "sorted set"),
    LIST_QUICKLIST_2(18, "list"),
    STREAM_LISTPACKS_2(19, "stream"),
    SET_LISTPACK(20, "set"),
    STREAM_LISTPACKS_3(21, "stream"),
    /// A hash with field TTLs in Valkey 9.0 and later. Type 22 has this meaning only in Valkey's RDB format.
    HASH_OF_VALKEY(22, "hash with fields that expire"),
    /// Written by pre-releases of Redis 7.4.
    HASH_WITH_EXPIRY_PRE_RELEASE(22, "hash with fields that expire"),
    HASH_LISTPACK_WITH_EXPIRY_PRE_RELEASE(23, "hash with fields that expire"),
    HASH_WITH_EXPIRY(24, "hash with fields that expire"),
    HASH_LISTPACK_WITH_EXPIRY(25, "hash with fields that expire"),
    /// Since Redis 8.6.
    STREAM_LISTPACKS_4(26, "stream"),
    /// Since Redis 8.8.
    STREAM_LISTPACKS_5(27, "stream"),
    ARRAY(28, "array");

    private static final @Nullable RdbType[] BY_NUMBER = new @Nullable RdbType[ARRAY.number + 1];

    static {
        for (RdbType type : values()) {
            BY_NUMBER[type.number] = type;
        }
    }

    private final int number;
    private final String typeName;

    RdbType(int number, String typeName) {
        this.number = number;
        this.typeName = typeName;
    }

    int number() {
        return number;
    }

    /// Whether this is a Redis encoding of a hash with field TTLs.
    boolean hasFieldTtls() {
        return this == HASH_WITH_EXPIRY || this == HASH_LISTPACK_WITH_EXPIRY;
    }

    /// The user-facing name of the type.
    String typeName() {
        return typeName;
    }

    /// Returns the type for a type byte in the given RDB version, or null if it is unknown.
    static @Nullable RdbType of(int number, int version) {
        if (version == RdbReader.VALKEY_VERSION && number >= HASH_OF_VALKEY.number) {
            // From here on, Valkey and Redis assign their numbers independently.
            return number == HASH_OF_VALKEY.number ? HASH_OF_VALKEY : null;
        }
        return number < BY_NUMBER.length ? BY_NUMBER[number] : null;
    }
}
