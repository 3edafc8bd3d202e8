package io.redisreplicaset.operator.sharding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Decides the next step of the round in the status.
final class OpenRound {
    /// Terms to skip if the status was lost, because commands of terms that no shard reports may be in flight.
    private static final long LOST_TERMS = 1_000;

    private static final String REASON = "confirming the owners of all slots";

    private final ShardingView view;
    private final ShardingState state;
    private final ShardingState.Round round;

    OpenRound(ShardingView view, ShardingState.Round round) {
        this.view = view;
        this.state = view.state();
        this.round = round;
    }

    /// Reserves a term for all possible owners and `joining`, which must all have reported. The latter become
    /// members at once, so that even an outdated status lists every shard that may own slots in its term.
    static ShardingStep begin(ShardingView view, Collection<Integer> joining) {
        ShardingState state = view.state();
        Set<Integer> members = new TreeSet<>(view.possibleOwners());
        members.addAll(joining);
        LossCheck check = new LossCheck(view, members);
        Optional<String> refusal = check.refusal();
        if (refusal.isPresent()) {
            return ShardingStep.idle(ShardingStep.Activity.BLOCKED, refusal.get());
        }
        List<ShardingState.Participant> participants = view.mastersOf(members);
        long reported = view.highestReportedTerm();
        long term = reported > state.term() ? reported + LOST_TERMS : state.term() + 1;
        Optional<ShardingState.Round> round = Optional.of(new ShardingState.Round(participants, false, Set.of()));
        List<ShardingAction.Emit> events = joining.stream()
                .map(shard -> new ShardingAction.Emit(ShardingAction.Event.SHARD_ADDED, view.name(shard) + " joins"))
                .toList();
        ShardingState next = new ShardingState(term, members, view.layout(), state.retired(), round, participants);
        return new ShardingStep(
                List.of(new ShardingAction.Save(next, events, check.losses())),
                ShardingStep.Activity.ASSIGNING,
                REASON);
    }

    ShardingStep step() {
        List<ShardingState.Participant> awaited = round.participants().stream()
                .filter(participant -> !hasAnswered(participant))
                .toList();
        if (view.isStateBehind() || awaited.stream().anyMatch(this::hasDroppedOut)) {
            return ShardingStep.saving(state.withoutRound(), List.of(), REASON);
        }
        if (awaited.isEmpty()) {
            return round.isDecided() ? finish() : decide();
        }
        List<Integer> shards =
                awaited.stream().map(ShardingState.Participant::shard).toList();
        return new ShardingStep(
                awaited.stream()
                        .flatMap(participant -> command(participant).stream())
                        .toList(),
                ShardingStep.Activity.ASSIGNING,
                REASON + ": waiting for " + view.namesOf(shards) + view.pendingSaves());
    }

    /// A report counts only once its slots are saved: the result makes other shards delete their copies, and the end
    /// of the round deletes whole shards.
    private boolean hasAnswered(ShardingState.Participant participant) {
        Optional<ShardReport> report = reportOf(participant).filter(ShardReport::isSaved);
        if (round.isDecided()) {
            return round.leaving().contains(participant.shard())
                    || report.filter(this::hasAdoptedResult).isPresent();
        }
        return report.filter(known -> known.epoch() == participant.epoch() && known.isSoleMaster() && isFrozen(known))
                .isPresent();
    }

    private boolean hasAdoptedResult(ShardReport report) {
        return round.isDecided() && report.record().isActiveIn(state.term());
    }

    private boolean isFrozen(ShardReport report) {
        return report.record().isFrozen() && report.record().term() == state.term();
    }

    private Optional<ShardReport> reportOf(ShardingState.Participant participant) {
        return view.shard(participant.shard())
                .filter(shard -> shard.uid().equals(participant.uid()))
                .flatMap(_ -> view.report(participant.shard()));
    }

    /// Whether a new round is needed. A silent member is awaited, because the next round would need it too.
    private boolean hasDroppedOut(ShardingState.Participant participant) {
        if (view.report(participant.shard()).isEmpty()) {
            return false;
        }
        // A master is past an undecided round if the status was restored from a backup.
        return reportOf(participant)
                .filter(report -> report.epoch() == participant.epoch())
                .filter(report -> report.record().term() < state.term() || isFrozen(report) || hasAdoptedResult(report))
                .isEmpty();
    }

    private Optional<ShardingAction> command(ShardingState.Participant participant) {
        int shard = participant.shard();
        return reportOf(participant)
                .filter(report ->
                        report.isSettled() && !(round.isDecided() ? hasAdoptedResult(report) : isFrozen(report)))
                .map(_ -> round.isDecided()
                        ? ShardingAction.Send.of(shard, "ASSIGN", participant.epoch(), state.term(), state.layout())
                        : ShardingAction.Send.of(shard, "FREEZE", participant.epoch(), state.term()));
    }

    private ShardingStep decide() {
        List<ShardReport> reports = round.participants().stream()
                .map(participant -> reportOf(participant).orElseThrow())
                .toList();
        SlotLayout fallback =
                state.layout().isAssigned() ? state.layout() : view.intent().initialLayout();
        List<ShardRecord> records = reports.stream().map(ShardReport::record).toList();
        SlotLayout result = new RoundResult(state.term(), records, fallback).layout();
        Set<Integer> leaving = new TreeSet<>();
        for (ShardReport report : reports) {
            int shard = report.record().shard();
            SlotRanges slots = result.slotsOf(shard);
            if (!state.layout().isAssigned() && !slots.containsAll(report.populated())) {
                return ShardingStep.idle(
                        ShardingStep.Activity.BLOCKED,
                        view.name(shard) + " has keys outside its initial slots (" + slots + "), which would be"
                                + " deleted; create the sharded set with the layout that the data came from");
            }
            if (slots.isEmpty() && !view.intent().wants(shard)) {
                leaving.add(shard);
            }
        }
        Optional<ShardingState.Round> decided =
                Optional.of(new ShardingState.Round(round.participants(), true, leaving));
        return ShardingStep.saving(
                new ShardingState(state.term(), state.members(), result, state.retired(), decided, state.admitted()),
                List.of(),
                REASON);
    }

    private ShardingStep finish() {
        ShardingState next = state.withoutRound();
        List<ShardingAction.Emit> events = new ArrayList<>();
        events.add(new ShardingAction.Emit(
                ShardingAction.Event.SLOTS_ASSIGNED, "The owners of all slots are confirmed in term " + state.term()));
        for (ShardingState.Participant participant : round.participants()) {
            if (round.leaving().contains(participant.shard())) {
                next = next.retiring(participant.shard(), participant.uid());
                events.add(removal(view.name(participant.shard())));
            }
        }
        return ShardingStep.saving(next, events, REASON);
    }

    static ShardingAction.Emit removal(String shard) {
        return new ShardingAction.Emit(
                ShardingAction.Event.SHARD_REMOVED, shard + " owns no slot and is being deleted");
    }
}
