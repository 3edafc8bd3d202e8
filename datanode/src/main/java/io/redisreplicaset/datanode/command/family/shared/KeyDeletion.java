package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.text.Ascii;

/// Propagates a command whose only effect was to delete its first key.
public final class KeyDeletion {

    private static final byte[] DEL = Ascii.bytes("DEL");
    private static final byte[] UNLINK = Ascii.bytes("UNLINK");

    private KeyDeletion() {}

    /// Propagates DEL or UNLINK of the first key in place of the request.
    ///
    /// @param isLazy the `lazyfree-*` setting that chooses UNLINK over DEL
    public static void propagate(Invocation in, Directive<Boolean> isLazy) {
        in.propagateInstead(in.node().settings().isOn(isLazy) ? UNLINK : DEL, in.bytes(1));
    }

    /// Deletes the key, and [propagates][#propagate] that.
    public static void run(Invocation in, StoredKey key, Directive<Boolean> isLazy) {
        in.delete(1, key);
        propagate(in, isLazy);
    }
}
