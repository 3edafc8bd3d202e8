package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.FailoverTimeline.Span;
import io.redisreplicaset.operator.topology.model.FailoverTimeline.Stage;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Measures how long each stage of a failover or switchover takes, by observing the operator's status writes and
/// actions. The total duration is read from the status. Thread-safe.
///
/// If another operator process started the failover, only the total is reported, because the two clocks cannot be
/// compared.
final class FailoverStopwatch {
    private final Consumer<FailoverTimeline> listener;
    private @Nullable Lap lap;

    /// @param listener called once per attempt; must not block
    FailoverStopwatch(Consumer<FailoverTimeline> listener) {
        this.listener = listener;
    }

    /// Updates the stage timings after the failover state was written to the status.
    ///
    /// @param alongside all actions that were decided together with that write
    synchronized void stored(
            SetRecord before, Action.SaveRecord save, List<Action> alongside, Instant decidedAt, Instant storedAt) {
        Optional<Attempt> open = save.record().attempt();
        Lap running = lap;
        if (running != null && isOf(before.attempt(), running.attempt.epoch())) {
            if (isOf(open, running.attempt.epoch())) {
                running.advance(open.orElseThrow(), save, decidedAt, storedAt);
            } else {
                end(running, save, alongside, decidedAt);
            }
        } else if (save.record().failovers() > before.failovers()) {
            listener.accept(withoutStages(save));
        }
        if (open.isPresent() && !isOf(before.attempt(), open.get().epoch())) {
            // A new election has begun before the Service was switched to the previous winner. Report the previous
            // failover's timings now, without the time for that switch.
            if (lap != null && lap.isPromoted) {
                publish(lap);
            }
            lap = open.get().replacesMaster() ? new Lap(open.get()) : null;
        }
    }

    /// Notes when clients were routed to the new master. Called for every successful action. The status write runs
    /// in parallel with the routing, so it may or may not have finished.
    synchronized void actionSucceeded(Action action, Instant at) {
        Lap running = lap;
        if (running != null && running.isRoutedBy(action)) {
            running.routedAt = at;
            if (running.isPromoted) {
                running.endStage(Stage.ROUTE, at);
                publish(running);
            }
        }
    }

    private static boolean isOf(Optional<Attempt> attempt, long epoch) {
        return attempt.filter(known -> known.epoch() == epoch).isPresent();
    }

    private void end(Lap running, Action.SaveRecord save, List<Action> alongside, Instant at) {
        running.isPromoted = save.record()
                .master()
                .filter(master -> master.epoch() == running.attempt.epoch())
                .isPresent();
        if (!running.isPromoted) {
            running.giveUp(eventMessages(save), at);
            publish(running);
            return;
        }
        running.complete(save.record().lastFailover().orElseThrow().totalMillis(), at);
        if (running.routedAt != null || alongside.stream().noneMatch(running::isRoutedBy)) {
            running.endStage(Stage.ROUTE, running.routedAt == null ? at : running.routedAt);
            publish(running);
        }
    }

    private static FailoverTimeline withoutStages(Action.SaveRecord save) {
        LastFailover last = save.record().lastFailover().orElseThrow();
        return new FailoverTimeline(
                save.record().master().orElseThrow().epoch(),
                save.reportedKind(),
                last.from(),
                Optional.of(last.to()),
                last.reason(),
                eventMessages(save),
                last.at(),
                List.of(),
                last.totalMillis());
    }

    private void publish(Lap ended) {
        lap = null;
        listener.accept(ended.timeline());
    }

    private static String eventMessages(Action.SaveRecord save) {
        return save.events().stream().map(Action.Emit::message).collect(Collectors.joining("; "));
    }

    /// The stage timings of one failover attempt so far.
    private static final class Lap {
        private final List<Span> spans = new ArrayList<>();
        private Attempt attempt;
        private long passedMillis;
        private long totalMillis = LastFailover.UNKNOWN;
        private String outcome = "";
        private boolean isPromoted;
        private @Nullable Instant routedAt;

        Lap(Attempt attempt) {
            this.attempt = attempt;
            if (attempt.detectMillis() != LastFailover.UNKNOWN) {
                spans.add(new Span(Stage.DETECT, attempt.detectMillis()));
            }
        }

        void giveUp(String why, Instant at) {
            endStage(isSelected() ? Stage.PROMOTE : Stage.FENCE, at);
            outcome = why;
            if (attempt.detectMillis() != LastFailover.UNKNOWN) {
                totalMillis = attempt.detectMillis() + passedMillis;
            }
        }

        /// Ends the `promote` stage. Its end is derived from the failover's total duration, `recordedMillis`,
        /// because the status write may have succeeded long after the promotion.
        void complete(long recordedMillis, Instant at) {
            totalMillis = recordedMillis;
            endStage(
                    Stage.PROMOTE,
                    recordedMillis == LastFailover.UNKNOWN
                            ? at
                            : attempt.startedAt().plusMillis(recordedMillis - attempt.detectMillis()));
        }

        boolean isSelected() {
            return attempt.stage() == FailoverStage.PROMOTING;
        }

        void advance(Attempt next, Action.SaveRecord save, Instant decidedAt, Instant storedAt) {
            if (!isSelected() && next.stage() == FailoverStage.PROMOTING) {
                endStage(Stage.FENCE, decidedAt);
                endStage(Stage.SELECT, storedAt);
                outcome = eventMessages(save);
                // Take the election's winner and voters from `next`, but keep the original start time. The one in
                // `next` may have been rounded when it was stored.
                attempt = attempt.promoting(
                        next.target().orElseThrow(), next.votersToBe().orElseThrow());
            }
        }

        /// Records the duration of a failover stage that ended at `at`. Each end is measured from the start of
        /// the failover, so that rounding errors do not add up.
        void endStage(Stage stage, Instant at) {
            long millis = Math.max(
                    passedMillis, Duration.between(attempt.startedAt(), at).toMillis());
            spans.add(new Span(stage, millis - passedMillis));
            passedMillis = millis;
        }

        boolean isRoutedBy(Action action) {
            return isSelected()
                    && (action instanceof Action.RouteClients(String node, long _)
                            ? target().equals(Optional.of(node))
                            : target().map(name -> new Action.Label(name, NodeRole.MASTER))
                                    .filter(action::equals)
                                    .isPresent());
        }

        private Optional<String> target() {
            return attempt.target().map(Voter::name);
        }

        FailoverTimeline timeline() {
            return new FailoverTimeline(
                    attempt.epoch(),
                    attempt.kind(),
                    attempt.from().map(Voter::name),
                    target().filter(_ -> isPromoted),
                    attempt.reason(),
                    outcome,
                    attempt.startedAt(),
                    spans,
                    totalMillis);
        }
    }
}
