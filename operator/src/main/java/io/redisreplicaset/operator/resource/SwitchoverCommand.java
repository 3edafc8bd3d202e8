package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Tracks the progress of a switchover requested by annotation. Pure.
///
/// @param target the requested master; empty if there is no annotation
/// @param since when the annotation was first seen, in monotonic time
/// @param hasFailed whether an attempt was aborted and reported
public record SwitchoverCommand(Optional<String> target, Instant since, boolean hasFailed) {
    public static final SwitchoverCommand NONE = new SwitchoverCommand(Optional.empty(), Instant.EPOCH, false);

    /// How long to wait for the target to become eligible as master.
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    public sealed interface Verdict {
        /// No switchover is requested, or it is still pending.
        record Open() implements Verdict {}

        /// The target is now the master.
        record Done() implements Verdict {}

        /// The switchover failed, and an Event has already reported that.
        record FailureReported() implements Verdict {}

        /// The switchover request timed out.
        record TimedOut(String target) implements Verdict {
            /// @param obstacle why the target is not eligible; empty if it is
            public String message(Optional<String> obstacle) {
                return target + " could not be promoted within " + TIMEOUT.toSeconds() + " s: "
                        + obstacle.orElse("the set had no serving master, or was busy with another change");
            }
        }
    }

    public SwitchoverCommand seen(Optional<String> named, Instant now) {
        return named.equals(target) ? this : new SwitchoverCommand(named, now, false);
    }

    public SwitchoverCommand failed() {
        return new SwitchoverCommand(target, since, target.isPresent());
    }

    public Verdict judge(RedisReplicaSetStatus status, Instant now) {
        if (target.isEmpty() || status.failover() != null) {
            return new Verdict.Open();
        }
        if (target.get().equals(status.master())) {
            return new Verdict.Done();
        }
        if (hasFailed) {
            return new Verdict.FailureReported();
        }
        return since.plus(TIMEOUT).isAfter(now) ? new Verdict.Open() : new Verdict.TimedOut(target.get());
    }
}
