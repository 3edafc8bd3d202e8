package io.redisreplicaset.operator.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SetCondition;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// A set that `restore` has created, and the operator fills from a [RestorePoint].
///
/// @param acceptsWarning whether `status.origin.warning` is no reason to fail
record RestoredSet(TargetSet set, RestorePoint point, boolean acceptsWarning) {
    /// Prefixes the plugin's own labels and annotations. The operator reads any key of its domain as a request.
    static final String PREFIX = "kubectl-rrs/";

    /// How long a restore may stay blocked. A pod that waits for its volume or a Kubernetes node also blocks it.
    private static final Duration BLOCKED_LIMIT = Duration.ofSeconds(90);

    /// Creates a set, or only lets the API server check it.
    static void create(NamedSet named, ObjectNode manifest, boolean isDryRun) {
        KubernetesClient client = named.client();
        client.genericKubernetesResources(ResourceDefinitionContext.fromResourceType(
                        manifest.path("kind").asText().equals(RedisShardedSet.KIND)
                                ? RedisShardedSet.class
                                : RedisReplicaSet.class))
                .inNamespace(named.namespace())
                .resource(client.getKubernetesSerialization().convertValue(manifest, GenericKubernetesResource.class))
                .dryRun(isDryRun)
                .create();
    }

    /// Waits until the set serves the requested data, and returns the record of the restore.
    OriginStatus await(RestoreProgress progress) throws PluginException, InterruptedException {
        AtomicLong lastUnblocked = new AtomicLong(System.nanoTime());
        progress.await(() -> {
            TargetSet now = set.reread();
            ImportingSet summary = ImportingSet.of(now);
            Optional<SetCondition> restored = now.status().condition(ConditionType.RESTORED);
            String reason = restored.map(SetCondition::reason).orElse("");
            String message = set.name() + ": "
                    + restored.filter(condition -> !condition.holds() && summary.phase() != Phase.INVALID)
                            .map(SetCondition::message)
                            .orElse(summary.phase() == null ? "Waiting for the operator" : summary.phaseReason());
            if (!reason.equals(Reason.RESTORE_BLOCKED.word())) {
                lastUnblocked.set(System.nanoTime());
            }
            if (summary.phase() == Phase.INVALID
                    || reason.equals(Reason.RESTORE_SKIPPED.word())
                    || System.nanoTime() - lastUnblocked.get() > BLOCKED_LIMIT.toNanos()) {
                throw new PluginException(message);
            }
            boolean isDone = now.status().holds(ConditionType.RESTORED)
                    && (ShardMasters.obstacle(now).isEmpty() || hasLostData(now));
            return isDone ? Optional.empty() : Optional.of(message);
        });
        return verify();
    }

    /// Fails unless the set has all of the requested data. A set without volumes or replicas loses it with its pod, so
    /// call this again before each step that relies on the data.
    OriginStatus verify() throws PluginException {
        TargetSet now = set.reread();
        OriginStatus origin = now.status().origin();
        if (origin == null) {
            throw new PluginException(set.name() + " has no status.origin, so its data cannot be checked. Upgrade the"
                    + " operator and its CRDs, which must be newer than 0.4.0");
        }
        if (!point.isRecordedIn(origin)) {
            throw new PluginException(
                    set.name() + " has other data than " + point.description() + ". " + origin.sentence());
        }
        if (hasLostData(now)) {
            throw new PluginException(set.name() + " has lost data since it was restored");
        }
        if (!origin.warning().isEmpty() && !acceptsWarning) {
            throw new PluginException("the restored data may not be what you want. " + origin.warning()
                    + " To use it anyway, add --accept-warning");
        }
        return origin;
    }

    /// An ordinary Async failover loses only writes of clients, not restored data.
    static boolean hasLostData(TargetSet set) {
        return Stream.concat(
                        Stream.ofNullable(set.lastDataLoss()),
                        set.replicaSets().stream()
                                .flatMap(each ->
                                        Stream.ofNullable(each.getStatus().lastDataLoss())))
                .anyMatch(loss -> !Objects.equals(loss.replicatedLossEpoch(), 0L));
    }
}
