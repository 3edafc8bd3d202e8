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

/// Deduplicates Events. The failover state machine repeats an Event at every step while its cause lasts; this class
/// passes it on once, and again every 30 s.
///
/// Each step lists all current states, so a missing Event means that its state has ended, and the same Event in
/// consecutive steps is one lasting state, however far apart they are. One-time Events must bypass this class.
final class EventDeduplicator {
    private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(30);
    private static final Duration MIN_DURATION = Duration.ofSeconds(1);

    /// A problem that recurs within this time after it ended is flapping, and causes no new Event.
    private static final Duration OVER_AFTER = Duration.ofSeconds(2);

    private static final int MAX_REMEMBERED = 256;

    /// Reasons for ongoing states. They are deduplicated by reason and node, because counts in the message may change.
    private static final Set<Reason> STATES = Set.of(
            Reason.MASTER_SUSPECTED,
            Reason.FAILOVER_BLOCKED,
            Reason.NODE_RESYNCING,
            Reason.NODE_BUSY,
            Reason.REPLICA_STALLED,
            Reason.DATA_LOSS_RISK,
            Reason.ROLLING_UPDATE_HALTED,
            Reason.MASTER_UPDATE_WAITING,
            Reason.RECONCILE_FAILED);

    /// Reasons that are reported only if they persist, because they are often transient while nodes start. A real
    /// master failure is reported as a failover anyway, and most PSYNC requests need no full sync.
    private static final Set<Reason> TRANSIENT =
            Set.of(Reason.MASTER_SUSPECTED, Reason.FAILOVER_BLOCKED, Reason.NODE_RESYNCING);

    private record State(Reason reason, Optional<String> node) {}

    /// @param since when the state first appeared
    /// @param missingSince when the state disappeared; empty while it lasts
    private record StateHistory(Instant since, Optional<Instant> missingSince, Optional<Instant> emittedAt) {}

    /// @param at when the Event was emitted
    private record EmittedAction(Reason reason, String message, Instant at) {}

    private final InstantSource clock;
    private final Map<State, StateHistory> states = new HashMap<>();

    /// Per data node, the last Event that reported an action rather than an ongoing state. Used to drop repeats.
    private final Map<Optional<String>, EmittedAction> lastActions = new LinkedHashMap<>();

    EventDeduplicator(InstantSource clock) {
        this.clock = clock;
    }

    /// Filters the Events of one step down to those that should be emitted now.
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

    /// Returns when the next suppressed state will have lasted long enough to be reported; empty if there is none.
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
