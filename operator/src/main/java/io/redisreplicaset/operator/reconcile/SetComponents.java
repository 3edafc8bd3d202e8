package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.coordinator.RuntimeConfigSync;
import io.redisreplicaset.operator.coordinator.SetRuntime;
import io.redisreplicaset.operator.coordinator.StorageLimitSync;
import io.redisreplicaset.operator.reconcile.annotation.AnnotationCommands;
import io.redisreplicaset.operator.reconcile.annotation.SourceReconciler;
import io.redisreplicaset.operator.reconcile.annotation.VerifyCommand;
import io.redisreplicaset.operator.reconcile.backup.ArchiveReconciler;
import io.redisreplicaset.operator.reconcile.backup.BackupScheduleReconciler;
import io.redisreplicaset.operator.reconcile.backup.RestoreReconciler;
import io.redisreplicaset.operator.reconcile.backup.RestoreTestReconciler;
import io.redisreplicaset.operator.reconcile.kube.BackgroundApiWrite;
import io.redisreplicaset.operator.reconcile.kube.Obstacles;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.kube.Warnings;
import io.redisreplicaset.operator.reconcile.placement.PlacementReconciler;
import io.redisreplicaset.operator.reconcile.pod.PodDryRunGate;
import io.redisreplicaset.operator.reconcile.pod.ReachabilityReconciler;
import io.redisreplicaset.operator.reconcile.pod.StorageRequestFallback;
import io.redisreplicaset.operator.reconcile.pod.StuckPods;
import io.redisreplicaset.operator.reconcile.secret.SetSecrets;
import io.redisreplicaset.operator.reconcile.secret.TlsReconciler;
import io.redisreplicaset.operator.reconcile.volume.VolumeExpansionReconciler;
import io.redisreplicaset.operator.reconcile.volume.VolumeReplacer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Wires the components that one replica set keeps between reconciles. [ReconcileSteps] and [StatusSteps] run them.
final class SetComponents {
    final SetStatusWriter status;
    final Obstacles obstacles;
    // One background write per target, so that one that hangs blocks no other.
    final BackgroundApiWrite annotationWrites;
    final BackgroundApiWrite childWrites;
    final BackgroundApiWrite pvcWrites;
    final BackgroundApiWrite oldPvcWrites;
    final BackgroundApiWrite podWrites;
    final BackgroundApiWrite podEventReads;
    final BackgroundApiWrite adoptionWrites;
    final SetRuntime runtime;
    final AnnotationCommands commands;
    final SetSecrets secrets;
    final TlsReconciler tls;
    final NewPods newPods;
    final PodDryRunGate dryRunGate;
    final StuckPods stuckPods;
    final ReachabilityReconciler reachability;
    final PlacementReconciler placement;
    final ResourceRequests requests;
    final StorageRequestFallback storageRequest;
    final VolumeExpansionReconciler volumes;
    final VolumeReplacer volumeReplacer;
    final BackupScheduleReconciler<RedisReplicaSet> backups;
    final ArchiveReconciler<RedisReplicaSet> archive;
    final RestoreReconciler restore;
    final RestoreTestReconciler<RedisReplicaSet> restoreTests;
    final RuntimeConfigSync profiles;
    final StorageLimitSync storageLimits;
    final SourceReconciler source;
    final VerifyCommand verify;

    /// Each returns when its component next needs a reconcile, capped at the argument.
    final List<UnaryOperator<Instant>> timers = new ArrayList<>();

    SetComponents(RedisReplicaSet set, ReconcileContext cluster, SetRuntime runtime, Runnable wake) {
        this.runtime = runtime;
        OperatorEnvironment env = cluster.env();
        InstantSource clock = env.steadyClock();
        status = new SetStatusWriter(set, env, wake);
        obstacles = status.obstacles;
        Function<String, BackgroundApiWrite> background = work -> {
            BackgroundApiWrite write = new BackgroundApiWrite(clock, obstacles.source(work), wake);
            timers.add(write::nextReconcileAt);
            return write;
        };
        annotationWrites = background.apply("removing annotations");
        childWrites = background.apply("applying Services and other child objects");
        pvcWrites = background.apply("updating PVCs");
        oldPvcWrites = background.apply("cleaning up old PVCs");
        podWrites = background.apply("updating pods");
        podEventReads = background.apply("reading the Events of pods");
        adoptionWrites = background.apply("adopting objects and restoring annotations");
        commands = new AnnotationCommands(env);
        secrets = new SetSecrets(set, env.client(), clock, env.metrics());
        tls = new TlsReconciler(set, env, cluster.pods());
        volumeReplacer = new VolumeReplacer(env, cluster.pods(), cluster.pvcs());
        newPods = new NewPods(cluster, status, tls);
        dryRunGate = new PodDryRunGate(
                clock,
                Thread.ofVirtual().name("trial-" + set.getMetadata().getName())::start,
                obstacles.source("trying the next pod in a dry run"),
                wake);
        stuckPods = new StuckPods(Warnings.in(env.client(), set.getMetadata().getNamespace()), env.wallClock());
        reachability = new ReachabilityReconciler(
                cluster.pods(), cluster.slices(), background.apply("labelling unreachable pods"));
        placement = new PlacementReconciler(
                env,
                cluster.pods(),
                cluster.pvcs(),
                cluster.kubernetesNodes(),
                background.apply("replacing or moving pods"));
        requests = new ResourceRequests(env, cluster.pods(), cluster.pvcs());
        storageRequest = new StorageRequestFallback(env, cluster.pods());
        volumes = new VolumeExpansionReconciler(env, cluster.pods(), cluster.pvcs());
        backups = new BackupScheduleReconciler<>(env, cluster.backups().cache());
        archive = new ArchiveReconciler<>(env, cluster.backups().image(), wake);
        restore = new RestoreReconciler(env, cluster.pods(), cluster.backups(), wake);
        restoreTests = new RestoreTestReconciler<>(env, cluster.backups().image(), wake);
        profiles = new RuntimeConfigSync(runtime, secrets, clock);
        storageLimits = new StorageLimitSync(runtime);
        source = new SourceReconciler(runtime, env);
        verify = new VerifyCommand(env, runtime, wake);
        timers.addAll(List.of(
                obstacles::nextReconcileAt,
                secrets::nextReconcileAt,
                tls::nextReconcileAt,
                dryRunGate::nextReconcileAt,
                reachability::nextReconcileAt,
                placement::nextReconcileAt,
                storageLimits::nextReconcileAt,
                source::nextReconcileAt,
                archive::nextReconcileAt,
                restore::nextReconcileAt,
                restoreTests::nextReconcileAt,
                profiles::nextReconcile,
                latest -> stuckPods.nextReconcileAt(clock.instant(), latest)));
    }
}
