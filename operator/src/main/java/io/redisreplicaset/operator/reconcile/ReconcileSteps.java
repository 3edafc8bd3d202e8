package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecRules;
import io.redisreplicaset.operator.coordinator.PermitSuspension;
import io.redisreplicaset.operator.desired.GracePeriod;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeImage;
import io.redisreplicaset.operator.desired.TlsSetup;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.LegacyPods;
import io.redisreplicaset.operator.reconcile.recovery.RecoveryStep;
import io.redisreplicaset.operator.resource.StatusReport;
import io.redisreplicaset.operator.topology.model.Deadlines;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// One reconcile of a replica set by the leading operator: checks the spec, and then runs [#STEPS] in order.
///
/// Writes ahead of the coordinator run in the background, so that one that is rejected or hangs delays no failover.
final class ReconcileSteps {
    static final Duration LONGEST_WAIT = Duration.ofMinutes(1);
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(10);

    /// The poll interval while a new set waits for the backup to restore. Polling is needed because a change to a
    /// backup only triggers a reconcile of the set that it was taken from.
    private static final Duration BACKUP_WAIT = Duration.ofSeconds(2);

    /// The retry interval for the refused NetworkPolicy of a new set.
    private static final Duration POLICY_WAIT = Duration.ofSeconds(10);

    private interface Step {
        void run(ReconcileSteps reconcile) throws InterruptedException;
    }

    private static final List<Step> STEPS = List.of(
            ReconcileSteps::recoverEarlierData,
            ReconcileSteps::startMonitoring,
            ReconcileSteps::awaitBackup,
            ReconcileSteps::removeInvalidAnnotations,
            ReconcileSteps::applyChildObjects,
            ReconcileSteps::awaitNetworkPolicy,
            ReconcileSteps::readSecrets,
            ReconcileSteps::adoptOrphans,
            ReconcileSteps::updatePvcs,
            ReconcileSteps::updatePods,
            ReconcileSteps::prepareNextPod,
            ReconcileSteps::runCoordinator,
            ReconcileSteps::removeFinishedAnnotations,
            ReconcileSteps::expandAndSnapshotVolumes,
            ReconcileSteps::cleanUpOldPvcs,
            ReconcileSteps::unrouteIfHibernated);

    private final WatchedSet watched;
    private final SetComponents parts;
    private final SetReconciler.Parts shared;
    private final ReconcileContext cluster;
    private final OperatorEnvironment env;

    /// The resource. Before the steps run, a rejected spec is replaced with the last accepted one.
    private RedisReplicaSet set;

    private Duration wait = LONGEST_WAIT;
    private boolean isStopped;

    ReconcileSteps(WatchedSet watched, RedisReplicaSet set, SetReconciler.Parts shared) {
        this.watched = watched;
        this.parts = watched.parts();
        this.shared = shared;
        this.cluster = shared.cluster();
        this.env = cluster.env();
        this.set = set;
    }

    /// Returns the maximum delay until the next reconcile.
    Duration run() throws InterruptedException {
        watched.lead();
        cluster.slices().clearCopiedAddresses(set, cluster.pods().labelled(set));
        watched.emptyFields().observe(set);
        List<Problem> problems = SpecRules.problems(set, watched.lastInEffect());
        boolean proceeds = problems.isEmpty()
                ? acceptSpec()
                : rejectSpec(new SpecRejection(problems, generation(), Optional.empty()));
        if (!proceeds) {
            return wait;
        }
        for (int index = 0; index < STEPS.size() && !isStopped; index++) {
            STEPS.get(index).run(this);
        }
        // Scheduled backups would read an invalid spec, so it suspends them.
        return problems.isEmpty()
                ? parts.backups.reconcile(
                        parts.status.stored(), wait, parts.obstacles.source("scheduling backups")::end)
                : wait;
    }

    /// Returns false if the set is paused or awaits a manual upgrade.
    private boolean acceptSpec() throws InterruptedException {
        parts.status.reject(Optional.empty());
        boolean isPaused = set.getSpec().paused();
        Optional<LegacyPods> legacy = LegacyPods.among(set, cluster.pods().of(set));
        if (legacy.isPresent() && !isPaused) {
            awaitManualUpgrade(legacy.get());
            return false;
        }
        if (watched.isNewToLeader(set.getSpec())) {
            GracePeriod.warning(set.getSpec()).ifPresent(warning -> env.emit(set, Reason.GRACE_PERIOD_SHORT, warning));
        }
        watched.accept(set);
        if (isPaused) {
            pause();
        } else if (set.getStatus().phase() == Phase.PAUSED) {
            env.emit(set, Reason.RESUMED, "Reconciliation has resumed");
        }
        return !isPaused;
    }

    /// Returns whether the set continues with its last valid spec. A running one does, so that failover still works.
    private boolean rejectSpec(SpecRejection rejection) {
        parts.status.reject(Optional.of(rejection));
        boolean isNew = !rejection.isReportedIn(set.getStatus());
        if (isNew) {
            env.emit(set, Reason.SPEC_REJECTED, rejection.message());
        }
        RedisReplicaSetSpec accepted = watched.lastAccepted();
        // Honor spec.paused even in an invalid spec.
        boolean proceeds = accepted != null
                && SetReconciler.hasStarted(set)
                && !accepted.paused()
                && !set.getSpec().paused();
        if (proceeds) {
            set = watched.runtime().keepSpec(set);
        } else {
            watched.stopMonitoring();
            if (accepted != null) {
                suspendSelfElection()
                        .ifPresent(warning -> parts.status.reject(Optional.of(rejection.withWarning(warning))));
            }
        }
        if (isNew || !proceeds) {
            report(Phase.INVALID, UnaryOperator.identity());
        }
        return proceeds;
    }

    private void awaitManualUpgrade(LegacyPods legacy) {
        String instructions =
                legacy.instructions(NodeImage.of(set.getSpec(), set.getStatus(), cluster.dataNodeImage()));
        if (!instructions.equals(set.getStatus().phaseReason())) {
            env.emit(set, Reason.UPGRADE_REQUIRED, instructions);
        }
        report(Phase.BLOCKED, status -> legacy.describe(status, instructions, wallTime()));
    }

    private void pause() throws InterruptedException {
        if (set.getSpec().shard() == null) {
            watched.stopMonitoring();
        } else {
            watched.observePaused();
            wait = Deadlines.RESYNC_INTERVAL;
        }
        if (set.getStatus().phase() != Phase.PAUSED) {
            env.emit(set, Reason.PAUSED, "spec.paused is true: reconciliation and failover are suspended");
        }
        Optional<String> warning = suspendSelfElection();
        parts.archive.observe(set, set.getStatus());
        parts.restoreTests.observe(set, set.getStatus(), parts.backups.backupsOf(set));
        if (parts.archive.status().isPresent()) {
            wait = Collections.min(List.of(wait, Deadlines.RESYNC_INTERVAL));
        }
        report(
                Phase.PAUSED,
                status -> parts.archive.describe(set, StatusReport.paused(status, warning, wallTime(), generation())));
    }

    private Optional<String> suspendSelfElection() {
        Optional<String> warning = watched.suspendSelfElection(set);
        warning.ifPresent(_ -> stopFor(PermitSuspension.RETRY));
        return warning;
    }

    private void recoverEarlierData() {
        switch (shared.recovery().advance(set)) {
            case RecoveryStep.Proceed _ -> {}
            case RecoveryStep.Reread _ -> stopFor(SHORTEST_WAIT);
            case RecoveryStep.Hold hold -> {
                watched.stopMonitoring();
                boolean isBlocked = hold instanceof RecoveryStep.Blocked;
                if (isBlocked
                        && !hold.why().equals(parts.status.stored().getStatus().phaseReason())) {
                    env.emit(set, Reason.DATA_LOSS_RISK, hold.why());
                }
                report(hold.phase(), status -> hold.describe(status, generation(), wallTime()));
                stopFor(isBlocked ? LONGEST_WAIT : BACKUP_WAIT);
            }
        }
    }

    /// Comes early, so that the [FailoverGuard] can still run a failover if an API request of a later step hangs.
    private void startMonitoring() {
        if (SetReconciler.hasStarted(set)) {
            watched.coordinator();
        }
    }

    private void awaitBackup() {
        parts.restore.obstacle(set).ifPresent(why -> {
            report(Phase.CREATING, status -> creating(parts.restore.describe(set, status), why));
            stopFor(BACKUP_WAIT);
        });
    }

    private void removeInvalidAnnotations() throws InterruptedException {
        parts.annotationWrites.run(set, () -> parts.commands.removeInvalid(set));
    }

    private void applyChildObjects() throws InterruptedException {
        if (SetReconciler.hasStarted(set)) {
            parts.childWrites.run(set, () -> shared.children().apply(set));
        } else {
            // For a new replica set, wait for the child objects before creating any pod. The pods need the
            // ServiceAccount, and must not start if the Service's name is already taken.
            parts.childWrites.runNow(set, () -> shared.children().apply(set));
        }
    }

    /// Keeps a new set from serving unprotected. One that already serves goes on, because it needs failovers and pods.
    private void awaitNetworkPolicy() {
        if (SetReconciler.hasStarted(set) || !shared.children().lacksNetworkPolicy(set) || hasServingPods()) {
            return;
        }
        report(Phase.CREATING, status -> creating(status, "The set does not start without its NetworkPolicy"));
        stopFor(POLICY_WAIT);
    }

    /// Whether a pod has a role although the status has no epoch, as after the resource was re-created.
    private boolean hasServingPods() {
        return cluster.pods().labelled(set).stream()
                .filter(pod -> !pod.isMarkedForDeletion())
                .map(pod -> pod.getMetadata().getLabels().get(Labels.ROLE))
                .anyMatch(role -> NodeRole.MASTER.word().equals(role)
                        || NodeRole.REPLICA.word().equals(role));
    }

    private RedisReplicaSetStatus creating(RedisReplicaSetStatus status, String why) {
        return status.toBuilder()
                .observedGeneration(generation())
                .phase(Phase.CREATING)
                .phaseReason(why)
                .build();
    }

    private void readSecrets() {
        parts.secrets.refresh(set);
        parts.obstacles.source("reading Secrets").record(parts.secrets.problems());
        parts.secrets.announce(shared.children().outsideAddress(set));
        parts.tls.refresh(set, shared.children().masterServiceIps(set));
    }

    private void adoptOrphans() {
        RedisReplicaSet stored = parts.status.stored();
        parts.adoptionWrites.runAll(set, List.of(() -> shared.recovery().repair(set, stored)));
    }

    private void updatePvcs() throws InterruptedException {
        parts.pvcWrites.run(set, () -> parts.volumes.reconcile(set));
    }

    private void updatePods() throws InterruptedException {
        String image = parts.newPods.image(set);
        TlsSetup tls = parts.tls.setup(set);
        parts.podWrites.run(set, () -> {
            parts.storageRequest.replaceUnschedulable(set);
            return shared.podReconciler().reconcile(set, image, tls, watched.reportedFailures());
        });
        parts.podEventReads.run(set, () -> parts.stuckPods.find(cluster.pods().of(set)));
    }

    private void prepareNextPod() {
        parts.newPods.chooseDefaultResources(set, parts.requests);
        parts.newPods.dryRunNextPod(set, parts.dryRunGate, parts.volumeReplacer, parts.secrets.hasClientPassword());
    }

    /// Runs the failover logic, which ends with the [StatusSteps].
    private void runCoordinator() throws InterruptedException {
        parts.commands.observe(set, env.steadyClock().instant());
        String image = parts.newPods.image(set);
        Instant next = watched.coordinator().reconcile();
        for (UnaryOperator<Instant> timer : parts.timers) {
            next = timer.apply(next);
        }
        // The desired image may have changed to the operator's new default. If so, start the rolling update at once.
        wait = image.equals(parts.newPods.image(set))
                ? bounded(Duration.between(env.steadyClock().instant(), next))
                : SHORTEST_WAIT;
    }

    private void removeFinishedAnnotations() {
        parts.commands.removeFinished(
                set,
                parts.status.stored().getStatus(),
                watched.coordinator().latestView(),
                env.steadyClock().instant());
        parts.obstacles.source("removing finished commands").end(parts.commands.takeRefusals());
    }

    private void expandAndSnapshotVolumes() {
        parts.obstacles.source("expanding a PVC").end(parts.volumes.grow(set));
        watched.snapshots().reconcile(set, watched.coordinator().latestView());
    }

    /// Uses the status that this reconcile has stored, because a change of the status starts no further reconcile.
    private void cleanUpOldPvcs() {
        RedisReplicaSet stored = parts.status.stored();
        parts.oldPvcWrites.runAll(set, parts.volumeReplacer.cleanUp(stored));
    }

    private void unrouteIfHibernated() {
        if (set.getSpec().hibernated()) {
            cluster.slices().clearDeletedMaster(set, cluster.pods().of(set));
        }
    }

    /// Skips the remaining steps.
    private void stopFor(Duration delay) {
        wait = delay;
        isStopped = true;
    }

    /// Updates the status while the coordinator, which otherwise rereads the resource, does not run.
    private void report(Phase phase, UnaryOperator<RedisReplicaSetStatus> change) {
        parts.status.store.read();
        parts.status.report(watched.runtime().wanted(), phase, change);
    }

    private long generation() {
        return set.getMetadata().getGeneration();
    }

    private Instant wallTime() {
        return env.wallClock().instant();
    }

    static Duration bounded(Duration wait) {
        return Duration.ofMillis(Math.clamp(wait.toMillis(), SHORTEST_WAIT.toMillis(), LONGEST_WAIT.toMillis()));
    }
}
