package io.redisreplicaset.operator.reconcile.service;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.FormerMasters;
import io.redisreplicaset.operator.desired.MasterEndpointSlice;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.Ownership;
import io.redisreplicaset.operator.desired.UserMetadata;
import io.redisreplicaset.operator.reconcile.kube.ApiErrors;
import io.redisreplicaset.operator.reconcile.kube.OwnerChecks;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Maintains the EndpointSlices that route clients to the master. Each records the master's epoch. Updates are
/// conditional on the resourceVersion and never lower that epoch, so two concurrent operators end up with the same
/// address.
public final class MasterEndpointSlices {
    private static final int TRIES = 5;

    private final KubernetesClient client;
    private final InformerEventSource<EndpointSlice, RedisReplicaSet> cache;
    private final OperatorMetrics metrics;

    public MasterEndpointSlices(
            KubernetesClient client,
            InformerEventSource<EndpointSlice, RedisReplicaSet> cache,
            OperatorMetrics metrics) {
        this.client = client;
        this.cache = cache;
        this.metrics = metrics;
    }

    /// Returns the data node to which the cached EndpointSlices route all IP families, or an empty string.
    public String routedNode(RedisReplicaSet set, List<Pod> pods) {
        List<EndpointSlice> slices = cached(set);
        return pods.stream()
                .filter(pod -> {
                    List<String> led = slices.stream()
                            .filter(slice -> MasterEndpointSlice.targetPod(slice, List.of(pod))
                                    .isPresent())
                            .map(slice -> slice.getMetadata().getName())
                            .toList();
                    return !led.isEmpty() && led.containsAll(MasterEndpointSlice.names(set, pod));
                })
                .map(pod -> pod.getMetadata().getName())
                .findFirst()
                .orElse("");
    }

    /// Whether the set has ever had a master's address in an EndpointSlice, which then keeps its epoch.
    public boolean wasRouted(RedisReplicaSet set) {
        return cached(set).stream()
                .anyMatch(slice -> slice.hasOwnerReferenceFor(set) && MasterEndpointSlice.epoch(slice) > 0);
    }

    private List<EndpointSlice> cached(RedisReplicaSet set) {
        String setName = set.getMetadata().getName();
        return Stream.concat(Names.masterSlices(setName).stream(), Names.externalSlices(setName).stream())
                .flatMap(
                        name -> cache.get(new ResourceID(name, set.getMetadata().getNamespace())).stream())
                .toList();
    }

    /// Routes the master Service to a pod, which must have an IP address.
    ///
    /// @param pods all pods of the set
    /// @param failed the master that a failover replaces; it is dropped, so that proxies reset its connections
    /// @throws IllegalStateException if the EndpointSlice does not belong to this set, or updates keep conflicting
    public void routeTo(RedisReplicaSet set, Pod pod, List<Pod> pods, long epoch, Optional<String> failed) {
        List<Pod> live = pods.stream()
                .filter(each -> !failed.equals(Optional.of(each.getMetadata().getName())))
                .toList();
        for (EndpointSlice wanted : MasterEndpointSlice.of(set, pod, epoch)) {
            replace(set, wanted, live, slice -> MasterEndpointSlice.shouldKeep(slice, pod, pods, epoch));
        }
    }

    private void replace(RedisReplicaSet set, EndpointSlice wanted, List<Pod> live, Predicate<EndpointSlice> stays) {
        Optional<EndpointSlice> present = cache.get(ResourceID.fromResource(wanted));
        for (int tries = 0; tries < TRIES; tries++) {
            present.ifPresent(slice -> OwnerChecks.requireOwnOrOrphan(client, set, slice));
            EndpointSlice next = present.map(slice -> FormerMasters.carriedOver(wanted, slice, live))
                    .orElse(wanted);
            if (present.filter(stays).isPresent() || write(forRouting(next, present), present)) {
                return;
            }
            // The cache is stale: another writer updated, created or deleted the EndpointSlice.
            present = Optional.ofNullable(client.resource(wanted).get());
        }
        throw new IllegalStateException("EndpointSlice " + wanted.getMetadata().getName()
                + " could not be updated after " + TRIES + " conflicts with another writer");
    }

    /// Returns the desired EndpointSlice with the user's labels and annotations left as they are.
    /// [MetadataReconciler] updates those separately, so that a label which the API server rejects cannot block
    /// routing to a new master.
    private static EndpointSlice forRouting(EndpointSlice desired, Optional<EndpointSlice> present) {
        return desired.edit()
                .withMetadata(present.map(slice -> UserMetadata.unchanged(desired.getMetadata(), slice.getMetadata()))
                        .orElse(desired.getMetadata()))
                .build();
    }

    /// Empties EndpointSlices that were copied or restored from a backup, and still point to the original replica
    /// set's master.
    ///
    /// @param pods all pods with this replica set's labels, whatever their owner
    public void clearCopiedAddresses(RedisReplicaSet set, List<Pod> pods) {
        // After a conflict the informer delivers the newer EndpointSlice, which triggers another reconcile.
        cached(set).stream()
                .filter(slice ->
                        slice.getEndpoints() != null && !slice.getEndpoints().isEmpty())
                .filter(slice -> !slice.hasOwnerReferenceFor(set) || leavesNamespace(slice))
                .filter(slice -> MasterEndpointSlice.targetPod(slice, pods).isEmpty())
                .forEach(copied -> write(copied.edit().withEndpoints(List.of()).build(), Optional.of(copied)));
    }

    private static boolean leavesNamespace(EndpointSlice slice) {
        return slice.getEndpoints().stream()
                .flatMap(endpoint -> Stream.ofNullable(endpoint.getTargetRef()))
                .anyMatch(target -> !slice.getMetadata().getNamespace().equals(target.getNamespace()));
    }

    /// Adopts orphaned EndpointSlices, and adds the label that excludes them from cluster backups where it is
    /// missing. Their endpoints are unchanged.
    ///
    /// @param pods all pods with this replica set's labels, whatever their owner
    public void adopt(RedisReplicaSet set, List<Pod> pods) {
        for (EndpointSlice slice : cached(set)) {
            boolean isOrphan = Ownership.isOrphan(set, slice);
            boolean lacksLabel = !slice.getMetadata().getLabels().containsKey(MasterEndpointSlice.NO_BACKUP_LABEL);
            if (isOrphan || (lacksLabel && slice.hasOwnerReferenceFor(set))) {
                ObjectMetaBuilder metadata =
                        slice.getMetadata().edit().addToLabels(MasterEndpointSlice.NO_BACKUP_LABEL, "true");
                if (isOrphan) {
                    OwnerChecks.requireLive(client, set);
                    metadata.withOwnerReferences(Ownership.afterAdoption(set, slice));
                    if (MasterEndpointSlice.targetPod(slice, pods).isEmpty()) {
                        // It may be the copy of another set's EndpointSlice, so its epoch proves nothing.
                        metadata.removeFromAnnotations(MasterEndpointSlice.EPOCH);
                    }
                }
                write(slice.edit().withMetadata(metadata.build()).build(), Optional.of(slice));
            }
        }
    }

    /// Empties EndpointSlices whose pod is gone and will not be replaced, because an unrelated pod may reuse its IP.
    public void clearDeletedMaster(RedisReplicaSet set, List<Pod> pods) {
        // After a conflict the informer delivers the newer EndpointSlice, which triggers another reconcile.
        cached(set).stream()
                .filter(slice -> slice.hasOwnerReferenceFor(set.getMetadata().getUid()))
                .filter(slice ->
                        slice.getEndpoints() != null && !slice.getEndpoints().isEmpty())
                .filter(slice -> MasterEndpointSlice.targetPod(slice, pods).isEmpty())
                .forEach(stale -> write(stale.edit().withEndpoints(List.of()).build(), Optional.of(stale)));
    }

    /// Removes the former masters that are not among the `live` pods.
    public void pruneFormerMasters(RedisReplicaSet set, List<Pod> live) {
        // After a conflict the informer delivers the newer EndpointSlice, which triggers another reconcile.
        for (EndpointSlice slice : cached(set)) {
            if (slice.hasOwnerReferenceFor(set)) {
                FormerMasters.pruned(slice, live).ifPresent(pruned -> write(pruned, Optional.of(slice)));
            }
        }
    }

    /// Empties the EndpointSlices of external access that was turned off, whose addresses would otherwise go stale. The
    /// operator may not delete EndpointSlices.
    public void clearObsolete(RedisReplicaSet set) {
        cached(set).stream()
                .filter(slice -> slice.hasOwnerReferenceFor(set) && MasterEndpointSlice.isObsolete(set, slice))
                .filter(slice ->
                        slice.getEndpoints() != null && !slice.getEndpoints().isEmpty())
                .forEach(slice -> write(slice.edit().withEndpoints(List.of()).build(), Optional.of(slice)));
    }

    /// Creates the EndpointSlice, or updates the existing one if its resourceVersion still matches.
    ///
    /// @return false if the write failed because `present` is stale
    private boolean write(EndpointSlice wanted, Optional<EndpointSlice> present) {
        ResourceID id = ResourceID.fromResource(wanted);
        try {
            if (present.isPresent()) {
                String version = present.get().getMetadata().getResourceVersion();
                EndpointSlice updated =
                        client.resource(wanted).lockResourceVersion(version).update();
                cache.handleRecentResourceUpdate(id, updated, present.get());
            } else {
                cache.handleRecentResourceCreate(id, client.resource(wanted).create());
            }
            metrics.wrote("endpointslice");
            return true;
        } catch (KubernetesClientException refused) {
            if (ApiErrors.isStale(refused)) {
                return false;
            }
            throw refused;
        }
    }
}
