package io.redisreplicaset.operator.api;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Validates `spec.bootstrap.fromArchive.until.time` of both kinds of set.
final class RestoreTimeRules {
    private static final String FIELD = "spec.bootstrap.fromArchive.until.time";

    private RestoreTimeRules() {}

    /// Returns why the time names no instant.
    static Optional<Problem> problem(@Nullable String time) {
        return Optional.ofNullable(time)
                .filter(text -> TimeSyntax.tryParse(text).isEmpty())
                .flatMap(text -> TimeSyntax.problem(FIELD, text));
    }

    /// Returns an error if the time's weekday contradicts its date. This applies only to a set that has not started:
    /// earlier releases restored such times, and an invalid spec would cost those sets their failover.
    static Optional<Problem> weekdayProblem(@Nullable BootstrapSpec bootstrap) {
        return Optional.ofNullable(bootstrap)
                .map(BootstrapSpec::fromArchive)
                .map(ArchiveChoice::until)
                .map(ArchiveChoice.Until::time)
                .filter(text -> TimeSyntax.tryParse(text).isPresent())
                .flatMap(text -> TimeSyntax.problem(FIELD, text));
    }
}
