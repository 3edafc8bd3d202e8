package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.net.HttpURLConnection;
import java.util.Optional;

/// Accesses the RedisReplicaSet resource, the authoritative state: reads are uncached, and writes are conditional on
/// the resourceVersion.
final class SetStore {
    private final KubernetesClient client;
    private final SetReference reference;
    private final OperatorMetrics metrics;

    private volatile boolean isGone;

    SetStore(KubernetesClient client, SetReference reference, OperatorMetrics metrics) {
        this.client = client;
        this.reference = reference;
        this.metrics = metrics;
    }

    /// Reads the set from the API server, bypassing the cache.
    ///
    /// @throws IllegalStateException if the set was deleted or re-created
    RedisReplicaSet read() {
        RedisReplicaSet set = client.resources(RedisReplicaSet.class)
                .inNamespace(reference.namespace())
                .withName(reference.name())
                .get();
        if (set == null || !reference.uid().equals(set.getMetadata().getUid())) {
            isGone = true;
            throw new IllegalStateException("the RedisReplicaSet was deleted");
        }
        isGone = set.isMarkedForDeletion();
        return set;
    }

    /// Whether a request has shown that the set is deleted or being deleted. The informer learns that later.
    boolean isGone() {
        return isGone;
    }

    /// Replaces the status if the resource is unchanged since it was read.
    ///
    /// @return the updated resource, or empty on a conflict
    Optional<RedisReplicaSet> replaceStatus(RedisReplicaSet read, RedisReplicaSetStatus status) {
        RedisReplicaSet next = new RedisReplicaSet();
        // The metadata carries the resourceVersion, which makes the update conditional.
        next.setMetadata(read.getMetadata());
        next.setSpec(read.getSpec());
        next.setStatus(status);
        try {
            RedisReplicaSet stored = client.resource(next).updateStatus();
            metrics.wrote("status");
            return Optional.of(stored);
        } catch (KubernetesClientException refused) {
            if (refused.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return Optional.empty();
            }
            isGone = refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
            throw refused;
        }
    }
}
