package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.value.extended.FieldSink;

/// Builds one value from its RDB fields, possibly over several event-loop iterations. It reserves its own memory, so
/// each method may throw `MemoryRefusedException`. After any exception, the caller calls [#discard].
public interface ValueBuilder extends FieldSink {
    /// Returns the value after [#end]. It is not yet stored under a key.
    ExtendedValue value();

    /// Frees whatever was built.
    void discard();
}
