package io.redisreplicaset.operator.reconcile;

import java.time.Instant;
import java.util.function.Supplier;

/// The chores of one set, by what they write to. One that hangs holds up none of the others.
record Chores(Chore annotations, Chore children, Chore claims, Chore pods) {
    static Chores of(Supplier<Chore> making) {
        return new Chores(making.get(), making.get(), making.get(), making.get());
    }

    /// The earlier of that moment and the one at which a chore is tried again.
    Instant nextLook(Instant latest) {
        return annotations.nextLook(children.nextLook(claims.nextLook(pods.nextLook(latest))));
    }
}
