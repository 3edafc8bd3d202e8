package io.redisreplicaset.operator.reconcile.kube;

import io.redisreplicaset.operator.failure.Obstacle;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Tracks which operations currently fail or hang for one replica set. Each operation, such as updating pods, reports
/// its result through a [Source]. Failures are emitted as Events, and [#current] lists them for the status.
/// Thread-safe.
public final class Obstacles {
    /// An operation that has run for this long is reported as hung, in the status and in an Event.
    static final Duration SLOW = Duration.ofSeconds(5);

    private final InstantSource clock;
    private final Consumer<String> emit;
    private final Runnable wake;
    private final Map<String, Source> sources = new TreeMap<>();

    /// @param emit emits a warning Event; called for every failure on every retry, so it must limit its own rate
    /// @param wake requests a reconcile, because the status is out of date
    public Obstacles(InstantSource clock, Consumer<String> emit, Runnable wake) {
        this.clock = clock;
        this.emit = emit;
        this.wake = wake;
    }

    /// Tracks the failures of one recurring operation, such as updating pods. Only one run of it is active at a time.
    public final class Source {
        private final String work;
        private List<Obstacle> failures = List.of();
        private Optional<Instant> slowAt = Optional.empty();
        private volatile boolean hasResult;

        private Source(String work) {
            this.work = work;
        }

        /// Notes that the operation has started on a background thread, so that it can be reported if it hangs.
        public void begin() {
            synchronized (Obstacles.this) {
                slowAt = Optional.of(clock.instant().plus(SLOW));
            }
        }

        /// Records the errors of the run that just finished, replacing the previous ones, and requests a
        /// reconcile if they differ.
        public void end(List<Obstacle> latest) {
            if (record(latest)) {
                wake.run();
            }
        }

        /// Records the errors of the operation that just finished. Unlike [#end], it requests no reconcile,
        /// because the caller is about to write the status itself.
        ///
        /// @return whether the errors differ from the previous ones
        public boolean record(List<Obstacle> latest) {

            latest.forEach(obstacle -> emit.accept(obstacle.message()));
            return recordWithoutEvent(latest);
        }

        /// Like [#record], for an operation that emits its own Events.
        public boolean recordWithoutEvent(List<Obstacle> latest) {
            synchronized (Obstacles.this) {
                boolean hasChanged = !latest.equals(obstacles(clock.instant()));
                failures = latest;
                hasResult = true;
                slowAt = Optional.empty();
                return hasChanged;
            }
        }

        /// Whether a run has ended since the last [Obstacles#clear].
        public boolean hasResult() {
            return hasResult;
        }

        /// Returns the operation's last errors, or a "no answer" entry if it hangs. A retry that hangs keeps
        /// reporting the previous errors, which are more informative.
        private List<Obstacle> obstacles(Instant now) {
            return hangs(now) ? List.of(Obstacle.unanswered(work)) : failures;
        }

        private boolean hangs(Instant now) {
            return failures.isEmpty() && slowAt.filter(at -> !at.isAfter(now)).isPresent();
        }
    }

    /// Returns the failure tracker for an operation, creating it on first use.
    ///
    /// @param work describes and identifies the operation, such as `updating pods`
    public synchronized Source source(String work) {
        return sources.computeIfAbsent(work, Source::new);
    }

    /// Returns all current failures. Also emits an Event for each operation that hangs, since Events are otherwise
    /// emitted only when an operation finishes.
    public synchronized List<Obstacle> current() {
        Instant now = clock.instant();
        List<Obstacle> all = new ArrayList<>();
        for (Source source : sources.values()) {
            List<Obstacle> own = source.obstacles(now);
            if (source.hangs(now)) {
                emit.accept(own.getFirst().message());
            }
            all.addAll(own);
        }
        return all;
    }

    /// Whether an operation is in its first run and does not hang yet, so that [#current] may lack its failures.
    public synchronized boolean awaitsFirstResult() {
        return sources.values().stream()
                .anyMatch(source -> !source.hasResult && source.slowAt.isPresent() && !source.hangs(clock.instant()));
    }

    /// Forgets all failures, because the operator has stopped working on the set.
    public synchronized void clear() {
        for (Source source : sources.values()) {
            source.failures = List.of();
            source.hasResult = false;
            source.slowAt = Optional.empty();
        }
    }

    /// Returns the next time at which a running operation must be reported as hung, but no later than `latest`.
    public synchronized Instant nextReconcileAt(Instant latest) {
        return sources.values().stream()
                .flatMap(source -> source.slowAt.stream())
                .filter(at -> at.isAfter(clock.instant()) && at.isBefore(latest))
                .min(Comparator.naturalOrder())
                .orElse(latest);
    }
}
