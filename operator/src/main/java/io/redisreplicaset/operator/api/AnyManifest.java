package io.redisreplicaset.operator.api;

import java.util.function.Consumer;

/// The result of parsing a file that may hold either kind of set. It is separate from [Manifest], because a new case
/// there would break its callers' exhaustive switches.
public sealed interface AnyManifest permits Manifest, AnyManifest.Sharded {
    /// A valid manifest of a `RedisShardedSet`, with defaults applied.
    record Sharded(RedisShardedSet set) implements AnyManifest {}

    /// Like [Manifest#read(String)], but also accepts a `RedisShardedSet`.
    static AnyManifest read(String yaml) {
        return read(yaml, _ -> {});
    }

    /// Like [Manifest#read(String, Consumer)], but also accepts a `RedisShardedSet`.
    static AnyManifest read(String yaml, Consumer<String> leftOut) {
        return read(yaml, leftOut, _ -> {});
    }

    /// Like [#read(String, Consumer)]. Each field that has no effect because it is empty is reported to `warnings`.
    static AnyManifest read(String yaml, Consumer<String> leftOut, Consumer<String> warnings) {
        return new ManifestReader().read(yaml, leftOut, warnings);
    }
}
