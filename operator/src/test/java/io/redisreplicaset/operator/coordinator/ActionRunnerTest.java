package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.resource.ViewFixture;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class ActionRunnerTest {
    private static final Action LABEL_ONE = new Action.Label("cache-1", NodeRole.MASTER);
    private static final Action LABEL_TWO = new Action.Label("cache-2", NodeRole.REPLICA);

    private final ScriptedClock clock = ScriptedClock.at(ViewFixture.NOW);
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore mayEnd = new Semaphore(0);
    private final Semaphore ended = new Semaphore(0);
    private volatile boolean fails;

    private final FakeRuntime runtime = new FakeRuntime() {
        @Override
        public void label(String node, NodeRole role) {
            super.label(node, role);
            begun.release();
            mayEnd.acquireUninterruptibly();
            if (fails) {
                throw new IllegalArgumentException("no");
            }
        }
    };
    private final ActionRunner actions = new ActionRunner(
            "me",
            runtime,
            new NodeLinks(runtime, clock, () -> {}),
            clock,
            ended::release,
            _ -> {},
            ActionRunner.ofThreads(runtime));

    @Test
    void a_failure_is_reported_until_the_action_succeeds_or_is_no_longer_wanted() {
        fails = true;
        run(LABEL_ONE);
        run(LABEL_TWO);
        assertThat(actions.failuresOf(List.of(LABEL_ONE)))
                .containsExactly(Obstacle.other("labelling node cache-1 as master: no"));

        fails = false;
        clock.advance(Duration.ofSeconds(1));
        run(LABEL_ONE);

        assertThat(actions.failuresOf(List.of(LABEL_ONE, LABEL_TWO))).isEmpty();
    }

    @Test
    void a_hanging_api_call_is_reported_as_api_unavailable_and_does_not_block_the_runner() {
        actions.begin(LABEL_ONE);
        begun.acquireUninterruptibly();
        assertThat(actions.failuresOf(List.of(LABEL_ONE))).isEmpty();
        assertThat(actions.nextAwake()).contains(ViewFixture.NOW.plus(ActionRunner.SLOW));

        clock.advance(ActionRunner.SLOW);

        assertThat(actions.isIdle()).isTrue();
        assertThat(actions.failuresOf(List.of(LABEL_ONE)))
                .map(Obstacle::cause)
                .containsExactly(Obstacle.Cause.API_UNAVAILABLE);
        end(1);
    }

    @Test
    void a_hanging_data_node_command_is_reported_as_no_answer_from_the_data_node() {
        NodeLinks links = new NodeLinks(runtime, clock, () -> {});
        ActionRunner stuck = new ActionRunner("me", runtime, links, clock, () -> {}, _ -> {}, _ -> {});
        Action fence = new Action.Fence("cache-1", 2);
        stuck.begin(fence);
        clock.advance(ActionRunner.SLOW);

        assertThat(stuck.failuresOf(List.of(fence)))
                .containsExactly(Obstacle.other("fencing cache-1 for epoch 2: no answer from the data node"));
    }

    @Test
    void a_running_action_is_not_started_twice() {
        actions.begin(LABEL_ONE);
        begun.acquireUninterruptibly();

        actions.begin(LABEL_ONE);

        end(1);
        assertThat(runtime.done).containsExactly("label cache-1 master");
    }

    @Test
    void a_slow_action_does_not_block_other_actions() {
        actions.begin(LABEL_ONE);
        actions.begin(LABEL_TWO);

        begun.acquireUninterruptibly(2);

        assertThat(actions.isIdle()).isFalse();
        end(2);
        assertThat(actions.isIdle()).isTrue();
    }

    @Test
    void a_completed_action_is_not_repeated_until_its_effect_can_be_observed() {
        run(LABEL_ONE);

        actions.begin(LABEL_ONE);

        assertThat(actions.isIdle()).isTrue();
        assertThat(actions.nextAwake()).contains(ViewFixture.NOW.plusMillis(100));
        clock.advance(Duration.ofMillis(100));
        assertThat(actions.nextAwake()).isEmpty();
        run(LABEL_ONE);
        assertThat(runtime.done).hasSize(2);
    }

    @Test
    void a_failed_action_is_retried_only_after_a_backoff() {
        fails = true;
        run(LABEL_ONE);

        clock.advance(Duration.ofMillis(499));
        actions.begin(LABEL_ONE);
        assertThat(actions.isIdle()).isTrue();

        clock.advance(Duration.ofMillis(1));
        run(LABEL_ONE);
        assertThat(runtime.done).hasSize(2);
    }

    @Test
    void a_command_for_an_unreachable_node_does_nothing_and_does_not_back_off() {
        for (Action action : List.of(
                new Action.Fence("cache-1", 2),
                new Action.Promote("cache-1", 2, 1, List.of("disk-1"), false, false),
                new Action.Pause("cache-1", 5),
                new Action.PollStatus("cache-1"))) {
            actions.begin(action);
            ended.acquireUninterruptibly();
        }

        assertThat(actions.isIdle()).isTrue();
        assertThat(actions.nextAwake()).isEmpty();
    }

    @Test
    void the_completion_callback_runs_before_the_runner_reports_idle() {
        Thread asking = Thread.currentThread();
        AtomicBoolean foundIdle = new AtomicBoolean();
        AtomicBoolean notified = new AtomicBoolean();
        var runner = new ActionRunner(
                "me",
                runtime,
                new NodeLinks(runtime, clock, () -> {}),
                clock,
                () -> {
                    while (!foundIdle.get() && asking.getState() != Thread.State.BLOCKED) {
                        Thread.onSpinWait();
                    }
                    notified.set(true);
                },
                _ -> {},
                ActionRunner.ofThreads(runtime));
        mayEnd.release();

        runner.begin(LABEL_ONE);
        begun.acquireUninterruptibly();
        while (!runner.isIdle()) {
            Thread.onSpinWait();
        }
        boolean wasNotifiedBefore = notified.get();
        foundIdle.set(true);

        assertThat(wasNotifiedBefore).isTrue();
    }

    private void run(Action action) {
        actions.begin(action);
        begun.acquireUninterruptibly();
        end(1);
    }

    private void end(int count) {
        mayEnd.release(count);
        ended.acquireUninterruptibly(count);
    }
}
