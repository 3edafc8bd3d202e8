package io.redisreplicaset.operator.reconcile.pod;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeContainer;
import io.redisreplicaset.operator.desired.PodResize;
import io.redisreplicaset.operator.desired.SharedMemory;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.reconcile.informer.PodEventSource;
import io.redisreplicaset.operator.reconcile.informer.PodWriteCache;
import io.redisreplicaset.operator.reconcile.kube.ApiErrors;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.kube.OwnerChecks;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads pods from the informer cache and writes them to the API server. Writes are visible to reads immediately.
public final class SetPods {
    private final OperatorEnvironment env;
    private final KubernetesClient client;
    private final PodEventSource cache;
    private final PodWriteCache overlay;

    public SetPods(OperatorEnvironment env, PodEventSource cache, PodWriteCache overlay) {
        this.env = env;
        this.client = env.client();
        this.cache = cache;
        this.overlay = overlay;
    }

    public List<Pod> of(RedisReplicaSet set) {
        String name = set.getMetadata().getName();
        String uid = set.getMetadata().getUid();
        return labelled(set).stream()
                .filter(pod -> PodNodes.isNodeOf(name, uid, pod))
                .toList();
    }

    /// All pods with the set's labels, whatever their owner.
    public List<Pod> labelled(RedisReplicaSet set) {
        List<Pod> cached = cache.labelled(set);
        return overlay.over(
                cached, set.getMetadata().getNamespace(), set.getMetadata().getName());
    }

    /// Reads from the API server the pods that have the set's labels and a data node's name, whatever their owner.
    ///
    /// Asks for each possible name. To list by label, an API server may read every pod of the namespace from etcd,
    /// which takes seconds if there are thousands.
    public List<Pod> readUncached(RedisReplicaSet set) {
        String name = set.getMetadata().getName();
        var pods = client.pods().inNamespace(set.getMetadata().getNamespace());
        var labels = Labels.selector(name).entrySet();
        return IntStream.range(0, Bounds.MAX_REPLICAS)
                .mapToObj(ordinal -> pods.withName(Names.node(name, ordinal)).get())
                .filter(Objects::nonNull)
                .filter(pod -> pod.getMetadata().getLabels().entrySet().containsAll(labels))
                .toList();
    }

    public Optional<Pod> of(RedisReplicaSet set, String node) {
        return of(set).stream()
                .filter(pod -> pod.getMetadata().getName().equals(node))
                .findFirst();
    }

    /// Creates the pod unless it already exists.
    ///
    /// @throws IllegalStateException if a pod with this name has another owner
    public void create(Pod pod) {
        try {
            Pod complete = SharedMemory.hideFromSidecars(
                    PodSecurityIds.fitted(client, pod),
                    trial -> client.resource(trial).dryRun().create());
            Pod created = client.resource(complete).create();
            env.metrics().wrote("pod");
            overlay.wrote(created);
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw refused;
            }
            Pod present = client.resource(pod).get();
            if (present != null && !present.isMarkedForDeletion()) {
                String setUid =
                        pod.getMetadata().getOwnerReferences().getFirst().getUid();
                OwnerChecks.refuseForeign(present, setUid);
            }
        }
    }

    /// Patches the pod's labels and annotations; a null value removes the key. Does nothing if the pod was deleted or
    /// re-created.
    public void relabel(Pod pod, Map<String, @Nullable String> labels, Map<String, @Nullable String> annotations) {
        patchMetadata(pod, Map.of("labels", labels, "annotations", annotations));
    }

    /// Sets the pod's revision label. With a placeholder value the pod looks outdated, so the rolling update
    /// replaces it.
    public void setRevision(Pod pod, String revision) {
        Map<String, @Nullable String> annotations = new HashMap<>();
        // Remove this annotation to disable in-place resizing. A resize would set the revision label back to up to
        // date, and the pod would not be replaced. A pod that is up to date gets the annotation back.
        annotations.put(PodResize.BASE_REVISION, null);
        relabel(pod, Map.of(Labels.REVISION, revision), annotations);
    }

    public void setOwners(Pod pod, List<OwnerReference> owners) {
        patchMetadata(pod, Map.of("ownerReferences", owners));
    }

    private void patchMetadata(Pod pod, Map<String, ?> fields) {
        Map<String, Object> metadata = new LinkedHashMap<>(fields);
        // Include the UID, so that the API server rejects the patch if the pod was re-created under the same name.
        metadata.put("uid", pod.getMetadata().getUid());
        try {
            Pod patched = env.patch(pod, Map.of("metadata", metadata));
            env.metrics().wrote("pod");
            overlay.wrote(patched);
        } catch (KubernetesClientException refused) {
            if (!ApiErrors.isStale(refused)) {
                throw refused;
            }
        }
    }

    /// Resizes the data node's container in place; the kubelet applies the change.
    ///
    /// @return the API server's error, as on Kubernetes before 1.33; empty on success
    Optional<String> resize(Pod pod, ResourceRequirements resources) {
        Map<String, Object> container = Map.of("name", NodeContainer.NAME, "resources", resources);
        // Include the UID, so that the API server rejects the resize if the pod was re-created under the same name.
        Map<String, Object> metadata = Map.of("uid", pod.getMetadata().getUid());
        Map<String, Object> spec = Map.of("containers", List.of(container));
        String patch = client.getKubernetesSerialization().asJson(Map.of("metadata", metadata, "spec", spec));
        try {
            overlay.wrote(client.resource(pod)
                    .subresource("resize")
                    .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch));
            env.metrics().wrote("pod");
            return Optional.empty();
        } catch (KubernetesClientException refused) {
            return Optional.of(PlainReason.of(refused));
        }
    }

    /// Deletes the pod gracefully, conditional on its UID.
    public void delete(Pod pod) {
        delete(pod, new DeleteOptionsBuilder());
    }

    /// Deletes the pod with at least this grace period. The one in a pod's spec cannot be raised.
    public void delete(Pod pod, long minGraceSeconds) {
        long own = Objects.requireNonNullElse(pod.getSpec().getTerminationGracePeriodSeconds(), 0L);
        delete(pod, new DeleteOptionsBuilder().withGracePeriodSeconds(Math.max(own, minGraceSeconds)));
    }

    /// Force-deletes the pod, conditional on its UID. Its process may still be running.
    public void forceDelete(Pod pod) {
        delete(pod, new DeleteOptionsBuilder().withGracePeriodSeconds(0L));
    }

    private void delete(Pod pod, DeleteOptionsBuilder options) {
        DeleteOptions condition = options.withNewPreconditions()
                .withUid(pod.getMetadata().getUid())
                .endPreconditions()
                .build();
        String path = "/api/v1/namespaces/" + pod.getMetadata().getNamespace() + "/pods/"
                + pod.getMetadata().getName();
        try {
            String left = client.raw(path, "DELETE", condition);
            env.metrics().wrote("pod");
            if (left != null) {
                overlay.wrote(client.getKubernetesSerialization().unmarshal(left, Pod.class));
            }
        } catch (KubernetesClientException refused) {
            if (!ApiErrors.isStale(refused)) {
                throw refused;
            }
        }
    }
}
