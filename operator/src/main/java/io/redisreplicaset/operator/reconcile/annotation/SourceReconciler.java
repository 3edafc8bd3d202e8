package io.redisreplicaset.operator.reconcile.annotation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.api.SourceSpec;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.coordinator.SetRuntime;
import io.redisreplicaset.operator.coordinator.SourceSync;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.secret.NamedSecrets;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.topology.model.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Manages replication from the external Redis server in `spec.source`. Reads that server's credentials from Secrets,
/// and the user's requests from annotations. Call only from the reconcile thread.
public final class SourceReconciler {
    /// The maximum age of the cached Secrets: just under the one-minute reconcile interval of an idle set.
    private static final Duration REREAD_AFTER = Duration.ofSeconds(50);

    /// How often the external server's Secrets are reread while replication from it fails. The interval is short
    /// because the user may be fixing a Secret.
    private static final Duration REREAD_FAILING_AFTER = Duration.ofSeconds(5);

    private final NamedSecrets secrets;
    private final InstantSource clock;
    private final SourceSync sourceSync;
    private @Nullable Reading last;
    private boolean isFailing;

    /// The annotations to act on. Any that the user adds while the spec is invalid are left out until it is valid
    /// again.
    private Map<String, String> annotations = Map.of();

    private record Reading(SourceSpec source, SourceAccess access, Instant at) {}

    public SourceReconciler(SetRuntime runtime, OperatorEnvironment env) {
        this.secrets = new NamedSecrets(env.client(), env.metrics());
        this.clock = env.steadyClock();
        this.sourceSync = new SourceSync(runtime, clock);
    }

    /// Returns when replication from the external server must next be checked, but no later than `latest`.
    public Instant nextReconcileAt(Instant latest) {
        Instant reread = clock.instant().plus(REREAD_FAILING_AFTER);
        return sourceSync.nextReconcile(isFailing && reread.isBefore(latest) ? reread : latest);
    }

    /// Runs one reconcile of the replication from the external Redis server.
    ///
    /// @param judged the resource with its last valid spec
    /// @param stored the resource read directly from the API server, because a cache may still show a removed
    ///     annotation
    /// @param isRefused whether the current spec is invalid. New request annotations are then postponed, because
    ///     they may be meant for a different server named in that spec
    public SourceSync.Result reconcile(
            RedisReplicaSet judged, RedisReplicaSet stored, ClusterView view, boolean isRefused) {
        long generation = judged.getMetadata().getGeneration();
        if (!isRefused && stored.getMetadata().getGeneration() != generation) {
            // The spec has changed since it was validated, so wait for the next reconcile. Otherwise an annotation
            // meant for the new spec could be applied to the old one.
            return SourceSync.Result.NOTHING;
        }
        Map<String, String> given = new HashMap<>(Annotations.of(stored));
        if (isRefused) {
            given.entrySet().retainAll(annotations.entrySet());
        }
        annotations = given;
        DesiredSource desired = DesiredSource.of(
                judged.getSpec().source(), annotations, source -> named(judged, access(judged, source)));
        SourceSync.Result result = sourceSync.reconcile(view, desired, stored.getStatus(), generation);
        SourceStatus after = result.describe().apply(stored.getStatus()).source();
        isFailing = after != null && after.state() == SourceState.FAILING;
        return result;
    }

    /// All shards close the source under the name and UID of their sharded set.
    private static SourceAccess named(RedisReplicaSet set, SourceAccess access) {
        ObjectMeta metadata = set.getMetadata();
        ShardSpec shard = set.getSpec().shard();
        if (shard == null) {
            return access.onBehalfOf(metadata.getNamespace(), metadata.getName(), Optional.empty())
                    .ofResource(metadata.getUid());
        }
        Optional<String> uid = metadata.getOwnerReferences().stream()
                .filter(owner -> owner.getKind().equals(HasMetadata.getKind(RedisShardedSet.class)))
                .map(OwnerReference::getUid)
                .findFirst();
        return access.onBehalfOf(metadata.getNamespace(), shard.of(), uid);
    }

    private SourceAccess access(RedisReplicaSet set, SourceSpec source) {
        Instant now = clock.instant();
        Optional<Reading> same =
                Optional.ofNullable(last).filter(reading -> reading.source().equals(source));
        Duration age = isFailing ? REREAD_FAILING_AFTER : REREAD_AFTER;
        if (same.isPresent() && same.get().at().plus(age).isAfter(now)) {
            return same.get().access();
        }
        SourceAccess access;
        try {
            access = SourceAccess.of(source, (name, key) -> secrets.entry(set, name, key));
        } catch (KubernetesClientException failed) {
            access = same.map(Reading::access).orElseGet(() -> new SourceAccess.Lacking(PlainReason.of(failed)));
        }
        last = new Reading(source, access, now);
        return access;
    }
}
