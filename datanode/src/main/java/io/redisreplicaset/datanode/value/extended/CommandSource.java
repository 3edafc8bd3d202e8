package io.redisreplicaset.datanode.value.extended;

import org.jspecify.annotations.Nullable;

/// The commands that rebuild one value under a key that does not exist, for a plain AOF or a slot migration.
public interface CommandSource {
    /// The approximate size of a command. Only a part that cannot be split, such as a key, makes it larger.
    int PIECE_BYTES = 32 * 1024;

    /// Returns the arguments of the next command, or null after the last one.
    byte @Nullable [][] next();
}
