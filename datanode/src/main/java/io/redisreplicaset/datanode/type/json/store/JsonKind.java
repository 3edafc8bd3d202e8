package io.redisreplicaset.datanode.type.json.store;

/// The types of JSON values. As in RedisJSON, `1` and `1.0` have different types.
public enum JsonKind {
    NULL,
    BOOLEAN,
    INTEGER,
    DOUBLE,
    STRING,
    ARRAY,
    OBJECT;

    public boolean isNumber() {
        return this == INTEGER || this == DOUBLE;
    }

    public boolean isContainer() {
        return this == ARRAY || this == OBJECT;
    }
}
