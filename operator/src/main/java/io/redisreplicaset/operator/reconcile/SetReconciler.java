package io.redisreplicaset.operator.reconcile;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.SpecRules;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.page.DashboardSet;
import io.redisreplicaset.operator.reconcile.backup.Backups;
import io.redisreplicaset.operator.reconcile.informer.PodWriteCache;
import io.redisreplicaset.operator.reconcile.informer.SetEventSources;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.PodReconciler;
import io.redisreplicaset.operator.reconcile.pod.SetPods;
import io.redisreplicaset.operator.reconcile.recovery.SetRecovery;
import io.redisreplicaset.operator.reconcile.service.ChildObjects;
import io.redisreplicaset.operator.reconcile.service.MasterEndpointSlices;
import io.redisreplicaset.operator.reconcile.volume.PvcReconciler;
import io.redisreplicaset.operator.shardcoordinator.RuntimeShard;
import io.redisreplicaset.operator.telemetry.SetReference;
import io.redisreplicaset.operator.topology.model.Address;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The controller for RedisReplicaSets. The leading operator runs the `ReconcileSteps`; a standby only observes.
@ControllerConfiguration(
        name = SetReconciler.NAME,
        // Reconcile even if `metadata.generation` is unchanged, because users request actions such as a switchover
        // through annotations.
        generationAwareEventProcessing = false,
        // Also reconcile when a RedisReplicaSet is deleted. It has no finalizer, so this is the only chance to free its
        // in-memory state.
        triggerReconcilerOnAllEvents = true,
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 1, timeUnit = TimeUnit.MINUTES))
public final class SetReconciler implements Reconciler<RedisReplicaSet>, AutoCloseable {
    public static final String NAME = "redisreplicaset";

    /// How long a shutdown waits for failovers and switchovers; well within the pod's grace period of 15 s.
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);

    private final OperatorEnvironment env;
    private final String dataNodeImage;
    private final String operatorImage;
    private final String coordinator;
    private final BooleanSupplier leads;
    private final WatchedSets sets = new WatchedSets();
    private final CreationQueue creations = new CreationQueue();
    private volatile @Nullable Parts parts;
    private volatile Consumer<RedisReplicaSet> viewListener = _ -> {};

    /// The components that can be created only once the Operator SDK has supplied the event source context.
    record Parts(
            ReconcileContext cluster,
            SetEventSources sources,
            ChildObjects children,
            PodReconciler podReconciler,
            SetRecovery recovery) {}

    /// @param dataNodeImage the default image for replica sets that specify none
    /// @param operatorImage the image that restores backups
    /// @param coordinator the ID of this operator process, which no other process ever uses
    /// @param leads whether this process holds the leader lease
    public SetReconciler(
            OperatorEnvironment env,
            String dataNodeImage,
            String operatorImage,
            String coordinator,
            BooleanSupplier leads) {
        this.leads = leads;
        this.operatorImage = operatorImage;
        this.env = env;
        this.dataNodeImage = dataNodeImage;
        this.coordinator = coordinator;
    }

    @Override
    public List<EventSource<?, RedisReplicaSet>> prepareEventSources(EventSourceContext<RedisReplicaSet> context) {
        PodWriteCache overlay = new PodWriteCache(env.steadyClock());
        SetEventSources sources = new SetEventSources(context, overlay, sets::notifyChange);
        SetPods pods = new SetPods(env, sources.pods, overlay);
        PvcReconciler pvcs = new PvcReconciler(env, sources);
        MasterEndpointSlices slices = new MasterEndpointSlices(env.client(), sources.slices, env.metrics());
        Backups backups = Backups.watch(context, operatorImage);
        ReconcileContext cluster = new ReconcileContext(
                env,
                pods,
                pvcs,
                slices,
                set -> sources.services.get(masterService(set)).isPresent(),
                sources.kubernetesNodes,
                backups,
                dataNodeImage,
                coordinator,
                set -> viewListener.accept(set));
        parts = new Parts(
                cluster,
                sources,
                new ChildObjects(env, sources),
                new PodReconciler(env, pods),
                new SetRecovery(env, pods, slices, sources));
        List<EventSource<?, RedisReplicaSet>> all = new ArrayList<>(sources.all());
        all.add(backups.cache());
        return all;
    }

    private static ResourceID masterService(RedisReplicaSet set) {
        return new ResourceID(
                Names.masterService(set.getMetadata().getName()),
                set.getMetadata().getNamespace());
    }

    @Override
    public UpdateControl<RedisReplicaSet> reconcile(RedisReplicaSet cached, Context<RedisReplicaSet> context)
            throws InterruptedException {
        ResourceID id = ResourceID.fromResource(cached);
        if (context.isPrimaryResourceDeleted() || cached.isMarkedForDeletion()) {
            // Child objects are garbage-collected by owner reference. Stop managing the set, so no pod is re-created.
            sets.forget(id);
            creations.forget(id);
            return UpdateControl.noUpdate();
        }
        Parts here = Objects.requireNonNull(parts, "prepareEventSources must run before reconcile");
        if (hasStarted(cached) || !here.cluster().pods().labelled(cached).isEmpty()) {
            creations.forget(id);
            return reconcileAndMeasure(cached, here);
        }
        if (!creations.tryEnter(id)) {
            return UpdateControl.<RedisReplicaSet>noUpdate().rescheduleAfter(CreationQueue.RETRY.toMillis());
        }
        try {
            return reconcileAndMeasure(cached, here);
        } finally {
            creations.leave().ifPresent(here.sources().nodes::propagateEvent);
        }
    }

    private UpdateControl<RedisReplicaSet> reconcileAndMeasure(RedisReplicaSet cached, Parts here)
            throws InterruptedException {
        Instant begin = env.steadyClock().instant();
        String outcome = "failed";
        try {
            WatchedSet watched = sets.of(cached, fresh -> watch(fresh, here));
            RedisReplicaSet set =
                    here.recovery().withIdentity(cached, watched.runtime().wanted());
            watched.recallAccepted(set);
            env.events().setParent(watched.reference(), SetReference.parentOf(set));
            if (hasStarted(set)) {
                watched.guard().arm();
            }
            Duration wait = leads.getAsBoolean() ? lead(watched, set, here) : standBy(watched, set);
            watched.guard().disarm();
            outcome = "done";
            return UpdateControl.<RedisReplicaSet>noUpdate().rescheduleAfter(wait.toMillis());
        } finally {
            env.metrics()
                    .reconciled(
                            outcome, Duration.between(begin, env.steadyClock().instant()));
        }
    }

    /// Runs one reconcile while this operator holds the leader lease. An exception is reported in the status and
    /// rethrown, so that the Operator SDK retries.
    private Duration lead(WatchedSet watched, RedisReplicaSet set, Parts here) throws InterruptedException {
        try {
            Duration wait = new ReconcileSteps(watched, set, here).run();
            watched.parts().status.reconcileSucceeded(StatusSteps.areConclusive(watched.parts()));
            return wait;
        } catch (RuntimeException failed) {
            if (leads.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
                watched.parts().status.reconcileFailed(watched.runtime().wanted(), failed);
            }
            throw failed;
        }
    }

    /// Reconciles as a standby: writes nothing and emits no Event.
    private Duration standBy(WatchedSet watched, RedisReplicaSet set) throws InterruptedException {
        watched.standBy();
        if (SpecRules.problems(set, watched.lastInEffect()).isEmpty()) {
            watched.accept(set);
        }
        RedisReplicaSetSpec accepted = watched.lastAccepted();
        if (accepted == null || accepted.paused() || set.getSpec().paused()) {
            watched.stopMonitoring();
            return ReconcileSteps.LONGEST_WAIT;
        }
        return ReconcileSteps.bounded(watched.observe());
    }

    /// Returns how urgently this operator, if it is a standby, should take over the leader lease. Thread-safe.
    public Takeover takeover() {
        return sets.takeover();
    }

    /// Reconciles every set now, because this process has gained or lost the lease.
    public void roleChanged() {
        Parts here = parts;
        if (here != null) {
            sets.ids().forEach(here.sources().nodes::propagateEvent);
        }
    }

    private WatchedSet watch(RedisReplicaSet set, Parts here) {
        ResourceID id = ResourceID.fromResource(set);
        return new WatchedSet(
                set, here.cluster(), leads, () -> here.sources().nodes.propagateEvent(id));
    }

    static boolean hasStarted(RedisReplicaSet set) {
        return set.getStatus().epoch() > 0;
    }

    /// Sets the listener that is called when the observed state of a set's data nodes may have changed.
    public void onViewChanged(Consumer<RedisReplicaSet> listener) {
        viewListener = listener;
    }

    /// Returns what this controller knows about a shard. Thread-safe.
    public RuntimeShard observeShard(int index, RedisReplicaSet set) {
        Parts here = Objects.requireNonNull(parts, "this controller starts before that of sharded sets");
        Optional<Address> announced = ShardSets.announcedHost(
                        set, here.children().masterServiceIps(set))
                .map(host -> new Address(host, NodePorts.REDIS));
        return new RuntimeShard(index, set, announced, Names.masterHost(set), sets.monitor(set));
    }

    /// Returns the managed replica sets for the dashboard. Thread-safe.
    public List<DashboardSet> shown() {
        return sets.shown();
    }

    /// Prepares a shutdown: waits for the changes of master or voters that are under way, and starts no others.
    public void drain() {
        try {
            sets.drain(env.steadyClock().instant().plus(DRAIN_TIMEOUT));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Stops monitoring all replica sets.
    @Override
    public void close() {
        sets.close();
    }
}
