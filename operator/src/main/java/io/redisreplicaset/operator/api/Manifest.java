package io.redisreplicaset.operator.api;

import java.util.List;
import java.util.function.Consumer;

/// The result of parsing a `RedisReplicaSet` YAML file without an API server.
///
/// Rejects everything that `kubectl apply` would reject, and also unknown fields, which are probably typos.
public sealed interface Manifest extends AnyManifest {
    /// A valid manifest, with defaults applied.
    record Accepted(RedisReplicaSet set) implements Manifest {}

    /// An invalid manifest, with at least one validation error.
    record Refused(List<Problem> problems) implements Manifest {
        public Refused {
            problems = List.copyOf(problems);
        }
    }

    /// Parses YAML or JSON text that has exactly one `RedisReplicaSet` among its documents and list items.
    static Manifest read(String yaml) {
        return read(yaml, _ -> {});
    }

    /// Like [#read(String)]. Objects of other kinds are ignored, and reported to `leftOut` as `Kind/name`.
    static Manifest read(String yaml, Consumer<String> leftOut) {
        return AnyManifest.read(yaml, leftOut) instanceof Manifest manifest
                ? manifest
                : new Refused(List.of(new Problem("kind", "RedisReplicaSet", RedisShardedSet.KIND)));
    }
}
