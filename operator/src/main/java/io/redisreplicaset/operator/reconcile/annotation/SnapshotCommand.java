package io.redisreplicaset.operator.reconcile.annotation;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.coordinator.NodeSave;
import io.redisreplicaset.operator.coordinator.SetRuntime;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.PvcName;
import io.redisreplicaset.operator.desired.VolumeSnapshots;
import io.redisreplicaset.operator.reconcile.kube.ApiErrors;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.volume.PvcReconciler;
import io.redisreplicaset.operator.reconcile.volume.SnapshotStore;
import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.plan.VolumeSnapshotSource;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Handles the VolumeSnapshot request annotation: makes a data node save, creates the VolumeSnapshot, and removes the
/// annotation.
///
/// The save runs on its own thread so that it cannot delay a failover; the rest runs on the reconcile thread. If the
/// operator exits meanwhile, the annotation remains and the next operator starts over.
public final class SnapshotCommand {
    static final String ANNOTATION = IntentReader.VOLUME_SNAPSHOT;

    private final OperatorEnvironment env;
    private final PvcReconciler pvcs;
    private final SetRuntime runtime;
    private final AnnotationCommands commands;
    private final Runnable wake;
    private volatile @Nullable Job job;

    /// One request for a VolumeSnapshot. It is remembered until the informer cache shows that the request
    /// annotation is gone, so that the snapshot is not taken twice.
    private static final class Job {
        final String name;
        volatile @Nullable Thread thread;
        volatile boolean isOver;

        Job(String name) {
            this.name = name;
        }
    }

    public SnapshotCommand(
            OperatorEnvironment env,
            PvcReconciler pvcs,
            SetRuntime runtime,
            AnnotationCommands commands,
            Runnable wake) {
        this.env = env;
        this.pvcs = pvcs;
        this.runtime = runtime;
        this.commands = commands;
        this.wake = wake;
    }

    /// Starts, finishes or cancels the snapshot to match the annotation. The request waits while no data node is
    /// eligible.
    public void reconcile(RedisReplicaSet set, Optional<ClusterView> view) {
        Optional<String> name = Annotations.get(set, ANNOTATION);
        Job present = job;
        if (present != null && name.equals(Optional.of(present.name))) {
            if (present.isOver) {
                commands.remove(set, ANNOTATION);
            }
            return;
        }
        cancel();
        name.ifPresent(wanted -> view.flatMap(VolumeSnapshotSource::of).ifPresent(node -> begin(set, wanted, node)));
    }

    /// Cancels the running snapshot request, if any. Thread-safe.
    public void cancel() {
        Optional.ofNullable(job).map(present -> present.thread).ifPresent(Thread::interrupt);
        job = null;
    }

    private void begin(RedisReplicaSet set, String name, ObservedNode node) {
        Job fresh = new Job(name);
        job = fresh;
        fresh.thread = Thread.ofVirtual().name("snapshot-" + node.name()).start(() -> {
            try {
                take(set, name, node);
                emitEvent(
                        set,
                        Reason.VOLUME_SNAPSHOT_CREATED,
                        name,
                        "the node saved its data, and the snapshot was requested from the CSI driver",
                        node);
            } catch (IOException | RuntimeException failed) {
                emitEvent(set, Reason.VOLUME_SNAPSHOT_FAILED, name, ApiErrors.messageOf(failed), node);
            } catch (InterruptedException cancelled) {
                return;
            }
            fresh.isOver = true;
            wake.run();
        });
    }

    private void take(RedisReplicaSet set, String name, ObservedNode node) throws IOException, InterruptedException {
        if (!set.getSpec().persistence().enabled()) {
            throw new IllegalStateException("the set has no volumes, because spec.persistence.enabled is false");
        }
        SnapshotStore store = new SnapshotStore(env.client(), set.getMetadata().getNamespace());
        PvcName source = pvcs.of(set).current(SetIntent.ordinalOf(node.name()));
        if (pvcs.of(set).named(source.toString()).isEmpty()) {
            throw new IllegalStateException("the data node has no volume yet. Ask again when the set is Running");
        }
        GenericKubernetesResource snapshot = VolumeSnapshots.of(set, name, source);
        store.dryRunCreate(snapshot);
        NodeSave.of(runtime, node.name(), node.address().orElseThrow(), env.steadyClock());
        store.create(snapshot);
        env.metrics().wrote("volumesnapshot");
    }

    private void emitEvent(RedisReplicaSet set, Reason reason, String name, String words, ObservedNode node) {
        env.emit(set, reason, "VolumeSnapshot " + name + " of " + node.name() + ": " + words, node.name());
    }
}
