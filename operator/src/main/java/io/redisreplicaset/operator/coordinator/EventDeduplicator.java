package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Suppresses repeated Kubernetes Events. The failover state machine reports a problem at every step for as long as it
/// lasts. This class emits the Event once, and then every 30 s.
///
/// A problem counts as ongoing until a step no longer reports it, however much time passes between steps. One-time
/// Events must bypass this class.
final class EventDeduplicator {
    private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(30);
    private static final Duration MIN_DURATION = Duration.ofSeconds(1);

    /// A problem must be gone for this long to count as over. If it returns sooner, no new Event is emitted.
    private static final Duration OVER_AFTER = Duration.ofSeconds(2);

    private static final int MAX_REMEMBERED = 256;

    /// The Event reasons that describe an ongoing condition. Two such Events are duplicates if reason and node
    /// match. The message is ignored, because numbers in it may change.
    private static final Set<Reason> STATES = Set.of(
            Reason.MASTER_SUSPECTED,
            Reason.FAILOVER_BLOCKED,
            Reason.NODE_RESYNCING,
            Reason.NODE_BUSY,
            Reason.NODE_TOO_OLD,
            Reason.REPLICA_STALLED,
            Reason.DATA_LOSS_RISK,
            Reason.ROLLING_UPDATE_HALTED,
            Reason.MASTER_UPDATE_WAITING,
            Reason.RECONCILE_FAILED);

    /// The Event reasons that are emitted only after lasting `MIN_DURATION`, because they often appear briefly
    /// while nodes start. Little is lost: a real master failure gets a failover Event, and most resyncs are only
    /// partial.
    private static final Set<Reason> TRANSIENT =
            Set.of(Reason.MASTER_SUSPECTED, Reason.FAILOVER_BLOCKED, Reason.NODE_RESYNCING);

    private record State(Reason reason, Optional<String> node) {}

    /// Tracks an ongoing problem that is reported by an Event.
    ///
    /// @param since when the problem first appeared
    /// @param missingSince when it disappeared; empty while it lasts
    private record StateHistory(Instant since, Optional<Instant> missingSince, Optional<Instant> emittedAt) {}

    /// An Event about something that the operator did, remembered to suppress repeats.
    ///
    /// @param at when the Event was emitted
    private record EmittedAction(Reason reason, String message, Instant at) {}

    private final InstantSource clock;
    private final Map<State, StateHistory> states = new HashMap<>();

    /// For each data node, the last Event about something that the operator did to it. Used to suppress repeats of
    /// that Event.
    private final Map<Optional<String>, EmittedAction> lastActions = new LinkedHashMap<>();

    EventDeduplicator(InstantSource clock) {
        this.clock = clock;
    }

    /// Returns the Events to emit now, leaving out recent repeats. `candidates` must hold all Events from one step
    /// of the failover state machine.
    List<Action.Emit> fresh(List<Action.Emit> candidates) {
        Instant now = clock.instant();
        List<Action.Emit> fresh = new ArrayList<>();
        Set<State> present = new HashSet<>();
        for (Action.Emit event : candidates) {
            boolean isNew;
            if (STATES.contains(event.reason())) {
                State state = new State(event.reason(), event.node());
                present.add(state);
                isNew = isNewState(state, now);
            } else {
                isNew = isNewAction(event, now);
            }
            if (isNew) {
                fresh.add(event);
            }
        }
        forgetOthers(present, now);
        return fresh;
    }

    /// Some problems get an Event only after lasting `MIN_DURATION`. Returns when the next such Event is due, or
    /// empty if none is waiting.
    Optional<Instant> nextEmission() {
        return states.entrySet().stream()
                .filter(entry -> entry.getValue().emittedAt().isEmpty()
                        && entry.getValue().missingSince().isEmpty())
                .map(entry -> entry.getValue().since().plus(MIN_DURATION))
                .min(Instant::compareTo);
    }

    private boolean isNewState(State state, Instant now) {
        StateHistory before = states.getOrDefault(state, new StateHistory(now, Optional.empty(), Optional.empty()));
        boolean lasts = !TRANSIENT.contains(state.reason())
                || !before.since().plus(MIN_DURATION).isAfter(now);
        boolean wasEmitted = before.emittedAt()
                .filter(emittedAt -> emittedAt.plus(REPEAT_INTERVAL).isAfter(now))
                .isPresent();
        boolean isNew = lasts && !wasEmitted;
        states.put(
                state,
                new StateHistory(before.since(), Optional.empty(), isNew ? Optional.of(now) : before.emittedAt()));
        return isNew;
    }

    private void forgetOthers(Set<State> present, Instant now) {
        states.replaceAll((state, history) -> present.contains(state)
                ? history
                : new StateHistory(
                        history.since(), Optional.of(history.missingSince().orElse(now)), history.emittedAt()));
        states.values()
                .removeIf(history -> history.missingSince()
                        .filter(since -> history.emittedAt().isEmpty()
                                || !since.plus(OVER_AFTER).isAfter(now))
                        .isPresent());
    }

    private boolean isNewAction(Action.Emit event, Instant now) {
        EmittedAction last = lastActions.get(event.node());
        boolean isRepeated = last != null
                && last.reason() == event.reason()
                && last.message().equals(event.message())
                && last.at().plus(REPEAT_INTERVAL).isAfter(now);
        if (isRepeated) {
            return false;
        }
        lastActions.remove(event.node());
        lastActions.put(event.node(), new EmittedAction(event.reason(), event.message(), now));
        if (lastActions.size() > MAX_REMEMBERED) {
            lastActions.remove(lastActions.keySet().iterator().next());
        }
        return true;
    }
}
