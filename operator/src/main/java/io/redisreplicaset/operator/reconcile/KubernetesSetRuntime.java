package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.AcceptedSpecStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.backup.RestorePlan;
import io.redisreplicaset.operator.coordinator.RuntimeConfigSync;
import io.redisreplicaset.operator.coordinator.RuntimeNode;
import io.redisreplicaset.operator.coordinator.SetRuntime;
import io.redisreplicaset.operator.coordinator.SourceSync;
import io.redisreplicaset.operator.coordinator.StorageLimitSync;
import io.redisreplicaset.operator.desired.DefaultResources;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeImage;
import io.redisreplicaset.operator.desired.NodePods;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PodRevision;
import io.redisreplicaset.operator.desired.SetIdentity;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.page.SetJournal;
import io.redisreplicaset.operator.reconcile.annotation.AnnotationCommands;
import io.redisreplicaset.operator.reconcile.annotation.SourceReconciler;
import io.redisreplicaset.operator.reconcile.backup.BackupScheduleReconciler;
import io.redisreplicaset.operator.reconcile.backup.RestoreReconciler;
import io.redisreplicaset.operator.reconcile.kube.BackgroundApiWrite;
import io.redisreplicaset.operator.reconcile.kube.BackgroundApiWrites;
import io.redisreplicaset.operator.reconcile.kube.Obstacles;
import io.redisreplicaset.operator.reconcile.kube.Warnings;
import io.redisreplicaset.operator.reconcile.placement.PlacementReconciler;
import io.redisreplicaset.operator.reconcile.placement.PodMembers;
import io.redisreplicaset.operator.reconcile.placement.SetHosts;
import io.redisreplicaset.operator.reconcile.pod.PodDryRun;
import io.redisreplicaset.operator.reconcile.pod.PodDryRunGate;
import io.redisreplicaset.operator.reconcile.pod.PodNodes;
import io.redisreplicaset.operator.reconcile.pod.ReachabilityReconciler;
import io.redisreplicaset.operator.reconcile.pod.StorageRequestFallback;
import io.redisreplicaset.operator.reconcile.pod.StuckPods;
import io.redisreplicaset.operator.reconcile.secret.SetSecrets;
import io.redisreplicaset.operator.reconcile.secret.TlsReconciler;
import io.redisreplicaset.operator.reconcile.volume.VolumeExpansionReconciler;
import io.redisreplicaset.operator.resource.ConditionReport;
import io.redisreplicaset.operator.resource.HealthReport;
import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.resource.MemoryReport;
import io.redisreplicaset.operator.resource.StatusRecordCodec;
import io.redisreplicaset.operator.resource.StatusReport;
import io.redisreplicaset.operator.telemetry.SetReference;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connects one replica set's failover logic to Kubernetes: reports the state of the pods, and executes the decisions.
final class KubernetesSetRuntime implements SetRuntime {
    private static final int REPORT_TRIES = 3;
    private static final String RECONCILING = "reconciling";
    private static final Logger LOG = LoggerFactory.getLogger(KubernetesSetRuntime.class);

    private final SetReference reference;
    private final ReconcileContext cluster;
    private final SetStore store;
    private final VolumeExpansionReconciler volumes;
    private final SetHosts hosts;
    private final PodDryRunGate dryRunGate;
    private final BackgroundApiWrites backgroundWrites;
    private final Obstacles obstacles;
    private final StuckPods stuckPods;
    private final ReachabilityReconciler reachability;
    private final PlacementReconciler placement;
    private final ResourceRequests requests;
    private final StorageRequestFallback storageRequest;
    private final TlsReconciler tls;
    private final BackupScheduleReconciler<RedisReplicaSet> backups;
    private final RestoreReconciler restore;
    private final SetSecrets secrets;
    private final RuntimeConfigSync profiles;
    private final StorageLimitSync storageLimits;
    private final SourceReconciler source;
    private final AnnotationCommands commands;
    private final SetJournal journal = new SetJournal();

    /// The desired state. It combines the last valid spec with the annotations seen by the last reconcile.
    private volatile RedisReplicaSet wanted;

    /// Why the stored spec was rejected, if it was. Written only by the reconcile thread.
    private volatile Optional<SpecRejection> refusal = Optional.empty();

    /// The resource as last read from or written to the API server. Updated by the reconcile and the [FailoverGuard].
    private volatile RedisReplicaSet stored;

    // The `ConfigApplied` condition to include in the next status update. Computed by `advanceChanges`.
    private @Nullable SetCondition configured;
    private SourceSync.Result sourced = SourceSync.Result.NOTHING;

    KubernetesSetRuntime(
            RedisReplicaSet set,
            ReconcileContext cluster,
            SetSecrets secrets,
            AnnotationCommands commands,
            Runnable wake) {
        this.reference = SetReference.of(set);
        this.cluster = cluster;
        this.volumes = new VolumeExpansionReconciler(cluster.env(), cluster.pods(), cluster.pvcs());
        this.hosts = new SetHosts(cluster.kubernetesNodes()::named);
        this.store = new SetStore(cluster.env(), reference);
        this.obstacles = new Obstacles(cluster.steadyClock(), this::emitFailure, wake);
        this.stuckPods = new StuckPods(Warnings.in(cluster.client(), reference.namespace()), cluster.wallClock());
        this.dryRunGate = new PodDryRunGate(
                cluster.steadyClock(),
                Thread.ofVirtual().name("trial-" + set.getMetadata().getName())::start,
                obstacles.source("trying the next pod in a dry run"),
                wake);
        Function<String, BackgroundApiWrite> backgroundWrite =
                work -> new BackgroundApiWrite(cluster.steadyClock(), obstacles.source(work), wake);
        this.backgroundWrites = BackgroundApiWrites.of(backgroundWrite);
        this.reachability = new ReachabilityReconciler(
                cluster.pods(), cluster.slices(), backgroundWrite.apply("labelling unreachable pods"));
        this.placement = new PlacementReconciler(
                cluster.env(),
                cluster.pods(),
                cluster.pvcs(),
                cluster.kubernetesNodes(),
                backgroundWrite.apply("replacing or moving pods"));
        this.requests = new ResourceRequests(cluster.env(), cluster.pods(), cluster.pvcs());
        this.storageRequest = new StorageRequestFallback(cluster.pods(), cluster.events());
        this.tls = new TlsReconciler(set, cluster.env(), cluster.pods());
        this.backups =
                new BackupScheduleReconciler<>(cluster.env(), cluster.backups().cache());
        this.restore = new RestoreReconciler(cluster.env(), cluster.pods(), cluster.backups());
        this.secrets = secrets;
        this.profiles = new RuntimeConfigSync(this, secrets, cluster.steadyClock());
        this.storageLimits = new StorageLimitSync(this);
        this.source = new SourceReconciler(this, cluster.env());
        this.commands = commands;
        this.wanted = set;
        this.stored = set;
    }

    /// Makes this resource's spec and annotations the desired state.
    void accept(RedisReplicaSet set) {
        wanted = set;
        refusal = Optional.empty();
    }

    /// Handles a rejected spec: keeps the last accepted one, but takes the resource's current annotations, so that
    /// a removed command annotation does not run again.
    ///
    /// @return the new desired state
    RedisReplicaSet keepSpec(RedisReplicaSet refused, SpecRejection why) {
        RedisReplicaSet kept =
                refused.withSpec(wanted.getSpec(), wanted.getMetadata().getGeneration());
        wanted = kept;
        refusal = Optional.of(why);
        return kept;
    }

    private RedisReplicaSetStatus withRefusal(RedisReplicaSetStatus status) {
        Instant now = cluster.wallClock().instant();
        return refusal.map(why -> why.describe(status, stored.getStatus(), now)).orElse(status);
    }

    SetJournal journal() {
        return journal;
    }

    private void emitFailure(String message) {
        if (!store.isGone()) {
            cluster.events().emit(reference, Reason.RECONCILE_FAILED, message);
        }
    }

    /// Adds the health conditions, including the operations that currently fail or hang. Applied to every status
    /// before it is written.
    private RedisReplicaSetStatus withHealth(RedisReplicaSetStatus status) {
        return HealthReport.describe(
                status, obstacles.current(), cluster.wallClock().instant());
    }

    Obstacles obstacles() {
        return obstacles;
    }

    StorageRequestFallback storageRequest() {
        return storageRequest;
    }

    StuckPods stuckPods() {
        return stuckPods;
    }

    BackgroundApiWrites backgroundWrites() {
        return backgroundWrites;
    }

    VolumeExpansionReconciler volumes() {
        return volumes;
    }

    TlsReconciler tls() {
        return tls;
    }

    BackupScheduleReconciler<RedisReplicaSet> backups() {
        return backups;
    }

    /// Whether the set is still waiting for the backup that it bootstraps from. If so, reports that in the status.
    boolean awaitsBackup() {
        RedisReplicaSet set = wanted;
        Optional<String> obstacle = restore.obstacle(set);
        obstacle.ifPresent(why -> reportWithoutCoordinator(
                status -> restore.describe(set, status).toBuilder()
                        .observedGeneration(set.getMetadata().getGeneration())
                        .phase(Phase.CREATING)
                        .phaseReason(why)
                        .build(),
                Phase.CREATING));
        return obstacle.isPresent();
    }

    RedisReplicaSet wanted() {
        return wanted;
    }

    /// Returns the resource as last read from or written to the API server.
    RedisReplicaSet stored() {
        return stored;
    }

    @Override
    public String setId() {
        return SetIdentity.of(wanted);
    }

    @Override
    public Optional<String> password() {
        return passwords().stream().findFirst();
    }

    @Override
    public List<String> passwords() {
        return secrets.setPasswords();
    }

    @Override
    public Optional<SSLContext> tls(String node) {
        return tls.contextFor(wanted, node);
    }

    /// Returns the earliest time at which a timer of this set (Secret refresh, configuration change, write retry)
    /// needs a reconcile, capped at `latest`.
    Instant nextReconcileAt(Instant latest) {
        Instant ofWrites = backgroundWrites.nextReconcileAt(
                dryRunGate.nextReconcileAt(reachability.nextReconcileAt(placement.nextReconcileAt(latest))));
        Instant ofWaits = obstacles.nextReconcileAt(
                stuckPods.nextReconcileAt(cluster.steadyClock().instant(), storageLimits.nextReconcileAt(ofWrites)));
        return profiles.nextReconcile(secrets.nextReconcileAt(tls.nextReconcileAt(source.nextReconcileAt(ofWaits))));
    }

    @Override
    public SetIntent intent() {
        RedisReplicaSet set = wanted;
        SetIntent intent = IntentReader.intent(set, revision(set)).restored(RestorePlan.isWanted(set));
        // Delay the rolling update until the operator has tried to resize the pods in place. Otherwise it would replace
        // pods that only need different CPU or memory.
        return backgroundWrites.pods().hasTried(set)
                ? dryRunGate.applyTo(intent)
                : intent.with(intent.maintenance().withUpdateHeld(new RolloutGates.Hold.Undecided()));
    }

    private String revision(RedisReplicaSet set) {
        return PodRevision.of(set.getSpec(), image(), tls.setup(set));
    }

    /// If a pod is outdated, starts a server-side dry run of its replacement. Does not block.
    void dryRunNextPod() {
        RedisReplicaSet set = wanted;
        String revision = revision(set);
        List<Pod> pods = cluster.pods().of(set);
        List<Pod> outdated = pods.stream()
                .filter(pod -> !PodNodes.node(pod, revision).revision().equals(revision))
                .toList();
        if (outdated.isEmpty()) {
            dryRunGate.reset();
            return;
        }
        Pod next = newPod(set, 0);
        String field = set.getSpec().podTemplate() == null ? "spec" : "spec.podTemplate";
        Set<String> uids = pods.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        dryRunGate.run(
                new PodDryRunGate.Inputs(revision, uids),
                () -> PodDryRun.refusal(cluster.client(), next, outdated)
                        .map(why -> field + ": wanted a pod that the API server accepts, got: " + why));
    }

    private Pod newPod(RedisReplicaSet set, int ordinal) {
        Pod pod = NodePods.pod(set, ordinal, NodeRole.JOINING, image(), tls.setup(set));
        return PodMembers.movable(DefaultResources.addTo(pod, set.getSpec(), stored.getStatus()));
    }

    /// Chooses the default resource requests for a new replica set, and stores them in its status before the
    /// first pod is created.
    void chooseDefaultResources() {
        RedisReplicaSet set = wanted;
        for (int tries = 0; tries < REPORT_TRIES && requests.areDue(set, stored.getStatus()); tries++) {
            Pod pod = NodePods.pod(set, 0, NodeRole.JOINING, image(), tls.setup(set));
            RedisReplicaSetStatus status = stored.getStatus().toBuilder()
                    .defaultResources(requests.choose(set, pod))
                    .build();
            Optional<RedisReplicaSet> after = store.replaceStatus(stored, status);
            stored = after.orElseGet(store::read);
            if (after.isPresent()) {
                return;
            }
        }
    }

    /// Returns the container image that a data node's pod gets if it is created now.
    String image() {
        return NodeImage.of(wanted.getSpec(), stored.getStatus(), cluster.dataNodeImage());
    }

    @Override
    public SetRecord record() {
        stored = store.read();
        return recordOf(stored);
    }

    private static SetRecord recordOf(RedisReplicaSet set) {
        return StatusRecordCodec.read(set.getMetadata().getResourceVersion(), set.getStatus());
    }

    @Override
    public List<RuntimeNode> nodes() {
        String revision = revision(wanted);
        return cluster.pods().of(wanted).stream()
                .map(pod -> PodNodes.node(pod, revision))
                .toList();
    }

    @Override
    public KubernetesNodes hosts() {
        return hosts.under(cluster.pods().of(wanted));
    }

    @Override
    public Optional<SetRecord> save(String expectedVersion, SetRecord record, FailoverStep step) {
        RedisReplicaSet before = stored;
        if (!expectedVersion.equals(before.getMetadata().getResourceVersion())) {
            return Optional.empty();
        }
        RedisReplicaSetStatus status = StatusRecordCodec.write(
                        before.getStatus(), record, cluster.wallClock().instant())
                .phase(step.phase())
                .phaseReason(step.phaseReason())
                .image(image())
                .build();
        if (step.phase() == Phase.FAILING_OVER) {
            status = ConditionReport.withoutMaster(
                    status, step.phaseReason(), cluster.wallClock().instant());
        }
        Optional<RedisReplicaSet> after = store.replaceStatus(before, withHealth(withRefusal(status)));
        after.ifPresent(set -> {
            stored = set;
            AttemptEnd.between(recordOf(before), record)
                    .or(() -> AttemptEnd.afterClosing(recordOf(before), step))
                    .ifPresent(cluster.metrics()::attemptEnded);
        });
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
    public void routeClients(String node, long epoch) {
        RedisReplicaSet set = wanted;
        cluster.pods()
                .of(set, node)
                .filter(pod -> PodNodes.address(pod).isPresent())
                .ifPresent(
                        pod -> cluster.slices().routeTo(set, pod, cluster.pods().of(set), epoch));
    }

    @Override
    public void create(String node, String revision) {
        RedisReplicaSet set = wanted;
        int ordinal = ordinal(set, node);
        Pod unmounted = newPod(set, ordinal);
        Pod pod = cluster.pvcs()
                .create(set, ordinal)
                .map(pvc -> NodeVolumes.mount(unmounted, pvc))
                .orElse(unmounted);
        storageRequest.create(set, stored.getStatus(), restore.prepare(set, stored.getStatus(), ordinal, pod));
    }

    @Override
    public void delete(String node, String why) {
        RedisReplicaSet set = wanted;
        LOG.info("{} deleting pod {}: {}", reference, node, why);
        cluster.pods().of(set, node).ifPresent(cluster.pods()::delete);
        int ordinal = ordinal(set, node);
        if (ordinal >= set.getSpec().replicas()) {
            cluster.pvcs().delete(set, ordinal);
        }
    }

    private static int ordinal(RedisReplicaSet set, String node) {
        return Names.ordinal(set.getMetadata().getName(), node)
                .orElseThrow(() -> new IllegalStateException("not a node of this set: " + node));
    }

    @Override
    public void emit(Action.Emit event) {
        if (store.isGone()) {
            return;
        }

        cluster.events().emit(reference, event.reason(), event.message(), event.node());
        commands.onEvent(event.reason());
        journal.add(event, cluster.wallClock().instant());
    }

    @Override
    public void recordTimeline(FailoverTimeline timeline) {
        journal.add(timeline);
        cluster.metrics().timed(timeline);
        if (timeline.isCompleted()) {
            cluster.events().emit(reference, Reason.FAILOVER_TIMED, timeline.sentence());
        }
    }

    @Override
    public void recordPoll(boolean answered, Duration took) {
        cluster.metrics().probed(answered, took);
    }

    @Override
    public void advanceChanges(ClusterView view) {
        RedisReplicaSet desiredSet = wanted;
        tls.reconcile(desiredSet, view);
        secrets.offerTls(tls.authoritiesForClients(desiredSet));
        configured = profiles.reconcile(view, desiredSet.getMetadata().getGeneration());
        obstacles.source("updating certificates").recordWithoutEvent(tls.obstacles());
        obstacles.source("storing the configuration").recordWithoutEvent(profiles.obstacles());
        obstacles
                .source("limiting the data directories")
                .record(storageLimits.reconcile(view, volumes.directoryLimits(desiredSet)));
        sourced = source.reconcile(desiredSet, stored, view, refusal.isPresent());
    }

    @Override
    public void viewChanged() {
        cluster.viewListener().accept(wanted);
    }

    @Override
    public void actionsFailed(List<Obstacle> failures) {
        obstacles.source("carrying out actions").record(failures);
    }

    @Override
    public String logName() {
        return reference.toString();
    }

    /// Returns the view without a master endpoint if the master's Service is missing. An EndpointSlice alone routes
    /// no traffic, so clients cannot reach the master then.
    private ClusterView asClientsSee(ClusterView view) {
        return cluster.hasMasterService().test(wanted)
                ? view
                : new ClusterView(view.record(), view.observed().unrouted(view.now()), view.intent(), view.now());
    }

    /// Reports a failed reconcile in an Event and in the status, unless the replica set was deleted meanwhile. If
    /// the API server did not answer, no status update is attempted.
    void reconcileFailed(RuntimeException failure) {
        Obstacles.Source reconcile = obstacles.source(RECONCILING);
        List<Obstacle> why = List.of(Obstacle.of(failure));
        if (failure instanceof KubernetesClientException unanswered && unanswered.getCode() <= 0) {
            reconcile.record(why);
            return;
        }
        try {
            changeStatus(status -> {
                // Record the failure inside this callback, which runs after the resource has been reread. If the
                // resource was deleted, that is known by now and no Event is emitted.
                reconcile.record(why);
                return status.epoch() == 0 && status.phase() != Phase.INVALID
                        ? status.toBuilder()
                                .observedGeneration(wanted.getMetadata().getGeneration())
                                .phase(Phase.CREATING)
                                .build()
                        : status;
            });
        } catch (KubernetesClientException | IllegalStateException unwritable) {
            reconcile.record(why);
        }
    }

    void reconcileSucceeded() {
        obstacles.source(RECONCILING).end(List.of());
    }

    @Override
    public void report(ClusterView view, FailoverStep step) {
        RedisReplicaSet desiredSet = wanted;
        RedisReplicaSet annotated = stored;
        AcceptedSpecStatus accepted = AcceptedSpecStatus.of(desiredSet).orElse(null);
        reachability.reconcile(desiredSet, view, step.phase());
        placement.reconcile(desiredSet, view, step.maintenancePhase(view));
        for (int tries = 0; tries < REPORT_TRIES; tries++) {
            RedisReplicaSetStatus status = StatusReport.of(
                            stored.getStatus(),
                            asClientsSee(view),
                            step,
                            desiredSet.getMetadata().getGeneration(),
                            Labels.selectorText(reference.name()))
                    .toBuilder()
                    .condition(Objects.requireNonNull(configured, "advanceChanges must run before report"))
                    .acceptedSpec(accepted)
                    .image(NodeImage.next(
                            desiredSet, stored.getStatus(), cluster.dataNodeImage(), step.maintenancePhase(view)))
                    .build();
            status = tls.describe(desiredSet, volumes.observe(desiredSet, view, status));
            status = backups.describe(desiredSet, restore.describe(desiredSet, status));
            status = placement.describe(requests.describe(desiredSet, status));
            status = withHealth(withRefusal(sourced.describe().apply(status)));
            if (store.isUpToDate(stored, status)) {
                break;
            }
            Optional<RedisReplicaSet> after = store.replaceStatus(stored, status);
            stored = after.orElseGet(store::read);
            if (after.isPresent()) {
                break;
            }
        }
        requests.warn(desiredSet, annotated.getStatus(), stored.getStatus());
        MemoryReport.events(annotated.getStatus(), stored.getStatus()).forEach(this::emit);
        sourced.usedUp().ifPresent(annotation -> commands.remove(annotated, annotation));
        // Report the phase Blocked even if the spec is also invalid, so that the alert for a missing master keeps
        // firing.
        Phase phase = refusal.isPresent() && step.phase() != Phase.BLOCKED ? Phase.INVALID : step.phase();
        cluster.metrics().update(reference, StatusGauges.of(desiredSet, stored.getStatus(), phase));
    }

    /// Updates a replica set's status and metrics while the failover logic is not running for it.
    void reportWithoutCoordinator(UnaryOperator<RedisReplicaSetStatus> change, Phase phase) {
        changeStatus(change);
        cluster.metrics().update(reference, StatusGauges.of(wanted, stored.getStatus(), phase));
    }

    /// Rereads the resource and updates its status. No lock is held, so the [FailoverGuard] may run a failover and
    /// replace [#stored] at the same time. To avoid overwriting that failover's state, the write is conditional on
    /// the resourceVersion read here.
    private void changeStatus(UnaryOperator<RedisReplicaSetStatus> change) {
        RedisReplicaSet read = store.read();
        stored = read;
        RedisReplicaSetStatus status = withHealth(change.apply(read.getStatus()));
        if (!store.isUpToDate(read, status)) {
            store.replaceStatus(read, status).ifPresent(written -> stored = written);
        }
    }
}
