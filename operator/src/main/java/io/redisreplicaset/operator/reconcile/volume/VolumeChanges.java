package io.redisreplicaset.operator.reconcile.volume;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redisreplicaset.operator.api.PersistenceSpec;
import io.redisreplicaset.operator.api.ReclaimPolicy;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.EphemeralStorage;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodePods;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PvcName;
import io.redisreplicaset.operator.desired.PvcRequest;
import io.redisreplicaset.operator.desired.SetIdentity;
import io.redisreplicaset.operator.desired.SteadyState;
import io.redisreplicaset.operator.topology.model.MemberChanges;
import io.redisreplicaset.operator.topology.plan.StandIn;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Compares the data volumes and password Secrets of a set's pods with its spec, and finds the PVCs that a finished
/// change has left. Pure.
public record VolumeChanges(RedisReplicaSet set, MemberPvcs pvcs, List<Pod> pods) {
    /// Returns what the rolling update has to change.
    public MemberChanges pending() {
        PersistenceSpec spec = set.getSpec().persistence();
        Set<String> adding = names(pod -> spec.enabled() && hasEmptyDir(pod));
        boolean getsLess = !adding.isEmpty()
                || pods.stream()
                        .flatMap(pod -> pvcOf(pod).stream())
                        .anyMatch(pvc -> PvcRequest.needsShrinking(set, pvc));
        return new MemberChanges(
                adding,
                names(pod -> pvcOf(pod)
                        .filter(pvc -> PvcRequest.needsReplacement(set, pvc))
                        .isPresent()),
                names(pod -> NodePods.mountsOtherPassword(set, pod)),
                getsLess ? Optional.of(limitOf(spec)) : Optional.empty());
    }

    private MemberChanges.VolumeLimit limitOf(PersistenceSpec spec) {
        long maxDataBytes = PvcRequest.bytes(spec.size()) / EphemeralStorage.neededBytes(set.getSpec(), 1);
        return new MemberChanges.VolumeLimit(String.valueOf(spec.size()), maxDataBytes);
    }

    /// Returns how many data nodes may need a PVC now. That includes a [StandIn] that has yet to be created.
    public int members() {
        int replicas = set.getSpec().replicas();
        return replicas == 1 && pending().needsStandIn(Names.node(pvcs.set(), 0)) ? StandIn.MEMBERS : replicas;
    }

    /// Returns the PVCs that the rest of the change will mount, in the order of their data nodes.
    List<PvcName> nextPvcs() {
        MemberChanges changes = pending();
        return IntStream.range(0, members())
                .boxed()
                .flatMap(ordinal -> {
                    String node = Names.node(pvcs.set(), ordinal);
                    PvcName current = pvcs.current(ordinal);
                    if (changes.replacingVolume().contains(node)) {
                        return Stream.of(pvcs.named(current.toString()).isPresent() ? current.next() : current);
                    }
                    boolean isStandIn = set.getSpec().persistence().enabled()
                            && ordinal >= set.getSpec().replicas();
                    return isStandIn || changes.addingVolume().contains(node) ? Stream.of(current) : Stream.empty();
                })
                .toList();
    }

    /// Returns the PVCs that are left over but not yet labelled as replaced: that of a stand-in, and those of a set
    /// whose persistence was switched off again.
    List<PersistentVolumeClaim> abandoned() {
        return unused(pvc -> !MemberPvcs.isReplaced(pvc)
                && (set.getSpec().persistence().enabled()
                        ? Annotations.get(pvc, MemberPvcs.STAND_IN).isPresent()
                                && set.getSpec().replicas() == 1
                        : PvcRequest.isAcceptedBy(set, pvc)));
    }

    /// Returns the PVCs that `replacedVolumePolicy` lets the operator delete now.
    List<PersistentVolumeClaim> deletable() {
        return unused(pvc -> set.getSpec().persistence().enabled()
                && set.getSpec().persistence().replacedVolumePolicy() == ReclaimPolicy.DELETE
                && MemberPvcs.isLeftBySpecChange(pvc)
                && SetIdentity.on(pvc).equals(Optional.of(SetIdentity.of(set))));
    }

    private List<PersistentVolumeClaim> unused(Predicate<PersistentVolumeClaim> filter) {
        return pvcs.pvcs().stream()
                .filter(pvc -> !pvc.isMarkedForDeletion() && filter.test(pvc) && isFinished())
                .toList();
    }

    /// Whether each member has the data on the storage that it keeps. The status says so, but can lag behind the
    /// pods.
    private boolean isFinished() {
        RedisReplicaSetStatus status = set.getStatus();
        return SteadyState.holds(status)
                && Objects.equals(set.getMetadata().getGeneration(), status.observedGeneration())
                && pods.size() == set.getSpec().replicas()
                && pods.stream()
                        .allMatch(pod -> !pod.isMarkedForDeletion()
                                && Readiness.isPodReady(pod)
                                && (set.getSpec().persistence().enabled()
                                        ? pvcOf(pod).filter(this::stays).isPresent()
                                        : hasEmptyDir(pod)));
    }

    private boolean stays(PersistentVolumeClaim pvc) {
        return !pvcs.endsWithItsPod(pvc.getMetadata().getName()) && !PvcRequest.needsReplacement(set, pvc);
    }

    private Optional<PersistentVolumeClaim> pvcOf(Pod pod) {
        return NodeVolumes.mountedBy(pod).flatMap(pvcs::named);
    }

    private static boolean hasEmptyDir(Pod pod) {
        return NodeVolumes.mountedBy(pod).isEmpty();
    }

    private Set<String> names(Predicate<Pod> filter) {
        return pods.stream()
                .filter(filter)
                .map(pod -> pod.getMetadata().getName())
                .collect(Collectors.toSet());
    }
}
