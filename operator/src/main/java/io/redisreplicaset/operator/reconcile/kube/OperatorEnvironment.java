package io.redisreplicaset.operator.reconcile.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.archive.LossAdvice;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import io.redisreplicaset.operator.telemetry.SetEvents;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.net.HttpURLConnection;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The operator's Kubernetes client, Event recorder, metrics and clocks.
///
/// @param steadyClock a monotonic clock, for timeouts and delays
/// @param wallClock for user-visible times, and for comparing with API server timestamps
public record OperatorEnvironment(
        KubernetesClient client,
        SetEvents events,
        OperatorMetrics metrics,
        InstantSource steadyClock,
        InstantSource wallClock) {
    public void emit(BackupSubject set, Reason reason, String message) {
        emit(set, reason, message, Optional.empty());
    }

    /// Emits an Event about one data node.
    public void emit(BackupSubject set, Reason reason, String message, String node) {
        emit(set, reason, message, Optional.of(node));
    }

    /// Emits an Event. One that reports a loss also gets the time to restore from the set's archive.
    public void emit(BackupSubject set, Reason reason, String message, Optional<String> node) {
        SetStatus status = switch (set) {
            case RedisReplicaSet single -> single.getStatus();
            case RedisShardedSet sharded -> sharded.getStatus();
        };
        events.emit(SetReference.of(set), reason, LossAdvice.inEvent(reason, message, status), node);
    }

    /// Lists objects in the set's namespace, bypassing the cache.
    public <T extends HasMetadata> List<T> list(HasMetadata set, Class<T> kind, Map<String, String> labels) {
        String namespace = set.getMetadata().getNamespace();
        return client.resources(kind)
                .inNamespace(namespace)
                .withLabels(labels)
                .list()
                .getItems();
    }

    /// Sends a JSON merge patch, in which null removes a key. It does not count the write.
    public <T extends HasMetadata> T patch(T object, Map<String, ?> patch) {
        String json = client.getKubernetesSerialization().asJson(patch);
        return client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), json);
    }

    /// Runs an API write, and counts it in the metrics under `kind`.
    ///
    /// @return false on 409 Conflict
    public boolean writeUnlessConflict(String kind, Runnable write) {
        try {
            write.run();
            metrics.wrote(kind);
            return true;
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw refused;
            }
            return false;
        }
    }
}
