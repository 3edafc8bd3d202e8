package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.DefaultResources;
import io.redisreplicaset.operator.desired.MemorySizing;
import io.redisreplicaset.operator.desired.MeshProtocols;
import io.redisreplicaset.operator.desired.NodeImage;
import io.redisreplicaset.operator.desired.NodePods;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.PodFields;
import io.redisreplicaset.operator.desired.PodRevision;
import io.redisreplicaset.operator.desired.PvcRequest;
import io.redisreplicaset.operator.reconcile.placement.PodMembers;
import io.redisreplicaset.operator.reconcile.pod.PodDryRun;
import io.redisreplicaset.operator.reconcile.pod.PodDryRunGate;
import io.redisreplicaset.operator.reconcile.pod.PodNodes;
import io.redisreplicaset.operator.reconcile.secret.TlsReconciler;
import io.redisreplicaset.operator.reconcile.volume.VolumeReplacer;
import io.redisreplicaset.operator.topology.model.MemberChanges;
import io.redisreplicaset.operator.topology.model.RestartLimits;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Builds the pod that a data node gets if it is created now, and tries it out before a rolling update.
record NewPods(ReconcileContext cluster, SetStatusWriter status, TlsReconciler tls) {
    /// Returns the container image that a data node's pod gets if it is created now.
    String image(RedisReplicaSet set) {
        return NodeImage.of(set.getSpec(), status.stored().getStatus(), cluster.dataNodeImage());
    }

    String revision(RedisReplicaSet set) {
        return PodRevision.of(set.getSpec(), image(set), tls.setup(set));
    }

    Pod newPod(RedisReplicaSet set, int ordinal) {
        Pod pod = NodePods.pod(set, ordinal, NodeRole.JOINING, image(set), tls.setup(set));
        MeshProtocols.declareOn(pod);
        return PodMembers.movable(
                DefaultResources.addTo(pod, set.getSpec(), status.stored().getStatus()));
    }

    /// If a pod or its volume is outdated, starts a server-side dry run of the replacement. Does not block.
    ///
    /// @param hasPassword whether the Secret that a new pod mounts has a valid password
    void dryRunNextPod(RedisReplicaSet set, PodDryRunGate dryRunGate, VolumeReplacer volumes, boolean hasPassword) {
        String revision = revision(set);
        MemberChanges changes = volumes.changes(set).pending();
        List<Pod> pods = cluster.pods().of(set);
        List<Pod> outdated = pods.stream()
                .filter(pod -> !PodNodes.node(pod, revision).revision().equals(revision)
                        || changes.needsNewVolume(pod.getMetadata().getName()))
                .toList();
        if (outdated.isEmpty()) {
            dryRunGate.reset();
            return;
        }
        Pod next = newPod(set, 0);
        String field = set.getSpec().podTemplate() == null ? "spec" : "spec.podTemplate";
        Set<String> uids = pods.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        Optional<String> ofSecret = Optional.of(NodeSecret.reference(set))
                .filter(_ -> !hasPassword && outdated.stream().anyMatch(pod -> NodePods.mountsOtherPassword(set, pod)))
                .map(secret -> "spec.auth.secretRef: expected a Secret " + secret.name()
                        + " with a password in the key " + secret.key() + ", but could not read one");
        dryRunGate.run(
                new PodDryRunGate.Inputs(revision, uids, PvcRequest.of(set), hasPassword),
                () -> ofSecret.or(() -> PodDryRun.refusal(cluster.env().client(), next, outdated)
                                .map(why -> field + ": expected a pod that the API server accepts, got: " + why))
                        .map(PodDryRunGate.Result::refused)
                        .orElseGet(() -> new PodDryRunGate.Result(
                                volumes.refusal(set).map(RolloutGates.Hold.VolumeRefused::new),
                                memory(PodDryRun.admitted(cluster.env().client(), next)))));
    }

    private static Optional<RestartLimits.Memory> memory(Pod pod) {
        return PodFields.nodeContainer(pod)
                .map(container -> container.getResources())
                .map(resources -> resources.getLimits().get("memory"))
                .map(limit -> limit.getNumericalAmount().longValue() >> 20)
                .map(mib -> new RestartLimits.Memory(mib, MemorySizing.CURRENT.maxMemoryMibFor(mib)));
    }

    /// Chooses the default resource requests for a new replica set, and stores them in its status before the
    /// first pod is created.
    void chooseDefaultResources(RedisReplicaSet set, ResourceRequests requests) {
        // A running set must not wait for a status write here, ahead of the failover logic.
        if (!requests.areDue(set, status.stored().getStatus())) {
            return;
        }
        status.store.update(stored -> {
            if (!requests.areDue(set, stored)) {
                return stored;
            }
            Pod pod = NodePods.pod(set, 0, NodeRole.JOINING, image(set), tls.setup(set));
            return stored.toBuilder()
                    .defaultResources(requests.choose(set, stored, pod))
                    .build();
        });
    }
}
