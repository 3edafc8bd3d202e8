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

    private Optional<Reason> report(long seconds, SourceState state, String message) {
        var before = new SourceMemory(stored, Optional.empty(), Optional.empty(), Optional.empty());
        stored = Optional.of(state);
        return events.next(
                        before,
                        new DesiredSource(Optional.empty(), cutover, Optional.empty()),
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
    void a_cutover_that_came_with_the_volumes_is_not_announced() {
        report(0, SourceState.CONNECTING, "");
        assertThat(report(1, SourceState.CUT_OVER, "")).isEmpty();

        report(2, SourceState.CONNECTING, "");
        cutover = Optional.of(DesiredSource.SAFE);
        assertThat(report(3, SourceState.CUT_OVER, "")).contains(Reason.CUTOVER_COMPLETED);
    }
}
