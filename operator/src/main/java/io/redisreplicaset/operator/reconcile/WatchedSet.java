package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.coordinator.PermitSuspension;
import io.redisreplicaset.operator.coordinator.SetCoordinator;
import io.redisreplicaset.operator.coordinator.Urgency;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.page.DashboardSet;
import io.redisreplicaset.operator.reconcile.annotation.SnapshotCommand;
import io.redisreplicaset.operator.reconcile.kube.EmptyFieldEvents;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.secret.CredentialPrefetch;
import io.redisreplicaset.operator.resource.StatusRecordCodec;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The in-memory state of one replica set between reconciles. Confined to the reconcile thread, except for
/// [#notifyChange], [#takeover], [#shown] and the [FailoverGuard] check.
final class WatchedSet implements AutoCloseable {
    /// How long a standby operator caches a healthy replica set's passwords and certificates. They are reread
    /// sooner if it looks unhealthy, because the leader may simply have rotated them.
    private static final Duration CREDENTIALS_MAX_AGE = Duration.ofSeconds(50);

    private static final Duration CREDENTIALS_MAX_AGE_DEGRADED = Duration.ofSeconds(4);

    private final ReconcileContext cluster;
    private final OperatorEnvironment env;
    private final BooleanSupplier leads;
    private final Runnable wake;
    private final SetReference reference;
    private final KubernetesSetRuntime runtime;
    private final SnapshotCommand snapshots;
    private final CredentialPrefetch credentials;
    private final FailoverGuard guard;
    private final EmptyFieldEvents emptyFields;
    private final StandbyWatch standby = new StandbyWatch();
    private final Map<String, String> reportedFailures = new HashMap<>();
    private volatile @Nullable SetCoordinator coordinator;
    private @Nullable RedisReplicaSetSpec lastAccepted;
    private @Nullable RedisReplicaSetSpec lastLed;
    private @Nullable RedisReplicaSetSpec lastInEffect;

    WatchedSet(RedisReplicaSet set, ReconcileContext cluster, BooleanSupplier leads, Runnable wake) {
        this.cluster = cluster;
        this.env = cluster.env();
        this.leads = leads;
        this.wake = wake;
        this.reference = SetReference.of(set);
        this.runtime = new KubernetesSetRuntime(set, cluster, wake);
        this.snapshots = new SnapshotCommand(env, cluster.pvcs(), runtime, parts().commands, wake);
        this.credentials = new CredentialPrefetch(parts().secrets, parts().tls, env.steadyClock(), wake);
        this.guard = new FailoverGuard(reference, this::checkForFailover);
        this.emptyFields = new EmptyFieldEvents(env);
    }

    /// For the leader only, so that a standby operator repeats no Event.
    EmptyFieldEvents emptyFields() {
        return emptyFields;
    }

    FailoverGuard guard() {
        return guard;
    }

    private void checkForFailover() throws InterruptedException {
        SetCoordinator present = coordinator;
        if (present != null
                && leads.getAsBoolean()
                && !runtime.wanted().getSpec().paused()
                && credentials.ensure(runtime.wanted())) {
            present.runUrgentSteps();
        }
    }

    /// Called before each reconcile as the leader. Clears the state that this operator kept while it was a standby.
    void lead() {
        standby.reset();
    }

    /// Called before each reconcile as a standby. Drops what this operator kept as the leader, such as the replica
    /// set's metrics and cached Secrets.
    void standBy() {
        parts().status.standBy();
        cancelCommands();
        parts().secrets.expire();
        parts().tls.expire();
        env.metrics().forget(reference);
    }

    /// Checks the replica set's health while this operator is a standby, to decide whether to take over the leader
    /// lease.
    ///
    /// @return the maximum delay until the next check
    Duration observe() throws InterruptedException {
        RedisReplicaSet set = runtime.wanted();
        if (set.getStatus().epoch() == 0 || !credentials.ensure(set)) {
            return standby.unobserved();
        }
        SetCoordinator.Observation observation;
        try {
            observation = coordinator().observe();
        } catch (RuntimeException unreadable) {
            standby.unobserved();
            throw unreadable;
        }
        credentials.refresh(
                set, observation.urgency() == Urgency.NONE ? CREDENTIALS_MAX_AGE : CREDENTIALS_MAX_AGE_DEGRADED);
        return standby.observed(observation, env.steadyClock().instant());
    }

    /// Keeps the view of a paused shard current without acting on it. The other shards need its master, in the routing
    /// map and in every round.
    void observePaused() throws InterruptedException {
        parts().status.clearObstacles();
        cancelCommands();
        observe();
        standby.reset();
    }

    Takeover takeover() {
        return standby.takeover();
    }

    SetReference reference() {
        return reference;
    }

    SetComponents parts() {
        return runtime.parts();
    }

    SnapshotCommand snapshots() {
        return snapshots;
    }

    /// Returns the failure message last reported for each pod, by pod UID, so that Events are not repeated. Used
    /// only by the background task that updates pods.
    Map<String, String> reportedFailures() {
        return reportedFailures;
    }

    KubernetesSetRuntime runtime() {
        return runtime;
    }

    /// Returns the last valid spec, or null if none has been accepted yet.
    @Nullable
    RedisReplicaSetSpec lastAccepted() {
        return lastAccepted;
    }

    /// Loads the last valid spec from `status.acceptedSpec` if that is newer than the one in memory. This happens
    /// when another operator process accepted it.
    void recallAccepted(RedisReplicaSet set) {
        long known = lastAccepted == null ? 0 : runtime.wanted().getMetadata().getGeneration();
        Optional.ofNullable(set.getStatus().acceptedSpec())
                .filter(stored -> stored.generation() > known)
                .flatMap(stored -> stored.applyTo(set))
                .ifPresent(this::accept);
    }

    /// Returns the spec against which changes to immutable fields are checked: the last valid one. Null if the
    /// replica set had not started yet, since any field may change until then.
    @Nullable
    RedisReplicaSetSpec lastInEffect() {
        return lastInEffect;
    }

    /// Returns whether the spec has changed since this operator last reconciled it as the leader, and remembers it
    /// for the next call.
    boolean isNewToLeader(RedisReplicaSetSpec spec) {
        boolean isNew = !spec.equals(lastLed);
        lastLed = spec;
        return isNew;
    }

    void accept(RedisReplicaSet set) {
        lastAccepted = set.getSpec();
        lastInEffect = set.getStatus().epoch() > 0 ? set.getSpec() : null;
        runtime.accept(set);
    }

    /// Returns the object that runs this replica set's failover logic. The first call creates it, which starts
    /// monitoring the data nodes.
    SetCoordinator coordinator() {
        SetCoordinator present = coordinator;
        if (present == null) {
            present = new SetCoordinator(cluster.coordinator(), runtime, env.steadyClock(), wake);
            coordinator = present;
        }
        return present;
    }

    /// Returns the object that runs the failover logic, or empty if the replica set is not being monitored.
    /// Thread-safe.
    Optional<SetCoordinator> activeCoordinator() {
        return Optional.ofNullable(coordinator);
    }

    /// Returns the set's dashboard data. Thread-safe.
    DashboardSet shown() {
        return new DashboardSet(
                reference.toString(),
                "Service " + Names.masterService(reference.name()),
                parts().status.stored(),
                () -> activeCoordinator().flatMap(SetCoordinator::latestView),
                runtime.journal());
    }

    private void cancelCommands() {
        snapshots.cancel();
        parts().verify.cancel();
    }

    /// Stops monitoring the set, and closes all connections to its data nodes.
    void stopMonitoring() {
        parts().status.clearObstacles();
        standby.reset();
        cancelCommands();
        SetCoordinator present = coordinator;
        coordinator = null;
        if (present != null) {
            present.close();
        }
    }

    /// See [PermitSuspension#request].
    Optional<String> suspendSelfElection(RedisReplicaSet set) {
        boolean mayHavePermit = set.getStatus().permitLimit() != null
                || (runtime.wanted().getSpec().failover().allowsSelfElection()
                        && !cluster.pods().of(set).isEmpty());
        if (!mayHavePermit) {
            return Optional.empty();
        }
        return credentials.ensure(runtime.wanted())
                ? PermitSuspension.request(runtime, StatusRecordCodec.read("", set.getStatus()))
                : Optional.of("self-election is not suspended yet (the set's Secrets are not loaded)");
    }

    /// Wakes the failover logic because a pod has changed. Thread-safe.
    void notifyChange() {
        SetCoordinator present = coordinator;
        if (present != null) {
            present.signalChange();
        }
    }

    @Override
    public void close() {
        guard.disarm();
        env.events().setParent(reference, Optional.empty());
        stopMonitoring();
        env.metrics().forget(reference);
    }
}
