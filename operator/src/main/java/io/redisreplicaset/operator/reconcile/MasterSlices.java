package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.MasterSlice;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;

/// The EndpointSlices through which the masters' Services lead. Replaced only in the version that was read, and never
/// by somebody who knows of a lower epoch: so two operators end at the same address.
final class MasterSlices {
    private static final int TRIES = 5;

    private final KubernetesClient client;
    private final InformerEventSource<EndpointSlice, RedisReplicaSet> cache;
    private final OperatorMetrics metrics;

    MasterSlices(
            KubernetesClient client,
            InformerEventSource<EndpointSlice, RedisReplicaSet> cache,
            OperatorMetrics metrics) {
        this.client = client;
        this.cache = cache;
        this.metrics = metrics;
    }

    /// The node that clients are led to, as far as the cache knows; an empty name for none.
    String leadsTo(RedisReplicaSet set, List<Pod> pods) {
        return cache.get(id(set))
                .flatMap(slice -> MasterSlice.leadsTo(slice, pods))
                .orElse("");
    }

    private static ResourceID id(RedisReplicaSet set) {
        return new ResourceID(
                Names.masterSlice(set.getMetadata().getName()),
                set.getMetadata().getNamespace());
    }

    /// Leads clients to a pod that has an address.
    ///
    /// @param pods of the set
    /// @throws IllegalStateException a slice of that name is not this set's, or others write it all the time
    void lead(RedisReplicaSet set, Pod pod, List<Pod> pods, long epoch) {
        Optional<EndpointSlice> present = cache.get(id(set));
        for (int tries = 0; tries < TRIES; tries++) {
            present.ifPresent(
                    slice -> ChildObjects.refuseForeign(slice, set.getMetadata().getUid()));
            boolean isDone = present.filter(slice -> MasterSlice.stays(slice, pod, pods, epoch))
                    .isPresent();
            if (isDone || write(MasterSlice.of(set, pod, epoch), present)) {
                return;
            }
            // The cache is behind: somebody has written, made or deleted it.
            present = Optional.ofNullable(
                    client.resource(MasterSlice.of(set, pod, epoch)).get());
        }
        throw new IllegalStateException(
                "EndpointSlice " + Names.masterSlice(set.getMetadata().getName()) + " was changed " + TRIES
                        + " times while it was written");
    }

    /// Empties a slice whose pod is gone and gets no successor: the address will be given to a stranger's pod.
    void forgetGoneMaster(RedisReplicaSet set, List<Pod> pods) {
        Optional<EndpointSlice> stale = cache.get(id(set))
                .filter(slice -> slice.hasOwnerReferenceFor(set.getMetadata().getUid()))
                .filter(slice ->
                        slice.getEndpoints() != null && !slice.getEndpoints().isEmpty())
                .filter(slice -> MasterSlice.leadsTo(slice, pods).isEmpty());
        // After a conflict the informer brings the newer slice, and with it another pass.
        stale.ifPresent(slice -> write(slice.edit().withEndpoints(List.of()).build(), stale));
    }

    /// @return whether it was written; if not, it is not as it was thought to be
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
            if (refused.getCode() == HttpURLConnection.HTTP_CONFLICT
                    || refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return false;
            }
            throw refused;
        }
    }
}
