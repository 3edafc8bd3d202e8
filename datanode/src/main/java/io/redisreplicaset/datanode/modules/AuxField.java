package io.redisreplicaset.datanode.modules;

import java.nio.ByteBuffer;

/// One field of a module's aux record in an RDB.
public sealed interface AuxField {
    /// A signed or unsigned integer.
    record Int(long value) implements AuxField {}

    /// A float or a double. No decoder needs its value.
    record Real() implements AuxField {}

    /// @param start the string, or only the first part of a long one. It is borrowed
    record Text(ByteBuffer start) implements AuxField {}
}
