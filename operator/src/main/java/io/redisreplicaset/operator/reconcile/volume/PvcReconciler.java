package io.redisreplicaset.operator.reconcile.volume;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.ReclaimPolicy;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PvcName;
import io.redisreplicaset.operator.desired.PvcRequest;
import io.redisreplicaset.operator.desired.SetIdentity;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.reconcile.informer.SetEventSources;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.resource.VolumePlan;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.DiskSpace;
import io.redisreplicaset.operator.topology.plan.StandIn;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Manages the PVCs of data nodes. A PVC is created with its pod, outlives it, and is expanded with the spec. It is
/// deleted with the set or on scale-down only if the reclaim policy says so.
public final class PvcReconciler {
    private static final String STORAGE = "storage";

    /// The PVC annotation with the size in bytes that the operator last requested. If the PVC's request differs, it
    /// was set outside the operator, and the operator never lowers it.
    private static final String RESIZED_TO = RedisReplicaSet.GROUP + "/resized-to";

    private final OperatorEnvironment env;
    private final SetEventSources sources;

    public PvcReconciler(OperatorEnvironment env, SetEventSources sources) {
        this.env = env;
        this.sources = sources;
    }

    /// Creates the PVC for a data node's new pod, unless the PVC already exists.
    ///
    /// The PVCs are read from the API server, because a stale cache could put the new pod on a volume that the old
    /// pod still writes to.
    ///
    /// @return the PVC's name; empty if persistence is disabled
    public Optional<PvcName> create(RedisReplicaSet set, int ordinal) {
        if (!set.getSpec().persistence().enabled()) {
            return Optional.empty();
        }
        String setName = set.getMetadata().getName();
        MemberPvcs present =
                new MemberPvcs(setName, env.list(set, PersistentVolumeClaim.class, Labels.selector(setName)));
        PvcName name = present.current(ordinal);
        if (present.named(name.toString()).isEmpty()) {
            create(set, name, present);
        }
        return Optional.of(name);
    }

    /// Creates a PVC, and returns false if it already exists.
    boolean create(RedisReplicaSet set, PvcName name, MemberPvcs present) {
        return env.writeUnlessConflict(
                "persistentvolumeclaim", env.client().resource(desired(set, name, present))::create);
    }

    /// Builds a new PVC, at least as large as the set's smallest volume in use: it must hold the same data, and the
    /// existing volumes may have grown beyond the size in the spec. Volumes that are to shrink do not count.
    PersistentVolumeClaim desired(RedisReplicaSet set, PvcName name, MemberPvcs present) {
        PersistentVolumeClaim wanted = NodeVolumes.pvc(set, name).orElseThrow();
        Map<String, String> annotations = wanted.getMetadata().getAnnotations();
        annotations.put(PvcRequest.ANNOTATION, PvcRequest.of(set));
        annotations.put(PvcRequest.ACCEPTED_FOR, PvcRequest.of(set));
        if (name.ordinal() >= set.getSpec().replicas()) {
            annotations.put(MemberPvcs.STAND_IN, "true");
        }
        present.lostPredecessor(name).ifPresent(lost -> annotations.put(MemberPvcs.REPLACES, lost));
        var resources = wanted.getSpec().getResources();
        smallestBytes(set, present)
                .filter(smallest -> smallest > bytes(resources.getRequests()))
                .ifPresent(smallest ->
                        resources.setRequests(Map.of(STORAGE, new Quantity(VolumePlan.quantity(smallest)))));
        return wanted;
    }

    private static Optional<Long> smallestBytes(RedisReplicaSet set, MemberPvcs pvcs) {
        return IntStream.range(0, Math.max(set.getSpec().replicas(), StandIn.MEMBERS))
                .mapToObj(ordinal -> pvcs.named(pvcs.current(ordinal).toString()))
                .flatMap(Optional::stream)
                .filter(pvc -> PvcRequest.isBound(pvc) && !PvcRequest.needsShrinking(set, pvc))
                .map(PvcRequest::usableBytes)
                .min(Comparator.naturalOrder());
    }

    /// Deletes the PVC only if it has not changed since it was read: it may have got a volume meanwhile.
    ///
    /// @return whether it was deleted
    boolean deleteUnchanged(PersistentVolumeClaim pvc) {
        try {
            boolean existed = !env.client()
                    .resource(pvc)
                    .lockResourceVersion(pvc.getMetadata().getResourceVersion())
                    .delete()
                    .isEmpty();
            env.metrics().wrote("persistentvolumeclaim");
            return existed;
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw refused;
            }
            return false;
        }
    }

    /// Returns the set's PVCs from the informer cache.
    public MemberPvcs of(RedisReplicaSet set) {
        return new MemberPvcs(set.getMetadata().getName(), sources.pvcs.getSecondaryResources(set));
    }

    /// Sets the PVC's [Labels#REPLACED] label to `why`, or removes it if `why` is null. Also adds the replica set's
    /// labels, so that the operator can later find a PVC that the user created.
    public void markReplaced(RedisReplicaSet set, String pvc, @Nullable String why) {
        Map<String, @Nullable String> labels =
                new HashMap<>(Labels.selector(set.getMetadata().getName()));
        labels.put(Labels.MANAGED_BY, Labels.OPERATOR);
        labels.put(Labels.REPLACED, why);
        patchMetadata(set, pvc, Map.of("labels", labels));
    }

    public void markMovedFrom(RedisReplicaSet set, String pvc, String host) {
        patchMetadata(set, pvc, Map.of("annotations", Map.of(MemberPvcs.MOVED_FROM, host)));
    }

    private void patchMetadata(RedisReplicaSet set, String pvc, Map<String, ?> metadata) {
        String patch = env.client().getKubernetesSerialization().asJson(Map.of("metadata", metadata));
        env.client()
                .persistentVolumeClaims()
                .inNamespace(set.getMetadata().getNamespace())
                .withName(pvc)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
        env.metrics().wrote("persistentvolumeclaim");
    }

    /// Deletes a data node's PVC on scale-down, if the reclaim policy is Delete.
    public void delete(RedisReplicaSet set, int ordinal) {
        if (set.getSpec().persistence().reclaimPolicy() == ReclaimPolicy.DELETE) {
            current(set, ordinal).ifPresent(existingPvc -> {
                env.client().resource(existingPvc).delete();
                env.metrics().wrote("persistentvolumeclaim");
            });
        }
    }

    /// Reconciles the owner references and annotations of existing PVCs with the spec.
    ///
    /// @return an obstacle for each PVC update that the API server rejected
    List<Obstacle> reconcile(RedisReplicaSet set) {
        List<Obstacle> refusals = new ArrayList<>();
        for (PersistentVolumeClaim existingPvc : sources.pvcs.getSecondaryResources(set)) {
            PvcName.parse(set.getMetadata().getName(), existingPvc.getMetadata().getName()).stream()
                    .filter(_ -> !isOfOtherSet(set, existingPvc))
                    .flatMap(name -> NodeVolumes.pvc(set, name).stream())
                    .map(wanted -> accepting(set, wanted, existingPvc))
                    .forEach(wanted -> change(existingPvc, difference(wanted, existingPvc), refusals::add));
        }
        return refusals.stream().sorted(Comparator.comparing(Obstacle::failure)).toList();
    }

    /// Whether an earlier set of this name left the PVC. An owner reference would have it deleted with this set.
    static boolean isOfOtherSet(RedisReplicaSet set, PersistentVolumeClaim pvc) {
        return SetIdentity.on(pvc).filter(id -> !id.equals(SetIdentity.of(set))).isPresent();
    }

    /// Adds [PvcRequest#ACCEPTED_FOR] to the desired PVC, if the actual one meets the spec or stays regardless. A
    /// stand-in's PVC remains one unless the set is scaled up.
    private static PersistentVolumeClaim accepting(
            RedisReplicaSet set, PersistentVolumeClaim wanted, PersistentVolumeClaim actual) {
        if (set.getSpec().replicas() == 1) {
            wanted.getMetadata().getAnnotations().put(MemberPvcs.STAND_IN, "true");
        }
        if (PvcRequest.isBound(actual) && !PvcRequest.needsReplacement(set, actual)) {
            wanted.getMetadata().getAnnotations().put(PvcRequest.ACCEPTED_FOR, PvcRequest.of(set));
        }
        return wanted;
    }

    /// Returns the bound volumes of the desired data nodes. An unbound PVC has no capacity and cannot be resized.
    List<VolumePlan.Volume> volumes(RedisReplicaSet set, ClusterView view) {
        List<VolumePlan.Volume> volumes = new ArrayList<>();
        for (int ordinal = 0; ordinal < view.intent().replicas(); ordinal++) {
            String node = view.intent().name(ordinal);
            current(set, ordinal)
                    .filter(PvcRequest::isBound)
                    .ifPresent(existingPvc -> volumes.add(new VolumePlan.Volume(
                            existingPvc.getMetadata().getName(),
                            view.record().isMaster(node),
                            PvcRequest.requestedBytes(existingPvc),
                            bytes(existingPvc.getStatus().getCapacity()),
                            view.fresh(node)
                                    .map(status -> status.disk().space())
                                    .orElse(DiskSpace.UNKNOWN),
                            Objects.toString(existingPvc.getSpec().getStorageClassName(), ""),
                            existingPvc.isMarkedForDeletion(),
                            hasOwnRequest(existingPvc),
                            PvcRequest.needsReplacement(set, existingPvc))));
        }
        return volumes;
    }

    /// The larger of the request and the capacity of a member's PVC. A provisioner that enforces no size may never
    /// report an expansion, and with any other the file system is the limit.
    Optional<Long> sizeBytes(RedisReplicaSet set, int ordinal) {
        return current(set, ordinal)
                .filter(PvcRequest::isBound)
                .map(pvc -> Math.max(
                        PvcRequest.requestedBytes(pvc), bytes(pvc.getStatus().getCapacity())));
    }

    private static boolean hasOwnRequest(PersistentVolumeClaim pvc) {
        return String.valueOf(PvcRequest.requestedBytes(pvc))
                .equals(pvc.getMetadata().getAnnotations().get(RESIZED_TO));
    }

    private static long bytes(Map<String, Quantity> amounts) {
        return PvcRequest.bytes(amounts.get(STORAGE));
    }

    /// Changes the PVC's storage request to the planned size.
    ///
    /// @return the error message if the API server rejected the change
    List<Obstacle> grow(RedisReplicaSet set, VolumePlan.Growth growth) {
        String bytes = String.valueOf(PvcRequest.bytes(new Quantity(growth.size())));
        Map<String, Object> patch = Map.of(
                "metadata", Map.of("annotations", Map.of(RESIZED_TO, bytes)),
                "spec", Map.of("resources", Map.of("requests", Map.of(STORAGE, growth.size()))));
        Optional<PersistentVolumeClaim> existingPvc =
                sources.pvcs.get(new ResourceID(growth.pvc(), set.getMetadata().getNamespace()));
        List<Obstacle> refusals = new ArrayList<>();
        if (existingPvc.isPresent() && change(existingPvc.get(), patch, refusals::add)) {
            env.emit(set, Reason.VOLUME_RESIZING, growth.pvc() + " is being resized to " + growth.size());
        }
        return refusals;
    }

    /// Applies a JSON merge patch unless the PVC is terminating, and returns whether the PVC was patched.
    private boolean change(PersistentVolumeClaim actual, Map<String, Object> patch, Consumer<Obstacle> refusal) {
        if (patch.isEmpty() || actual.getMetadata().getDeletionTimestamp() != null) {
            return false;
        }
        try {
            PersistentVolumeClaim patched = env.patch(actual, patch);
            env.metrics().wrote("persistentvolumeclaim");
            sources.pvcs.handleRecentResourceUpdate(ResourceID.fromResource(patched), patched, actual);
            return true;
        } catch (KubernetesClientException refused) {
            // Report the rejection instead of throwing, so that a StorageClass without volume expansion does not fail
            // the reconcile.
            String name = actual.getMetadata().getName();
            refusal.accept(Obstacle.of("PVC " + name + " cannot be changed: " + PlainReason.of(refused)));
            return false;
        }
    }

    /// Returns the merge patch for a PVC; empty if nothing differs. Sizes are handled by [VolumePlan].
    static Map<String, Object> difference(PersistentVolumeClaim wanted, PersistentVolumeClaim actual) {
        Map<String, Object> metadata = new LinkedHashMap<>();
        List<OwnerReference> owners = wanted.getMetadata().getOwnerReferences();
        boolean sameOwners =
                Objects.equals(uids(owners), uids(actual.getMetadata().getOwnerReferences()));
        if (!sameOwners) {
            metadata.put("ownerReferences", owners);
        }
        // The PVCs of an adopted set predate its sharded set.
        String shardedSet = wanted.getMetadata().getLabels().get(Labels.SHARDED_SET);
        if (shardedSet != null
                && !shardedSet.equals(actual.getMetadata().getLabels().get(Labels.SHARDED_SET))) {
            metadata.put("labels", Map.of(Labels.SHARDED_SET, shardedSet));
        }
        Map<String, @Nullable String> annotations = new HashMap<>();
        Stream.of(NodeVolumes.UNFINISHED_RESTORE, MemberPvcs.STAND_IN)
                .filter(key -> Annotations.get(actual, key).isPresent()
                        && Annotations.get(wanted, key).isEmpty())
                .forEach(key -> annotations.put(key, null));
        Annotations.get(wanted, PvcRequest.ACCEPTED_FOR)
                .filter(request ->
                        !Annotations.get(actual, PvcRequest.ACCEPTED_FOR).equals(Optional.of(request)))
                .ifPresent(request -> annotations.put(PvcRequest.ACCEPTED_FOR, request));
        if (!annotations.isEmpty()) {
            metadata.put("annotations", annotations);
        }
        return metadata.isEmpty() ? Map.of() : Map.of("metadata", metadata);
    }

    private static List<String> uids(List<OwnerReference> owners) {
        return owners.stream().map(OwnerReference::getUid).toList();
    }

    private Optional<PersistentVolumeClaim> current(RedisReplicaSet set, int ordinal) {
        MemberPvcs pvcs = of(set);
        return pvcs.named(pvcs.current(ordinal).toString())
                .filter(_ -> set.getSpec().persistence().enabled());
    }
}
