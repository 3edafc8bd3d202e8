package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.kube.StatusWriter;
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
    private final StatusWriter<RedisReplicaSetSpec, RedisReplicaSetStatus, RedisReplicaSet> statuses;
    private volatile boolean isGone;

    SetStore(OperatorEnvironment env, SetReference reference) {
        this.client = env.client();
        this.reference = reference;
        this.metrics = env.metrics();
        this.statuses = new StatusWriter<>(env, RedisReplicaSet::new, RedisReplicaSetStatus.class);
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
        return statuses.complete(set);
    }

    /// Whether a request has shown that the set is deleted or being deleted. The informer learns that later.
    boolean isGone() {
        return isGone;
    }

    /// Whether writing this status would achieve nothing.
    boolean isUpToDate(RedisReplicaSet read, RedisReplicaSetStatus status) {
        return status.equals(read.getStatus()) && !statuses.isRetryDue(read);
    }

    /// Replaces the status if the resource is unchanged since it was read.
    ///
    /// @return the updated resource, or empty on a conflict
    Optional<RedisReplicaSet> replaceStatus(RedisReplicaSet read, RedisReplicaSetStatus status) {
        try {
            Optional<RedisReplicaSet> stored = statuses.replace(read, status);
            stored.ifPresent(_ -> metrics.wrote("status"));
            return stored;
        } catch (KubernetesClientException refused) {
            isGone = refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
            throw refused;
        }
    }
}
