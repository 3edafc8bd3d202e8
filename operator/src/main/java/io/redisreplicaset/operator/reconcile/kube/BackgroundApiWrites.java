package io.redisreplicaset.operator.reconcile.kube;

import java.time.Instant;
import java.util.function.Function;

/// The background API writes of one replica set, grouped by target so that one that hangs blocks no other.
public record BackgroundApiWrites(
        BackgroundApiWrite annotations,
        BackgroundApiWrite children,
        BackgroundApiWrite pvcs,
        BackgroundApiWrite pods,
        BackgroundApiWrite stuckPods,
        BackgroundApiWrite recovery) {
    public static BackgroundApiWrites of(Function<String, BackgroundApiWrite> factory) {
        return new BackgroundApiWrites(
                factory.apply("removing annotations"),
                factory.apply("applying Services and other child objects"),
                factory.apply("updating PVCs"),
                factory.apply("updating pods"),
                factory.apply("reading the Events of pods"),
                factory.apply("adopting objects and restoring annotations"));
    }

    /// Returns the time of the earliest retry of a background write, capped at `latest`.
    public Instant nextReconcileAt(Instant latest) {
        return annotations.nextReconcileAt(children.nextReconcileAt(pvcs.nextReconcileAt(
                pods.nextReconcileAt(stuckPods.nextReconcileAt(recovery.nextReconcileAt(latest))))));
    }
}
