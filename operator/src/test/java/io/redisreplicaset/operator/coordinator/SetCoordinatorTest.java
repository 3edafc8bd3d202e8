package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.resource.ViewFixture;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.WriteFence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class SetCoordinatorTest {
    private final ScriptedClock clock = ScriptedClock.ticking(ViewFixture.NOW, Duration.ofMillis(100));
    private final AtomicInteger wakes = new AtomicInteger();

    @Test
    void the_nodes_of_a_new_set_are_created() throws InterruptedException {
        FakeRuntime runtime = new FakeRuntime();

        Instant next = coordinator(runtime).reconcile();

        assertThat(Set.copyOf(runtime.done))
                .containsExactlyInAnyOrder(
                        "create cache-0 0123456789", "create cache-1 0123456789", "create cache-2 0123456789");
        assertThat(runtime.emittedEvents)
                .containsExactly(
                        "NodeCreated: Creating node cache-0",
                        "NodeCreated: Creating node cache-1",
                        "NodeCreated: Creating node cache-2");
        assertThat(next)
                .as("to look again whether they answer")
                .isBefore(clock.instant().plusSeconds(1));
    }

    @Test
    void the_observed_state_is_reported_at_the_end_of_a_reconcile() throws InterruptedException {
        FakeRuntime runtime = new FakeRuntime();

        coordinator(runtime).reconcile();

        assertThat(runtime.reports)
                .singleElement()
                .satisfies(view -> assertThat(view.observed().nodes()).hasSize(3));
    }

    @Test
    void the_latest_view_keeps_the_kubernetes_nodes() throws InterruptedException {
        KubernetesNodes hosts = new KubernetesNodes(Map.of(), Map.of(), Map.of("cache-0", "host-0"));
        SetCoordinator coordinator = coordinator(new FakeRuntime() {
            @Override
            public KubernetesNodes hosts() {
                return hosts;
            }
        });

        coordinator.reconcile();

        assertThat(coordinator.latestView().map(view -> view.observed().hosts()))
                .contains(hosts);
    }

    @Test
    void a_failed_node_creation_is_retried_and_does_not_block_the_others() throws InterruptedException {
        AtomicInteger tries = new AtomicInteger();
        FakeRuntime runtime = new FakeRuntime() {
            @Override
            public void create(String node, String revision) {
                if (node.equals("cache-1") && tries.incrementAndGet() == 1) {
                    throw new IllegalArgumentException("no room for " + node);
                }
                super.create(node, revision);
            }
        };
        SetCoordinator coordinator = coordinator(runtime);

        coordinator.reconcile();
        assertThat(runtime.nodes()).extracting(RuntimeNode::name).contains("cache-0", "cache-2");
        while (runtime.nodes().size() < 3) {
            clock.advance(Duration.ofSeconds(1));
            coordinator.reconcile();
        }

        assertThat(tries).hasValueGreaterThan(1);
    }

    @Test
    void scaling_is_reported_once() throws InterruptedException {
        FakeRuntime runtime = new FakeRuntime();
        SetCoordinator coordinator = coordinator(runtime);
        coordinator.reconcile();
        runtime.emittedEvents.clear();

        runtime.intent = ViewFixture.intent(4);
        coordinator.reconcile();
        clock.advance(Duration.ofSeconds(1));
        coordinator.reconcile();

        assertThat(runtime.emittedEvents)
                .containsExactly("ScaledUp: Scaling from 3 to 4 nodes", "NodeCreated: Creating node cache-3");
    }

    @Test
    void an_abandoned_election_is_aborted_after_the_detection_timeout() throws InterruptedException {
        FakeRuntime runtime = new FakeRuntime();
        runtime.store.put(openAttempt());
        SetCoordinator coordinator = coordinator(runtime);
        runtime.intent = shortDetection();

        coordinator.reconcile();

        assertThat(runtime.record().attempt()).isEmpty();
        assertThat(runtime.emittedEvents)
                .contains("FailoverAborted: The failover of epoch 2 was aborted: operator-1 did not finish it");
    }

    @Test
    void a_status_write_conflict_causes_a_reread_and_emits_no_event() throws InterruptedException {
        FakeRuntime runtime = new FakeRuntime() {
            private boolean isFirst = true;

            @Override
            public Optional<SetRecord> save(String expectedVersion, SetRecord record, FailoverStep step) {
                if (isFirst) {
                    isFirst = false;
                    store.put(store.record().withAttempt(Optional.empty()));
                }
                return super.save(expectedVersion, record, step);
            }
        };
        runtime.store.put(openAttempt());
        runtime.intent = shortDetection();

        coordinator(runtime).reconcile();

        assertThat(runtime.emittedEvents).noneMatch(event -> event.startsWith("FailoverAborted"));
        assertThat(runtime.record().version()).as("of whoever was faster").isEqualTo("3");
        assertThat(runtime.reports.getLast().record()).isEqualTo(runtime.record());
    }

    @Test
    void a_reconcile_calls_advance_changes_once_before_it_reports_the_status() throws InterruptedException {
        List<Integer> reportsBefore = new ArrayList<>();
        FakeRuntime runtime = new FakeRuntime() {
            @Override
            public void advanceChanges(ClusterView view) {
                reportsBefore.add(reports.size());
            }
        };

        coordinator(runtime).reconcile();

        assertThat(reportsBefore).containsExactly(0);
        assertThat(runtime.reports).hasSize(1);
    }

    @Test
    void a_change_signal_triggers_a_reconcile() {
        SetCoordinator coordinator = coordinator(new FakeRuntime());

        coordinator.signalChange();

        assertThat(wakes).hasValue(1);
    }

    @Test
    void a_change_signal_during_a_reconcile_is_not_lost() throws InterruptedException {
        SetCoordinator[] coordinator = new SetCoordinator[1];
        coordinator[0] = coordinator(new FakeRuntime() {
            @Override
            public void report(ClusterView view, FailoverStep step) {
                coordinator[0].signalChange();
            }
        });

        coordinator[0].reconcile();

        assertThat(wakes).hasValue(1);
    }

    @Test
    void a_store_read_error_reaches_the_caller_and_the_next_reconcile_retries() throws InterruptedException {
        AtomicInteger reads = new AtomicInteger();
        FakeRuntime runtime = new FakeRuntime() {
            @Override
            public SetRecord record() {
                if (reads.incrementAndGet() == 1) {
                    throw new IllegalArgumentException("no answer");
                }
                return super.record();
            }
        };
        SetCoordinator coordinator = coordinator(runtime);

        coordinator.signalChange();
        assertThatThrownBy(coordinator::reconcile).hasMessage("no answer");
        assertThat(wakes).as("the caller makes a pause").hasValue(1);
        coordinator.reconcile();

        assertThat(runtime.nodes()).hasSize(3);
    }

    @Test
    void closing_ends_a_running_reconcile() throws InterruptedException {
        CountDownLatch isReconciling = new CountDownLatch(1);
        FakeRuntime runtime = new FakeRuntime() {
            @Override
            public void create(String node, String revision) {
                super.create(node, revision);
                isReconciling.countDown();
            }
        };
        // With a stopped clock, the reconcile waits indefinitely for the other coordinator's attempt.
        runtime.store.put(openAttempt());
        SetCoordinator coordinator = new SetCoordinator("me", runtime, ScriptedClock.at(ViewFixture.NOW), () -> {});
        Thread reconciling = Thread.ofVirtual().start(() -> {
            try {
                coordinator.reconcile();
            } catch (InterruptedException unwanted) {
                throw new IllegalStateException(unwanted);
            }
        });
        isReconciling.await();

        coordinator.close();

        assertThat(reconciling.join(Duration.ofSeconds(20))).isTrue();
    }

    @Test
    void a_reconcile_can_be_interrupted_and_run_again() throws InterruptedException {
        FakeRuntime runtime = new FakeRuntime();
        runtime.store.put(openAttempt());
        SetCoordinator coordinator = coordinator(runtime);

        Thread.currentThread().interrupt();
        assertThatThrownBy(coordinator::reconcile).isInstanceOf(InterruptedException.class);

        runtime.store.put(runtime.record().withAttempt(Optional.empty()));
        assertThat(coordinator.reconcile()).isAfter(ViewFixture.NOW);
    }

    private SetCoordinator coordinator(FakeRuntime runtime) {
        // Run actions on this thread: the clock advances on every read and would outrun slow threads.
        return new SetCoordinator("me", runtime, clock, wakes::incrementAndGet, Runnable::run);
    }

    private static SetIntent shortDetection() {
        SetIntent intent = ViewFixture.intent(3);
        return new SetIntent(
                intent.setName(),
                intent.replicas(),
                intent.durability(),
                intent.writeQuorum(),
                intent.topology(),
                Duration.ofMillis(20),
                intent.busyTimeout(),
                intent.disks(),
                intent.failoverEnabled(),
                false,
                intent.revision(),
                intent.switchoverTo(),
                intent.allowDataLoss(),
                intent.acceptDataLossAfter(),
                false,
                MaintenanceIntent.DEFAULT,
                false,
                false,
                false,
                WriteFence.NONE,
                Optional.empty());
    }

    private static SetRecord openAttempt() {
        return ViewFixture.atRest()
                .view()
                .record()
                .withAttempt(Optional.of(new Attempt(
                        2,
                        "operator-1",
                        FailoverKind.FAILOVER,
                        FailoverStage.FENCING,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        "dead",
                        0,
                        ViewFixture.NOW)));
    }
}
