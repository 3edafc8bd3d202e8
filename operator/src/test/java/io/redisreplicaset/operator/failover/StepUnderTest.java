package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs one step of the failover state machine on a `SetFixture` and exposes the result to assertions.
record StepUnderTest(FailoverStep step) {
    /// Runs the step as a coordinator that has been observing the set for an hour.
    static StepUnderTest of(SetFixture set) {
        return of(set, watching(set));
    }

    static StepUnderTest of(SetFixture set, CoordinatorState memory) {
        return new StepUnderTest(FailoverMachine.step(set.view(), memory));
    }

    /// The state of a coordinator that first observed the set's current record an hour ago.
    static CoordinatorState watching(SetFixture set) {
        Instant before = SetFixture.NOW.minusSeconds(3_600);
        return CoordinatorState.fresh(SetFixture.COORDINATOR, before).observing(set.record, before);
    }

    <A extends Action> List<A> all(Class<A> kind) {
        return step.actions().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /// All actions of the step except events and waits.
    List<Action> effects() {
        return step.actions().stream()
                .filter(action -> !(action instanceof Action.Emit) && !(action instanceof Action.WaitUntil))
                .toList();
    }

    Optional<SetRecord> saved() {
        return all(Action.SaveRecord.class).stream().findFirst().map(Action.SaveRecord::record);
    }

    SetRecord requireSaved() {
        assertThat(saved()).as("a record that is saved by %s", step).isPresent();
        return saved().orElseThrow();
    }

    List<Reason> events() {
        return step.actions().stream()
                .flatMap(action -> switch (action) {
                    case Action.SaveRecord save -> save.events().stream();
                    case Action.Emit emit -> Stream.of(emit);
                    case Action.Fence _,
                            Action.Promote _,
                            Action.Follow _,
                            Action.Pause _,
                            Action.Expect _,
                            Action.Peers _,
                            Action.Permit _,
                            Action.SuspendPermit _,
                            Action.PollStatus _,
                            Action.TrySave _,
                            Action.DeferStop _,
                            Action.Label _,
                            Action.RouteClients _,
                            Action.CreateNode _,
                            Action.DeleteNode _,
                            Action.WaitUntil _ -> Stream.<Action.Emit>empty();
                })
                .map(Action.Emit::reason)
                .toList();
    }

    /// The earliest time at which the state machine asks to run again.
    Instant wakesAt() {
        return all(Action.WaitUntil.class).stream()
                .map(Action.WaitUntil::at)
                .min(Instant::compareTo)
                .orElseThrow();
    }
}
