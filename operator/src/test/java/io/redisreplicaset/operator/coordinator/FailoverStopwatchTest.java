package io.redisreplicaset.operator.coordinator;

import static io.redisreplicaset.operator.topology.SetFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.FailoverTimeline.Span;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FailoverStopwatchTest {
    private static final long EPOCH = 9;
    private static final Action ROUTE = new Action.RouteClients(SetFixture.name(1), EPOCH);

    private final SetFixture set = SetFixture.running(3);
    private final List<FailoverTimeline> timelines = new ArrayList<>();
    private final FailoverStopwatch stopwatch = new FailoverStopwatch(timelines::add);
    private SetRecord record = set.record;

    @Test
    void a_completed_failover_reports_its_total_time_and_the_duration_of_each_stage() {
        begin(FailoverKind.FAILOVER, EPOCH);
        select();
        complete(ROUTE);
        assertThat(timelines).isEmpty();

        stopwatch.actionSucceeded(ROUTE, NOW.plusMillis(100));

        assertThat(timelines.getFirst().sentence())
                .isEqualTo(
                        "The failover of epoch 9 from " + SetFixture.name(0) + " to " + SetFixture.name(1)
                                + " took 260 ms (detect 200 ms, fence 20 ms, select 10 ms, promote 30 ms; then route 40 ms): silent");
        assertThat(timelines.getFirst().outcome()).isEqualTo("holds the most");
    }

    @Test
    void the_routing_stage_ends_when_the_master_pod_is_labelled_even_before_the_status_write() {
        Action label = new Action.Label(SetFixture.name(1), NodeRole.MASTER);
        begin(FailoverKind.FAILOVER, EPOCH);
        select();
        stopwatch.actionSucceeded(label, NOW.plusMillis(62));
        stopwatch.actionSucceeded(new Action.Label(SetFixture.name(0), NodeRole.FENCED), NOW.plusMillis(65));

        complete(label);
        stopwatch.actionSucceeded(label, NOW.plusMillis(500));

        assertThat(millis()).containsExactly(200L, 20L, 10L, 30L, 2L);
    }

    @Test
    void the_routing_stage_takes_no_time_if_clients_need_no_rerouting() {
        begin(FailoverKind.FAILOVER, EPOCH);
        select();

        complete();

        assertThat(millis()).containsExactly(200L, 20L, 10L, 30L, 0L);
    }

    @Test
    void a_failover_without_a_routing_stage_is_reported_when_the_next_failover_begins() {
        begin(FailoverKind.FAILOVER, EPOCH);
        select();
        complete(ROUTE);

        begin(FailoverKind.FAILOVER, EPOCH + 1);

        assertThat(millis()).containsExactly(200L, 20L, 10L, 30L);
    }

    @Test
    void an_aborted_failover_is_reported_with_the_stages_it_reached() {
        begin(FailoverKind.FAILOVER, EPOCH);

        store(record.withAttempt(Optional.empty()), "no answer", 10_000, 10_005);

        assertThat(millis()).containsExactly(200L, 10_000L);
        assertThat(timelines.getFirst().isCompleted()).isFalse();
        assertThat(timelines.getFirst().outcome()).isEqualTo("no answer");
    }

    @Test
    void a_bootstrap_is_not_timed() {
        begin(FailoverKind.BOOTSTRAP, EPOCH);
        select();
        store(record.withMaster(new MasterRecord(set.voter(1), EPOCH), 1), "done", 60, 70);

        assertThat(timelines).isEmpty();
    }

    @Test
    void a_slow_status_write_does_not_count_towards_the_promotion_time() {
        begin(FailoverKind.FAILOVER, EPOCH);
        select();

        store(completed(), "done", 30_000, 30_010);

        assertThat(millis()).startsWith(200L, 20L, 10L, 30L);
        assertThat(timelines.getFirst().totalMillis()).isEqualTo(260);
    }

    @Test
    void a_failover_started_by_another_operator_reports_its_total_time_without_stages() {
        record = record.withAttempt(Optional.of(attempt(FailoverKind.FAILOVER, EPOCH + 1)));
        select();
        complete();

        assertThat(millis()).isEmpty();
        assertThat(timelines.getFirst().sentence()).endsWith("took 260 ms (stages not measured): silent");
    }

    private SetRecord completed() {
        return record.withMaster(new MasterRecord(set.voter(1), record.epoch()), 1)
                .withLastFailover(
                        new LastFailover(Optional.of(SetFixture.name(0)), SetFixture.name(1), "silent", 200, 260, NOW));
    }

    private List<Long> millis() {
        assertThat(timelines).hasSize(1);
        return timelines.getFirst().spans().stream().map(Span::millis).toList();
    }

    private Attempt attempt(FailoverKind kind, long epoch) {
        return new Attempt(
                epoch,
                SetFixture.COORDINATOR,
                kind,
                FailoverStage.FENCING,
                Optional.of(set.voter(0)),
                Optional.empty(),
                Optional.empty(),
                "silent",
                200,
                NOW);
    }

    private void begin(FailoverKind kind, long epoch) {
        store(record.withAttempt(Optional.of(attempt(kind, epoch))), "begun", 0, 5);
    }

    private void select() {
        Attempt promoting = record.attempt().orElseThrow().promoting(set.voter(1), set.groupOf(0, 1, 2));
        store(record.withTarget(promoting, 1), "holds the most", 20, 30);
    }

    private void complete(Action... alongside) {
        store(completed(), "done", 60, 70, alongside);
    }

    private void store(SetRecord next, String words, long decidedMillis, long storedMillis, Action... alongside) {
        var save = new Action.SaveRecord("", next, List.of(Action.emit(Reason.FAILOVER_STARTED, words)));
        stopwatch.stored(record, save, List.of(alongside), NOW.plusMillis(decidedMillis), NOW.plusMillis(storedMillis));
        record = next;
    }
}
