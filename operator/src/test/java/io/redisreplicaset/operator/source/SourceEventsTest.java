package io.redisreplicaset.operator.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class SourceEventsTest {
    private final SourceEvents events = new SourceEvents();
    private Optional<SourceState> stored = Optional.empty();
    private Optional<String> cutover = Optional.empty();
    private boolean isRestoringInPlace;

    private Optional<Reason> report(long seconds, SourceState state, String message) {
        var before = new SourceMemory(stored, Optional.empty(), Optional.empty(), Optional.empty());
        stored = Optional.of(state);
        return events.next(
                        before,
                        new DesiredSource(Optional.empty(), cutover, Optional.empty(), isRestoringInPlace),
                        new SourceStatusReport(state, message, OptionalLong.empty(), ""),
                        Instant.ofEpochSecond(seconds))
                .map(Action.Emit::reason);
    }

    @Test
    void a_link_that_has_never_worked_warns_at_once_and_once_for_each_error() {
        assertThat(report(0, SourceState.FAILING, "refused")).contains(Reason.SOURCE_FAILING);
        assertThat(report(1, SourceState.FAILING, "refused")).isEmpty();
        assertThat(report(2, SourceState.FAILING, "WRONGPASS")).contains(Reason.SOURCE_FAILING);
    }

    @Test
    void a_link_that_has_worked_warns_only_if_its_failure_lasts() {
        assertThat(report(0, SourceState.FOLLOWING, "")).contains(Reason.SOURCE_LINKED);
        assertThat(report(100, SourceState.FAILING, "closed")).isEmpty();
        assertThat(report(101, SourceState.FOLLOWING, "")).contains(Reason.SOURCE_LINKED);

        assertThat(report(200, SourceState.FAILING, "closed")).isEmpty();
        assertThat(report(200 + SourceEvents.RECONNECT_GRACE.toSeconds(), SourceState.FAILING, "closed"))
                .contains(Reason.SOURCE_FAILING);
    }

    @Test
    void a_set_with_data_warns_at_once_unless_a_restore_in_place_is_about_to_approve() {
        assertThat(report(0, SourceState.HOLDS_DATA, "")).contains(Reason.SOURCE_REFUSED);
        report(1, SourceState.CONNECTING, "");

        isRestoringInPlace = true;
        assertThat(report(2, SourceState.HOLDS_DATA, "")).isEmpty();
        assertThat(report(3, SourceState.HOLDS_DATA, "")).isEmpty();
        assertThat(report(4, SourceState.COPYING, "")).contains(Reason.SOURCE_LINKED);
        assertThat(report(100, SourceState.COPYING, "")).isEmpty();
    }

    @Test
    void a_restore_in_place_that_never_approves_warns_once() {
        long due = SourceEvents.APPROVAL_GRACE.toSeconds();
        isRestoringInPlace = true;

        assertThat(report(0, SourceState.DIVERGED, "")).isEmpty();
        assertThat(report(due, SourceState.DIVERGED, "")).contains(Reason.SOURCE_REFUSED);
        assertThat(report(due + 1, SourceState.DIVERGED, "")).isEmpty();
    }

    @Test
    void a_restarted_operator_warns_of_an_approval_that_stays_missing() {
        long due = SourceEvents.APPROVAL_GRACE.toSeconds();
        isRestoringInPlace = true;
        stored = Optional.of(SourceState.HOLDS_DATA);

        assertThat(report(0, SourceState.HOLDS_DATA, "")).isEmpty();
        assertThat(report(due, SourceState.HOLDS_DATA, "")).contains(Reason.SOURCE_REFUSED);
        assertThat(report(3 * due, SourceState.HOLDS_DATA, "")).isEmpty();
    }

    @Test
    void a_cutover_that_came_with_the_volumes_is_not_announced() {
        report(0, SourceState.CONNECTING, "");
        assertThat(report(1, SourceState.CUT_OVER, "")).isEmpty();

        report(2, SourceState.CONNECTING, "");
        cutover = Optional.of(DesiredSource.SAFE);
        assertThat(report(3, SourceState.CUT_OVER, "")).contains(Reason.CUTOVER_COMPLETED);
    }
}
