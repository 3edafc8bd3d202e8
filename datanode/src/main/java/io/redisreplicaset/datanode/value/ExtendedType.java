package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.value.extended.CommandSource;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.FieldSource;
import io.redisreplicaset.datanode.value.extended.InvalidValueException;

/// A data type that Redis implements as a module, such as JSON. An implementation has no state.
public interface ExtendedType {
    /// The first byte of each value's root allocation, from 1 to 127. It is never stored on disk.
    int code();

    /// The nine characters that TYPE returns, and that identify the type in an RDB.
    String name();

    /// The version of the RDB format that [#fields] writes.
    int rdbVersion();

    /// The name of the type in messages, such as `JSON`.
    String displayName();

    /// The word that a replica announces if it can hold this type, such as `json`.
    String capability();

    /// Creates a view of a stored value, for the main thread.
    ExtendedValue open(ValueParts parts, int root, CollectionValue.Holder holder);

    /// Returns the RDB fields of a value, which must not change meanwhile. They are also its digest, so equal values
    /// must give equal fields, however they are laid out in memory. The snapshot thread may call this.
    FieldSource fields(DataReader data, int root);

    /// Returns the commands that rebuild a value, which must not change meanwhile. The snapshot thread may call this.
    CommandSource commands(DataReader data, int root, byte[] key);

    /// Returns a builder of one value from its RDB fields.
    ///
    /// @throws InvalidValueException if this version of the format is not supported
    ValueBuilder builder(ValueParts parts, int rdbVersion);

    /// Returns a sink that accepts the same fields as [#builder], but stores nothing.
    ///
    /// @throws InvalidValueException if this version of the format is not supported
    FieldSink validator(int rdbVersion);
}
