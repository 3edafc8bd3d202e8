package io.redisreplicaset.operator.reconcile.kube;

import java.time.Instant;
import java.util.function.Function;

/// The background API writes of one replica set, grouped by target so that one that hangs blocks no other.
public record BackgroundApiWrites(
        BackgroundApiWrite annotations,
        BackgroundApiWrite children,
        BackgroundApiWrite claims,
        BackgroundApiWrite pods,
        BackgroundApiWrite stuckPods,
        BackgroundApiWrite recovery) {
    public static BackgroundApiWrites of(Function<String, BackgroundApiWrite> making) {
        return new BackgroundApiWrites(
                making.apply("removing annotations"),
                making.apply("applying Services and other child objects"),
                making.apply("updating PVCs"),
                making.apply("updating pods"),
                making.apply("reading the Events of pods"),
                making.apply("adopting objects and restoring annotations"));
    }

    /// Returns the time of the earliest retry of a background write, capped at `latest`.
    public Instant nextReconcileAt(Instant latest) {
        return annotations.nextReconcileAt(children.nextReconcileAt(claims.nextReconcileAt(
                pods.nextReconcileAt(stuckPods.nextReconcileAt(recovery.nextReconcileAt(latest))))));
    }
}
