package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.acl.KeyAccess;
import java.util.List;

/// What a command does with a key. Clients are told so in Redis's flags, and from the same flags follows what ACL rules
/// have to allow: https://redis.io/docs/latest/develop/reference/key-specs/
public enum KeyUse {
    /// Asks only whether it is there, of which type it is, or how large.
    INSPECTS("RO"),
    READS("RO", "access"),
    /// Changes how the value is kept, and not what it says.
    READS_AND_RECODES("RW", "access"),
    READS_AND_ADDS("RW", "access", "insert"),
    READS_AND_UPDATES("RW", "access", "update"),
    READS_AND_REMOVES("RW", "access", "delete"),
    ADDS("RW", "insert"),
    UPDATES("RW", "update"),
    /// Removes parts of the value.
    REMOVES("RW", "delete"),
    /// Writes a value where there is none.
    CREATES("OW", "insert"),
    OVERWRITES("OW", "update"),
    /// Deletes the key without a look at its value.
    DELETES("RM", "delete"),
    /// The name of a shard channel: a cluster finds it as it finds keys, but it is none.
    NO_KEY("not_key");

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> flags;

    private final KeyAccess access;

    KeyUse(String... itsFlags) {
        flags = List.of(itsFlags);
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
