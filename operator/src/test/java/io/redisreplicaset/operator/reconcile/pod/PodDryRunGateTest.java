package io.redisreplicaset.operator.reconcile.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.Obstacles;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import io.redisreplicaset.operator.topology.model.RolloutGates.Hold;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PodDryRunGateTest {
    private static final Optional<String> TAKEN = Optional.empty();
    private static final Optional<String> REFUSED = Optional.of("no");

    private final SetFixture set = SetFixture.running(3);
    private final Queue<Runnable> underWay = new ArrayDeque<>();
    private final List<String> notifications = new ArrayList<>();
    private final PodDryRunGate trial = new PodDryRunGate(
            () -> set.now,
            underWay::add,
            new Obstacles(() -> set.now, notifications::add, () -> {}).source("trial"),
            () -> notifications.add("wake"));

    private void run(Optional<String> answer, String... pods) {
        trial.run(
                new PodDryRunGate.Inputs(set.revision, Set.of(pods), "", true),
                () -> new PodDryRunGate.Result(answer.map(RolloutGates.Hold.Refused::new), Optional.empty()));
    }

    private static String reported(String refusal) {
        return Obstacle.of(refusal).message();
    }

    private void answer() {
        underWay.remove().run();
    }

    private Optional<Hold> hold() {
        return trial.applyTo(set.intent()).maintenance().rolloutGates().hold();
    }

    @Test
    void a_hanging_dry_run_delays_the_rolling_update_without_blocking_the_caller() {
        run(TAKEN);
        set.later(PodDryRunGate.RETRY.multipliedBy(9));
        run(TAKEN);
        assertThat(underWay).hasSize(1);
        assertThat(hold()).contains(new Hold.Undecided());

        answer();
        run(TAKEN);

        assertThat(hold()).isEmpty();
        assertThat(notifications).containsExactly("wake");
        assertThat(underWay).isEmpty();
    }

    @Test
    void a_rejected_dry_run_is_reported_and_retried_after_a_delay() {
        run(REFUSED);
        set.later(PodDryRunGate.RETRY.multipliedBy(2));
        answer();
        run(REFUSED);
        assertThat(underWay).isEmpty();
        assertThat(trial.nextReconcileAt(Instant.MAX)).isEqualTo(set.now.plus(PodDryRunGate.RETRY));

        set.later(PodDryRunGate.RETRY);
        run(REFUSED);
        assertThat(hold()).contains(new Hold.Refused("no"));
        assertThat(trial.nextReconcileAt(Instant.MAX)).isEqualTo(Instant.MAX);
        answer();

        assertThat(notifications).containsExactly(reported("no"), "wake", reported("no"), "wake");
    }

    @Test
    void a_dry_run_result_does_not_apply_to_the_next_revision() {
        run(TAKEN);
        set.revision = "r2";
        answer();

        assertThat(hold()).contains(new Hold.Undecided());
    }

    @Test
    void each_step_of_a_rolling_update_gets_its_own_dry_run() {
        run(TAKEN, "old-0", "old-1");
        answer();

        run(REFUSED, "old-0", "new-1");

        assertThat(hold()).contains(new Hold.Undecided());
        assertThat(underWay).hasSize(1);
    }

    @Test
    void a_successful_dry_run_is_repeated_while_the_update_waits() {
        run(TAKEN);
        answer();
        set.later(PodDryRunGate.RECHECK);

        run(REFUSED);
        answer();

        assertThat(hold()).contains(new Hold.Refused("no"));
    }

    @Test
    void a_dry_run_that_throws_is_reported_as_a_refusal() {
        trial.run(new PodDryRunGate.Inputs(set.revision, Set.of(), "", true), () -> {
            throw new IllegalStateException("broken");
        });
        answer();

        assertThat(notifications).containsExactly(reported("the pod dry run failed: broken"), "wake");
    }
}
