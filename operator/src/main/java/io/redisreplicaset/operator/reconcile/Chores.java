package io.redisreplicaset.operator.reconcile;

import java.time.Instant;
import java.util.function.Function;

/// The chores of one set, by what they write to. One that hangs holds up none of the others.
record Chores(Chore annotations, Chore children, Chore claims, Chore pods, Chore stuckPods, Chore recovery) {
    static Chores of(Function<String, Chore> making) {
        return new Chores(
                making.apply("removing annotations"),
                making.apply("applying Services and other child objects"),
                making.apply("updating PVCs"),
                making.apply("updating pods"),
                making.apply("reading the Events of pods"),
                making.apply("adopting objects and restoring annotations"));
    }

    /// The earlier of that moment and the one at which a chore is tried again.
    Instant nextLook(Instant latest) {
        return annotations.nextLook(
                children.nextLook(claims.nextLook(pods.nextLook(stuckPods.nextLook(recovery.nextLook(latest))))));
    }
}
