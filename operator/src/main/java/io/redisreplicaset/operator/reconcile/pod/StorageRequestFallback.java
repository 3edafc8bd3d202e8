package io.redisreplicaset.operator.reconcile.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.desired.DefaultStorageRequest;
import io.redisreplicaset.operator.reconcile.kube.ApiErrors;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Creates the pods of one set with their [DefaultStorageRequest], or without it where admission or the scheduler
/// objects.
/// The user did not ask for that request, so it must never keep a pod from running. Thread-safe.
public final class StorageRequestFallback {
    /// The status codes with which webhooks, quotas, LimitRanges and validation refuse a pod.
    private static final Set<Integer> REFUSALS = Set.of(400, 403, 422);

    private final SetPods pods;
    private final OperatorEnvironment env;

    /// The data nodes whose next pod gets no request.
    private final Set<String> unschedulable = ConcurrentHashMap.newKeySet();

    public StorageRequestFallback(OperatorEnvironment env, SetPods pods) {
        this.pods = pods;
        this.env = env;
    }

    /// Creates a pod.
    ///
    /// @param pod the pod without the request
    public void create(RedisReplicaSet set, RedisReplicaSetStatus status, Pod pod) {
        String node = pod.getMetadata().getName();
        Optional<Pod> requesting = DefaultStorageRequest.addTo(pod, set.getSpec(), status);
        if (requesting.isEmpty() || unschedulable.contains(node)) {
            pods.create(pod);
            unschedulable.remove(node);
            return;
        }
        try {
            pods.create(requesting.get());
        } catch (KubernetesClientException failed) {
            if (!REFUSALS.contains(failed.getCode())) {
                throw failed;
            }
            pods.create(pod);
            report(set, node, ApiErrors.messageOf(failed));
        }
    }

    /// Deletes the pods that cannot be scheduled with the request, so that they are re-created without it.
    public void replaceUnschedulable(RedisReplicaSet set) {
        for (Pod pod : pods.of(set)) {
            if (!pod.isMarkedForDeletion() && DefaultStorageRequest.preventsScheduling(pod)) {
                unschedulable.add(pod.getMetadata().getName());
                pods.delete(pod);
                report(set, pod.getMetadata().getName(), "no suitable Kubernetes node has that much left");
            }
        }
    }

    private void report(RedisReplicaSet set, String node, String why) {
        env.emit(
                set,
                Reason.STORAGE_REQUEST_OMITTED,
                node + " is created without the default request for ephemeral-storage: " + why,
                node);
    }
}
