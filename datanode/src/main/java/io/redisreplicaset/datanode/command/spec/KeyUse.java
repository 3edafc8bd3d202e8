package io.redisreplicaset.datanode.command.spec;

import io.redisreplicaset.datanode.acl.KeyAccess;
import java.util.List;

/// How a command accesses a key, as Redis key-spec flags. They are reported to clients and determine the required ACL
/// permissions: https://redis.io/docs/latest/develop/reference/key-specs/
public enum KeyUse {
    /// Checks only the key's existence, type or size.
    INSPECTS("RO"),
    READS("RO", "access"),
    /// Reads the value and may change its internal representation, but not its content, as PFCOUNT does.
    READS_AND_RECODES("RW", "access"),
    READS_AND_ADDS("RW", "access", "insert"),
    READS_AND_UPDATES("RW", "access", "update"),
    READS_AND_REMOVES("RW", "access", "delete"),
    ADDS("RW", "insert"),
    UPDATES("RW", "update"),
    UPDATES_AND_REMOVES("RW", "update", "delete"),
    /// Removes parts of the value.
    REMOVES("RW", "delete"),
    /// Writes a value only if the key does not exist.
    CREATES("OW", "insert"),
    OVERWRITES("OW", "update"),
    /// Deletes the key without reading its value.
    DELETES("RM", "delete"),
    /// A shard channel name: Redis Cluster routes it like a key, but it is not one.
    NO_KEY("not_key");

    @SuppressWarnings("ImmutableEnumChecker") // safe: the list comes from List.of, so it is immutable
    private final List<String> flags;

    private final KeyAccess access;

    KeyUse(String... flagNames) {
        flags = List.of(flagNames);
        boolean writes = flags.contains("insert") || flags.contains("update") || flags.contains("delete");
        if (flags.contains("access")) {
            access = writes ? KeyAccess.READ_AND_WRITE : KeyAccess.READ;
        } else {
            access = writes ? KeyAccess.WRITE : KeyAccess.NONE;
        }
    }

    public List<String> flags() {
        return flags;
    }

    public KeyAccess access() {
        return access;
    }
}
