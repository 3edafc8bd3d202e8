package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import java.util.HashSet;
import java.util.Set;

/// The existing keys whose values a command reads or extends. Evicting one of them for that command would change its
/// result: `APPEND` would start from an empty string.
///
/// @param bytes the memory that they take
record Operands(int database, Set<KeyBytes> keys, long bytes) {
    static final Operands NONE = new Operands(0, Set.of(), 0);

    /// Further keys of a command are evicted like any other.
    private static final int MAX_KEYS = 256;

    private static final int ELEMENT_SAMPLES = 64;

    static Operands of(Database database, CommandSpec spec, Request request) {
        Set<KeyBytes> keys = new HashSet<>();
        long[] bytes = {0};
        spec.findKeyUses(request, (use, index) -> {
            if (use != KeyUse.OVERWRITES && use != KeyUse.DELETES && keys.size() < MAX_KEYS) {
                byte[] name = request.bytes(index);
                StoredKey key = database.find(name);
                if (key != null && keys.add(new KeyBytes(name))) {
                    bytes[0] += database.memoryOf(key, ELEMENT_SAMPLES);
                }
            }
        });
        return new Operands(database.index(), keys, bytes[0]);
    }

    boolean contains(Database owner, StoredKey key) {
        return !keys.isEmpty() && owner.index() == database && keys.contains(new KeyBytes(key.bytes()));
    }
}
