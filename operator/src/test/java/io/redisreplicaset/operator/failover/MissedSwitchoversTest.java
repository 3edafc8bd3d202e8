package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The master's Kubernetes node is cordoned, and the switchover targets do not catch up.
final class MissedSwitchoversTest {
    private final SetFixture set = SetFixture.running(3);
    private CoordinatorState memory = StepUnderTest.watching(set);

    private void cordon(String... nodes) {
        set.hosts = new KubernetesNodes(
                Map.of(), Stream.of(nodes).collect(Collectors.toMap(node -> node, _ -> "cordoned")), Map.of());
    }

    private StepUnderTest step() {
        StepUnderTest step = StepUnderTest.of(set, memory);
        memory = step.step().memory();
        step.saved().ifPresent(saved -> set.record = saved);
        return step;
    }

    private void pass(Duration time) {
        set.later(time);
        for (int i = 0; i < 3; i++) {
            set.node(i).askedAt = set.now;
        }
    }

    /// Advances time until the next switchover starts and times out, and returns its target.
    private String miss() {
        for (StepUnderTest step = step(); step.saved().isEmpty(); step = step()) {
            pass(Duration.between(set.now, step.wakesAt()));
        }
        String target =
                set.record.attempt().orElseThrow().target().orElseThrow().name();
        assertThat(step().saved()).isEmpty();
        pass(Deadlines.SWITCHOVER);
        assertThat(step().events()).containsExactly(Reason.SWITCHOVER_FAILED);
        return target;
    }

    @Test
    void failed_switchovers_alternate_between_the_eligible_targets() {
        cordon("cache-0");

        assertThat(List.of(miss(), miss(), miss(), miss())).containsExactly("cache-1", "cache-2", "cache-1", "cache-2");
    }

    @Test
    void the_only_target_is_retried_with_exponential_backoff() {
        cordon("cache-0", "cache-2");
        List<Long> waits = new ArrayList<>();

        miss();
        for (int i = 0; i < 7; i++) {
            var before = set.now;
            assertThat(miss()).isEqualTo("cache-1");
            waits.add(Duration.between(before, set.now)
                    .minus(Deadlines.SWITCHOVER)
                    .toSeconds());
        }

        assertThat(waits).containsExactly(10L, 20L, 40L, 80L, 160L, 300L, 300L);
        assertThat(step().step().phaseReason())
                .endsWith("the switchover waits: cache-1 did not catch up in the last switchover");
    }

    @Test
    void a_terminating_master_tries_another_target_after_the_minimum_backoff() {
        cordon("cache-0", "cache-2");
        miss();
        set.node(0).shuttingDown = true;

        pass(Deadlines.BACKOFF);

        assertThat(step().saved().flatMap(SetRecord::attempt).flatMap(Attempt::target))
                .contains(set.voter(2));
    }

    @Test
    void a_user_requested_target_is_retried_after_the_minimum_backoff() {
        set.switchoverTo = Optional.of("cache-2");
        miss();
        assertThat(step().saved()).isEmpty();

        pass(Deadlines.BACKOFF);

        assertThat(step().events()).containsExactly(Reason.SWITCHOVER_STARTED);
    }

    @Test
    void the_switchover_backoff_does_not_delay_a_failover() {
        cordon("cache-0");
        miss();
        miss();

        set.with(0, NodeFixture::silent);
        set.node(1).reportsPeer(0, false, 100);
        set.node(2).reportsPeer(0, false, 100);

        assertThat(step().saved().flatMap(SetRecord::attempt).map(Attempt::kind))
                .contains(FailoverKind.FAILOVER);
    }

    @Test
    void a_switchover_neither_pauses_writes_nor_reroutes_clients_while_its_target_lags_far_behind() {
        cordon("cache-0");
        set.node(0).offset = 50_000_000;
        step();

        assertThat(step().effects()).containsExactly(new Action.PollStatus("cache-1"));
        set.clientsRoutedTo("cache-0", Duration.ofHours(1));
        assertThat(step().effects()).containsExactly(new Action.PollStatus("cache-1"));

        set.node(1).offset = 49_900_000;
        assertThat(step().all(Action.RouteClients.class)).hasSize(1);
    }

    @Test
    void switchover_of_a_terminating_master_pauses_writes_even_if_the_target_lags_far_behind() {
        set.node(0).shuttingDown = true;
        set.node(0).offset = 50_000_000;
        step();

        assertThat(step().all(Action.Pause.class)).hasSize(1);
    }
}
