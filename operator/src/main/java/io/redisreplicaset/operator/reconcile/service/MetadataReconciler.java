package io.redisreplicaset.operator.reconcile.service;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.MasterEndpointSlice;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PvcName;
import io.redisreplicaset.operator.desired.UserMetadata;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.informer.SetEventSources;
import io.redisreplicaset.operator.reconcile.kube.ApiErrors;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Applies changes of `spec.inheritedMetadata` and `spec.pvcMetadata` to existing PVCs and EndpointSlices, which are
/// not written with server-side apply.
record MetadataReconciler(OperatorEnvironment env, SetEventSources sources) {

    /// Updates the user-defined metadata of the set's PVCs and EndpointSlices.
    ///
    /// @return a message for each object whose change the API server refused
    List<Obstacle> reconcile(RedisReplicaSet set) {
        List<Obstacle> refusals = new ArrayList<>();
        for (PersistentVolumeClaim pvc : sources.pvcs.getSecondaryResources(set)) {
            PvcName.parse(set.getMetadata().getName(), pvc.getMetadata().getName())
                    .flatMap(name -> NodeVolumes.pvc(set, name))
                    .flatMap(desired -> UserMetadata.updated(desired.getMetadata(), pvc.getMetadata()))
                    .flatMap(metadata -> write(pvc, sources.pvcs, () -> patch(pvc, metadata)))
                    .ifPresent(refusals::add);
        }
        for (EndpointSlice slice : sources.slices.getSecondaryResources(set)) {
            ObjectMeta desired = MasterEndpointSlice.metadata(
                            set, slice.getMetadata().getName())
                    .build();
            UserMetadata.updated(desired, slice.getMetadata())
                    .filter(_ -> slice.hasOwnerReferenceFor(set))
                    .flatMap(metadata -> write(
                            slice,
                            sources.slices,
                            () -> env.client()
                                    .resource(
                                            slice.edit().withMetadata(metadata).build())
                                    .lockResourceVersion(metadata.getResourceVersion())
                                    .update()))
                    .ifPresent(refusals::add);
        }
        return refusals.stream().sorted(Comparator.comparing(Obstacle::failure)).toList();
    }

    private PersistentVolumeClaim patch(PersistentVolumeClaim pvc, ObjectMeta metadata) {
        Map<String, Object> changes = Map.of(
                "resourceVersion", metadata.getResourceVersion(),
                "labels", mergePatch(pvc.getMetadata().getLabels(), metadata.getLabels()),
                "annotations", mergePatch(pvc.getMetadata().getAnnotations(), metadata.getAnnotations()));
        return env.patch(pvc, Map.of("metadata", changes));
    }

    /// Builds the JSON merge patch that turns `from` into `to`. A null value removes a key.
    private static Map<String, @Nullable String> mergePatch(Map<String, String> from, Map<String, String> to) {
        Map<String, @Nullable String> patch = new HashMap<>();
        from.keySet().forEach(key -> patch.put(key, null));
        patch.putAll(to);
        return patch;
    }

    /// Sends an update and stores the result in the informer cache. Returns the error message if it is rejected.
    ///
    /// @param request must fail if the object is newer than the cached one
    private <T extends HasMetadata> Optional<Obstacle> write(
            T cached, InformerEventSource<T, RedisReplicaSet> cache, Supplier<T> request) {
        try {
            cache.handleRecentResourceUpdate(ResourceID.fromResource(cached), request.get(), cached);
            env.metrics().wrote(cached.getKind().toLowerCase(Locale.ROOT));
            return Optional.empty();
        } catch (KubernetesClientException refused) {
            // Do not report a conflict or a missing object: the informer will deliver the change, and a later reconcile
            // retries.
            return ApiErrors.isStale(refused) ? Optional.empty() : Optional.of(ApiErrors.obstacle(cached, refused));
        }
    }
}
