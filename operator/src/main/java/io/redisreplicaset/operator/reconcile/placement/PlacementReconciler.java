package io.redisreplicaset.operator.reconcile.placement;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PodSpread;
import io.redisreplicaset.operator.placement.FaultDomains;
import io.redisreplicaset.operator.placement.LostMembers;
import io.redisreplicaset.operator.placement.LostMembers.Decision;
import io.redisreplicaset.operator.placement.Member;
import io.redisreplicaset.operator.placement.Rebalancer;
import io.redisreplicaset.operator.reconcile.informer.KubernetesNode;
import io.redisreplicaset.operator.reconcile.informer.KubernetesNodeEventSource;
import io.redisreplicaset.operator.reconcile.kube.BackgroundApiWrite;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.SetPods;
import io.redisreplicaset.operator.reconcile.volume.MemberPvcs;
import io.redisreplicaset.operator.reconcile.volume.PvcReconciler;
import io.redisreplicaset.operator.topology.model.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Replaces pods on failed Kubernetes nodes, spreads out pods that share a node or zone, and reports both. The
/// decisions are made in the package `placement`. Call only from the reconcile thread.
public final class PlacementReconciler {
    /// The revision label given to a pod that should move to another Kubernetes node. It matches no spec, so the
    /// rolling update replaces the pod with its usual safety checks.
    private static final String MOVING = "moving";

    /// How long a Kubernetes node must have been ready before a pod is moved to it.
    private static final Duration MIN_HOST_READY_TIME = Duration.ofSeconds(15);

    private final OperatorEnvironment env;
    private final SetPods setPods;
    private final PvcReconciler pvcReconciler;
    private final KubernetesNodeEventSource kubernetesNodes;
    private final BackgroundApiWrite writes;
    private final LostMembers lostMembers = new LostMembers();
    private final Rebalancer rebalancer = new Rebalancer();

    private List<Decision> decisions = List.of();
    private Optional<SetCondition> faultTolerance = Optional.empty();
    private Instant nextChange = Instant.MAX;
    private Set<String> reported = Set.of();

    public PlacementReconciler(
            OperatorEnvironment env,
            SetPods setPods,
            PvcReconciler pvcReconciler,
            KubernetesNodeEventSource kubernetesNodes,
            BackgroundApiWrite writes) {
        this.env = env;
        this.setPods = setPods;
        this.pvcReconciler = pvcReconciler;
        this.kubernetesNodes = kubernetesNodes;
        this.writes = writes;
    }

    public void reconcile(RedisReplicaSet set, ClusterView view, Phase phase) {
        Map<String, Pod> pods = setPods.of(set).stream()
                .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), Function.identity()));
        MemberPvcs pvcs = pvcReconciler.of(set);
        List<Member> members = pods.values().stream()
                .map(pod -> PodMembers.of(pod, NodeVolumes.mountedBy(pod).flatMap(pvcs::named), kubernetesNodes::named))
                .sorted(Comparator.comparing(Member::name))
                .toList();
        Function<Member, Pod> podOf = member -> Objects.requireNonNull(pods.get(member.name()));
        FaultDomains domains = new FaultDomains(view, members, isMultiZone(members));
        faultTolerance = Optional.of(domains.condition(set.getMetadata().getGeneration()));
        decisions = lostMembers.decide(view, members, set.getSpec().nodeFailure());
        recordFindings(set, phase);

        nextChange = Instant.MAX;
        List<Runnable> changes = new ArrayList<>();
        for (Decision decision : decisions) {
            switch (decision) {
                case Decision.Wait wait -> wait.until().ifPresent(this::wakeAt);
                case Decision.Replace replace ->
                    changes.add(() -> replace(set, podOf.apply(replace.member()), replace));
            }
        }
        for (Member member : members) {
            member.pvc()
                    .filter(pvc ->
                            pvcs.named(pvc).filter(MemberPvcs::isReplaced).isPresent())
                    .filter(_ -> !view.changes().replacingVolume().contains(member.name()))
                    .filter(_ -> hasReturned(podOf.apply(member), view))
                    .ifPresent(pvc -> changes.add(() -> pvcReconciler.markReplaced(set, pvc, null)));
        }
        if (isIdle(view, phase) && domains.isConcentrated()) {
            Pod any = podOf.apply(members.getFirst());
            rebalancer
                    .next(
                            domains,
                            destinations(any, view),
                            PodSpread.coversZones(any),
                            set.getSpec().nodeFailure())
                    .ifPresent(move -> changes.add(() -> move(set, podOf.apply(move.member()), move)));
        }
        writes.runAll(set, changes);
    }

    private boolean isMultiZone(List<Member> members) {
        return Stream.concat(
                                members.stream().map(Member::zone),
                                kubernetesNodes.all().stream().map(KubernetesNode::zone))
                        .flatMap(Optional::stream)
                        .distinct()
                        .limit(2)
                        .count()
                > 1;
    }

    /// Whether a pod that was about to be replaced, because its Kubernetes node failed, is responding again. If so,
    /// it keeps its PVC.
    private static boolean hasReturned(Pod pod, ClusterView view) {
        return !pod.isMarkedForDeletion()
                && !MOVING.equals(pod.getMetadata().getLabels().get(Labels.REVISION))
                && view.fresh(pod.getMetadata().getName()).isPresent();
    }

    private static boolean isIdle(ClusterView view, Phase phase) {
        return phase == Phase.RUNNING
                && view.record().unfinished().isEmpty()
                && view.holders(view.record().config()) == view.intent().replicas()
                && view.observed().nodes().stream()
                        .allMatch(node -> node.isReady() && !node.deleting() && view.isUpToDate(node));
    }

    private List<Rebalancer.Destination> destinations(Pod pod, ClusterView view) {
        Instant stableBefore = env.wallClock().instant().minus(MIN_HOST_READY_TIME);
        Map<Boolean, List<KubernetesNode>> byStability = kubernetesNodes.all().stream()
                .filter(host -> host.readySince().isPresent() && NodeConstraints.admit(pod.getSpec(), host))
                .sorted(Comparator.comparing(KubernetesNode::name))
                .collect(Collectors.partitioningBy(
                        host -> host.readySince().orElseThrow().isBefore(stableBefore)));
        if (!byStability.getOrDefault(false, List.of()).isEmpty()) {
            wakeAt(view.now().plus(MIN_HOST_READY_TIME));
        }
        return byStability.getOrDefault(true, List.of()).stream()
                .map(host -> new Rebalancer.Destination(host.name(), host.zone()))
                .toList();
    }

    private void wakeAt(Instant at) {
        nextChange = at.isBefore(nextChange) ? at : nextChange;
    }

    /// Returns the status with the `FaultTolerant` condition, and with a note in `phaseReason` for each data node
    /// on a lost Kubernetes node.
    public RedisReplicaSetStatus describe(RedisReplicaSetStatus status) {
        StatusBuilder builder = status.toBuilder()
                .phaseReason(status.phaseReason()
                        + decisions.stream()
                                .map(decision -> "; " + decision.message())
                                .collect(Collectors.joining()));
        faultTolerance.ifPresent(builder::condition);
        return builder.build();
    }

    /// Emits one Event for each new placement problem.
    private void recordFindings(RedisReplicaSet set, Phase phase) {
        Map<String, Reason> findings = new LinkedHashMap<>();
        decisions.stream()
                .filter(Decision.Wait.class::isInstance)
                .forEach(wait -> findings.put(wait.message(), Reason.KUBERNETES_NODE_LOST));
        faultTolerance
                .filter(condition -> condition.reason().equals(Reason.VOTERS_CONCENTRATED.word()))
                // Warn about pods that share a node or zone only in the phase Running. The message names the pods, so
                // during scaling it would keep changing and emit a new Event each time.
                .filter(condition -> phase == Phase.RUNNING || reported.contains(condition.message()))
                .ifPresent(condition -> findings.put(condition.message(), Reason.VOTERS_CONCENTRATED));
        findings.forEach((message, reason) -> {
            if (!reported.contains(message)) {
                env.emit(set, reason, message);
            }
        });
        reported = findings.keySet();
    }

    /// Force-deletes a pod on a lost Kubernetes node. Its PVC is labelled as replaced first, because the new pod
    /// may be created as soon as the old one is gone and must not mount that PVC.
    private void replace(RedisReplicaSet set, Pod pod, Decision.Replace decision) {
        Optional<String> pvc = decision.member().pvc();
        pvc.ifPresent(name -> pvcReconciler.markReplaced(set, name, MemberPvcs.NODE_LOST));
        setPods.forceDelete(pod);
        env.emit(
                set,
                pvc.isPresent() ? Reason.VOLUME_REPLACED : Reason.POD_REPLACED,
                decision.message() + pvc.map(PlacementReconciler::keeping).orElse(". Its pod is replaced"),
                decision.member().name());
    }

    /// Moves a pod by labelling it as outdated, so that the rolling update re-creates it. The pod must be labelled
    /// before its PVC is marked for replacement, because `hasReturned` clears that mark for a healthy pod without
    /// the label.
    private void move(RedisReplicaSet set, Pod pod, Rebalancer.Move move) {
        setPods.setRevision(pod, MOVING);
        move.member()
                .pvc()
                .ifPresent(name ->
                        pvcReconciler.markMovedFrom(set, name, pod.getSpec().getNodeName()));
        Optional<String> pvc = move.member().pvc().filter(_ -> move.replacesVolume());
        pvc.ifPresent(name -> pvcReconciler.markReplaced(set, name, MemberPvcs.MOVED));
        env.emit(
                set,
                Reason.REPLICA_MOVED,
                move.member().name() + " is restarted to move it away from the other voters, since Kubernetes node "
                        + move.to().kubernetesNode() + " is available"
                        + pvc.map(PlacementReconciler::keeping).orElse(""),
                move.member().name());
    }

    private static String keeping(String pvc) {
        return ". It is re-created on a new volume. PVC " + pvc + " is kept: delete it when it is no longer needed";
    }

    /// Returns when a pod may next be replaced or moved, but no later than `latest`.
    public Instant nextReconcileAt(Instant latest) {
        return nextChange.isBefore(latest) ? nextChange : latest;
    }
}
