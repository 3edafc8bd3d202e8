package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.backup.RestorePlan;
import io.redisreplicaset.operator.coordinator.RuntimeNode;
import io.redisreplicaset.operator.coordinator.SetRuntime;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeImage;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PodFields;
import io.redisreplicaset.operator.desired.RestartRequest;
import io.redisreplicaset.operator.desired.SetIdentity;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.node.ReplyBudget;
import io.redisreplicaset.operator.page.SetJournal;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.placement.SetHosts;
import io.redisreplicaset.operator.reconcile.pod.PodNodes;
import io.redisreplicaset.operator.reconcile.volume.MemberPvcs;
import io.redisreplicaset.operator.reconcile.volume.VolumeChanges;
import io.redisreplicaset.operator.resource.ConditionReport;
import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.resource.StatusRecordCodec;
import io.redisreplicaset.operator.telemetry.SetReference;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.StopFacts;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.verify.MismatchReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connects one replica set's failover logic to Kubernetes: reports the state of the pods, and executes the decisions.
final class KubernetesSetRuntime implements SetRuntime {

    private static final Logger LOG = LoggerFactory.getLogger(KubernetesSetRuntime.class);

    private final SetReference reference;
    private final ReconcileContext cluster;
    private final OperatorEnvironment env;
    private final SetHosts hosts;
    private final SetComponents parts;
    private final StatusSteps statusSteps;
    private final SetJournal journal = new SetJournal();

    /// The desired state. It combines the last valid spec with the annotations seen by the last reconcile.
    private volatile RedisReplicaSet wanted;

    KubernetesSetRuntime(RedisReplicaSet set, ReconcileContext cluster, Runnable wake) {
        this.reference = SetReference.of(set);
        this.cluster = cluster;
        this.env = cluster.env();
        this.hosts = new SetHosts(cluster.kubernetesNodes()::named);
        this.parts = new SetComponents(set, cluster, this, wake);
        this.statusSteps = new StatusSteps(cluster, parts, this::emit);
        this.wanted = set;
    }

    SetComponents parts() {
        return parts;
    }

    /// Makes this resource's spec and annotations the desired state.
    void accept(RedisReplicaSet set) {
        wanted = set;
        parts.status.reject(Optional.empty());
    }

    /// Handles a rejected spec: keeps the last accepted one, but takes the resource's current annotations, so that
    /// a removed command annotation does not run again.
    ///
    /// @return the new desired state
    RedisReplicaSet keepSpec(RedisReplicaSet refused) {
        RedisReplicaSet kept =
                refused.withSpec(wanted.getSpec(), wanted.getMetadata().getGeneration());
        wanted = kept;

        return kept;
    }

    SetJournal journal() {
        return journal;
    }

    RedisReplicaSet wanted() {
        return wanted;
    }

    @Override
    public String setId() {
        return SetIdentity.of(wanted);
    }

    @Override
    public List<String> passwords() {
        return parts.secrets.setPasswords();
    }

    @Override
    public Optional<SSLContext> tls(String node) {
        return parts.tls.contextFor(wanted, node);
    }

    @Override
    public SetIntent intent() {
        RedisReplicaSet set = wanted;
        SetIntent intent = IntentReader.intent(set, parts.newPods.revision(set)).restored(RestorePlan.isWanted(set));
        RedisReplicaSet stored = parts.status.stored();
        intent = intent.with(
                        intent.maintenance().withMismatchedNodes(MismatchReport.mismatchedNodes(stored.getStatus())))
                .with(IntentReader.writeFence(stored));
        // Delay the rolling update until the operator has tried to resize the pods in place. Otherwise it would replace
        // pods that only need different CPU or memory.
        return parts.podWrites.hasTried(set)
                ? parts.dryRunGate.applyTo(intent)
                : intent.with(intent.maintenance().withUpdateHeld(new RolloutGates.Hold.Undecided()));
    }

    @Override
    public SetRecord record() {
        return recordOf(parts.status.store.read());
    }

    private static SetRecord recordOf(RedisReplicaSet set) {
        return StatusRecordCodec.read(set.getMetadata().getResourceVersion(), set.getStatus());
    }

    @Override
    public boolean hasRestartedFor(String request) {
        RedisReplicaSet set = wanted();
        return cluster.pods().of(set).stream()
                        .filter(pod -> RestartRequest.on(pod).equals(Optional.of(request)) && Readiness.isPodReady(pod))
                        .count()
                >= set.getSpec().replicas();
    }

    @Override
    public List<RuntimeNode> nodes() {
        String revision = parts.newPods.revision(wanted);
        return cluster.pods().of(wanted).stream()
                .map(pod -> PodNodes.node(pod, revision))
                .toList();
    }

    @Override
    public KubernetesNodes hosts() {
        return hosts.under(cluster.pods().of(wanted));
    }

    @Override
    public StopFacts stopFacts() {
        RedisReplicaSet set = wanted;
        List<Pod> pods = cluster.pods().of(set);
        MemberPvcs pvcs = cluster.pvcs().of(set);
        String nextImage = parts.newPods.image(set);
        return new StopFacts(
                Map.of(),
                names(pods.stream()
                        .filter(pod -> NodeVolumes.mountedBy(pod)
                                .filter(pvcs::endsWithItsPod)
                                .isPresent())),
                names(pods.stream().filter(PodNodes::isPending)),
                names(pods.stream()
                        .filter(pod -> PodFields.nodeContainer(pod)
                                .map(Container::getImage)
                                .filter(image -> NodeImage.losesDataTypes(image, nextImage))
                                .isPresent())),
                new VolumeChanges(set, pvcs, pods).pending());
    }

    private static Set<String> names(Stream<Pod> pods) {
        return pods.map(pod -> pod.getMetadata().getName()).collect(Collectors.toSet());
    }

    @Override
    public Optional<SetRecord> save(String expectedVersion, SetRecord record, FailoverStep step) {
        RedisReplicaSet before = parts.status.stored();
        if (!expectedVersion.equals(before.getMetadata().getResourceVersion())) {
            return Optional.empty();
        }
        RedisReplicaSetStatus status = StatusRecordCodec.write(
                        before.getStatus(), record, env.wallClock().instant())
                .phase(step.phase())
                .phaseReason(step.phaseReason())
                .image(parts.newPods.image(wanted))
                .build();
        if (step.phase() == Phase.FAILING_OVER) {
            status = ConditionReport.withoutMaster(
                    status, step.phaseReason(), env.wallClock().instant());
        }
        Optional<RedisReplicaSet> after = parts.status.replace(before, status);
        if (after.isPresent()) {
            AttemptEnd.between(recordOf(before), record)
                    .or(() -> AttemptEnd.afterClosing(recordOf(before), step))
                    .ifPresent(env.metrics()::attemptEnded);
        }
        return after.map(KubernetesSetRuntime::recordOf);
    }

    @Override
    public void label(String node, NodeRole role) {
        Optional<Pod> pod = cluster.pods().of(wanted, node);
        pod.ifPresent(present -> cluster.pods().relabel(present, Map.of(Labels.ROLE, role.word()), Map.of()));
    }

    @Override
    public Optional<String> masterEndpoint() {
        RedisReplicaSet set = wanted;
        return Optional.of(cluster.slices().routedNode(set, cluster.pods().of(set)));
    }

    @Override
    public boolean wasRouted() {
        return cluster.slices().wasRouted(wanted);
    }

    @Override
    public void routeClients(String node, long epoch) {
        RedisReplicaSet set = wanted;
        cluster.pods()
                .of(set, node)
                .filter(pod -> PodNodes.address(pod).isPresent())
                .ifPresent(
                        pod -> cluster.slices().routeTo(set, pod, cluster.pods().of(set), epoch, failedMaster()));
    }

    private Optional<String> failedMaster() {
        return recordOf(parts.status.stored())
                .attempt()
                .filter(attempt -> attempt.kind() == FailoverKind.FAILOVER)
                .flatMap(Attempt::from)
                .map(Voter::name);
    }

    @Override
    public void create(String node, String revision) {
        RedisReplicaSet set = wanted;
        int ordinal = ordinal(set, node);
        Pod unmounted = parts.newPods.newPod(set, ordinal);
        Pod pod = cluster.pvcs()
                .create(set, ordinal)
                .map(pvc -> NodeVolumes.mount(unmounted, pvc))
                .orElse(unmounted);
        RedisReplicaSetStatus status = parts.status.stored().getStatus();
        parts.storageRequest.create(set, status, parts.restore.prepare(set, status, ordinal, pod));
    }

    @Override
    public void delete(String node, String why) {
        RedisReplicaSet set = wanted;
        LOG.info("{} deleting pod {}: {}", reference, node, why);
        cluster.pods()
                .of(set, node)
                .ifPresent(pod -> cluster.pods().delete(pod, set.getSpec().terminationGracePeriodSeconds()));
        int ordinal = ordinal(set, node);
        // A stand-in is beyond spec.replicas too, and keeps its PVC while it is needed or votes.
        boolean isVoter = recordOf(parts.status.stored()).voters().stream()
                .anyMatch(voter -> voter.name().equals(node));
        if (!isVoter && ordinal >= parts.volumeReplacer.changes(set).members()) {
            cluster.pvcs().delete(set, ordinal);
        }
    }

    @Override
    public void retireVolume(String node) {
        parts.volumeReplacer.retire(wanted, node);
    }

    private static int ordinal(RedisReplicaSet set, String node) {
        return Names.ordinal(set.getMetadata().getName(), node)
                .orElseThrow(() -> new IllegalStateException("not a node of this set: " + node));
    }

    @Override
    public void emit(Action.Emit event) {
        if (parts.status.store.isGone()) {
            return;
        }

        env.emit(parts.status.stored(), event.reason(), event.message(), event.node());
        parts.commands.onEvent(event.reason());
        journal.add(event, env.wallClock().instant());
    }

    @Override
    public void recordTimeline(FailoverTimeline timeline) {
        journal.add(timeline);
        env.metrics().timed(timeline);
        if (timeline.isCompleted()) {
            env.events().emit(reference, Reason.FAILOVER_TIMED, timeline.sentence());
        }
    }

    @Override
    public void recordPoll(boolean answered, Duration took) {
        env.metrics().probed(answered, took);
    }

    @Override
    public void advanceChanges(ClusterView view) {
        statusSteps.advanceChanges(wanted, view);
    }

    @Override
    public void viewChanged() {
        cluster.viewListener().accept(wanted);
    }

    @Override
    public void actionsFailed(List<Obstacle> failures) {
        parts.obstacles.source("carrying out actions").record(failures);
    }

    @Override
    public ReplyBudget replyBudget() {
        return ReplyBudget.ofNamespace(reference.namespace());
    }

    @Override
    public String logName() {
        return reference.toString();
    }

    @Override
    public void report(ClusterView view, FailoverStep step) {
        statusSteps.report(wanted, view, step);
    }
}
