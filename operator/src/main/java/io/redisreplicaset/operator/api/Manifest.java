package io.redisreplicaset.operator.api;

import java.util.List;

/// The result of parsing a `RedisReplicaSet` YAML file without an API server.
///
/// Rejects everything that `kubectl apply` would reject, and also unknown fields, which are probably typos.
public sealed interface Manifest {
    /// A valid manifest, with defaults applied.
    ///
    /// @param leftOut the file's other objects, as `Kind/name`; they are not validated
    record Accepted(RedisReplicaSet set, List<String> leftOut) implements Manifest {
        public Accepted {
            leftOut = List.copyOf(leftOut);
        }

        public Accepted(RedisReplicaSet set) {
            this(set, List.of());
        }
    }

    /// An invalid manifest, with at least one validation error.
    record Refused(List<Problem> problems) implements Manifest {
        public Refused {
            problems = List.copyOf(problems);
        }
    }

    /// Parses YAML or JSON text that has exactly one `RedisReplicaSet` among its documents and list items.
    static Manifest read(String yaml) {
        return new ManifestReader().read(yaml);
    }
}
