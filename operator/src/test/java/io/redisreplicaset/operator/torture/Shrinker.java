package io.redisreplicaset.operator.torture;

import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Minimizes a failing schedule: removes each event in turn, and leaves it out if the failure still occurs. Pure,
/// except for the trials that it requests.
final class Shrinker {
    /// The number of attempts to reproduce a nondeterministic failure before an event counts as necessary.
    private static final int TRIES = 2;

    private final Predicate<Schedule> fails;
    private final BooleanSupplier isTimeLeft;

    /// @param fails runs a schedule and returns whether it failed
    /// @param isTimeLeft whether there is time for another trial
    Shrinker(Predicate<Schedule> fails, BooleanSupplier isTimeLeft) {
        this.fails = fails;
        this.isTimeLeft = isTimeLeft;
    }

    Schedule smallest(Schedule failed) {
        Schedule smallest = failed;
        for (Event event : failed.events()) {
            Schedule candidate = smallest.without(event);
            if (!candidate.events().isEmpty() && failsAgain(candidate)) {
                smallest = candidate;
            }
        }
        return smallest;
    }

    private boolean failsAgain(Schedule candidate) {
        for (int attempt = 0; attempt < TRIES && isTimeLeft.getAsBoolean(); attempt++) {
            if (fails.test(candidate)) {
                return true;
            }
        }
        return false;
    }
}
