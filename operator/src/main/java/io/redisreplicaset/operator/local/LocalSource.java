package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SourceSpec;
import io.redisreplicaset.operator.coordinator.SetRuntime;
import io.redisreplicaset.operator.coordinator.SourceSync;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.topology.model.ClusterView;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Replicates from an external Redis server (`spec.source`) under `rrs local`. One-shot command annotations, such as
/// the cut-over request, cannot be removed from the user's manifest file, so an executed one is ignored until the file
/// is saved again. Confined to the reconcile thread.
final class LocalSource {
    private final SourceSync sourceSync;
    private final UnaryOperator<SourceAccess> naming;
    private final Set<String> usedUp = new HashSet<>();
    private long generation;
    private Map<String, String> lastAnnotations = Map.of();

    LocalSource(SetRuntime runtime, InstantSource clock, UnaryOperator<SourceAccess> naming) {
        this.naming = naming;
        sourceSync = new SourceSync(runtime, clock);
    }

    /// Returns an error if `spec.source` refers to a Secret, which local mode does not support.
    static Optional<Problem> problem(@Nullable SourceSpec spec) {
        return Optional.ofNullable(spec)
                .filter(source -> access(source) instanceof SourceAccess.Lacking)
                .map(_ -> new Problem(
                        "spec.source", "no Secret reference (rrs local does not support Secrets)", "a Secret name"));
    }

    private static SourceAccess access(SourceSpec source) {
        return SourceAccess.of(source, (_, _) -> Optional.empty());
    }

    Instant nextReconcile(Instant latest) {
        return sourceSync.nextReconcile(latest);
    }

    /// Runs one reconcile of the replication from the external server in `spec.source`.
    ///
    /// @param stored the current status
    /// @param wakeup called to request another reconcile immediately
    SourceSync.Result reconcile(RedisReplicaSet set, ClusterView view, RedisReplicaSetStatus stored, Runnable wakeup) {
        Map<String, String> annotations = new HashMap<>(Annotations.of(set));
        if (generation != set.getMetadata().getGeneration() || !annotations.equals(lastAnnotations)) {
            generation = set.getMetadata().getGeneration();
            lastAnnotations = new HashMap<>(annotations);
            usedUp.clear();
        }
        annotations.keySet().removeAll(usedUp);
        DesiredSource desired =
                DesiredSource.of(set.getSpec().source(), annotations, source -> naming.apply(access(source)));
        SourceSync.Result result = sourceSync.reconcile(view, desired, stored, generation);
        result.usedUp().ifPresent(annotation -> {
            usedUp.add(annotation);
            wakeup.run();
        });
        return result;
    }
}
