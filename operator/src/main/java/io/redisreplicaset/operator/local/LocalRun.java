package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.coordinator.MonotonicClock;
import io.redisreplicaset.operator.page.DashboardSource;
import io.redisreplicaset.operator.page.PageServer;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// One run of `rrs local`, from reading the manifest until the last node exits. One thread calls [#run]; any thread may
/// call [#stop].
final class LocalRun {
    /// How often the manifest is polled and the display refreshed.
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /// How long a new client connection waits for a target. Long enough to detect and replace a frozen master.
    private static final Duration TARGET_TIMEOUT = Duration.ofSeconds(5);

    private final LocalOptions options;
    private final Display display;
    private final MonotonicClock clock;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);

    LocalRun(LocalOptions options, Display display, MonotonicClock clock) {
        this.options = options;
        this.display = display;
        this.clock = clock;
    }

    /// Runs the replica set until it is stopped or standard output is closed.
    ///
    /// @throws LocalRunException if startup fails or the output pipe breaks; no node is left running
    void run() throws LocalRunException, InterruptedException {
        try {
            LocalPorts ports = new LocalPorts(options);
            ports.check();
            SpecFile file = new SpecFile(options.file(), display::printLine);
            RedisReplicaSet set = file.first();
            try (LocalDirectory directory =
                    LocalDirectory.open(options.directory(), set.getMetadata().getName())) {
                StateFile state = StateFile.open(directory.stateFile(), directory.isNew());
                ports.awaitFree(
                        set.getSpec().replicas(),
                        new LocalPorts.Owner(state.state().setId(), directory.password()),
                        display,
                        stopping);
                run(file, set, directory, state);
            }
        } finally {
            stopped.countDown();
        }
    }

    private void run(SpecFile file, RedisReplicaSet set, LocalDirectory directory, StateFile state)
            throws LocalRunException, InterruptedException {
        try (LocalServiceProxy master = LocalServiceProxy.open(options.masterPort(), "--port", TARGET_TIMEOUT);
                LocalServiceProxy replicas =
                        LocalServiceProxy.open(options.replicaPort(), "--replica-port", TARGET_TIMEOUT);
                PageServer page = LocalPage.open(options, clock)) {
            LocalSet local = new LocalSet(
                    options, set, directory, state, clock, new LocalSet.Proxies(master, replicas), display::event);
            local.begin();
            ReconcileLoop reconcileLoop = new ReconcileLoop(local, clock);
            try (NodeFaults faults = new NodeFaults(local)) {
                page.show(new DashboardSource(
                        () -> List.of(local.shown(reconcileLoop::latestView)), Optional.of(faults)));
                display.printBanner(
                        StartupBanner.lines(options, set.getMetadata().getName(), directory.path(), page.address()));
                supervise(file, local, reconcileLoop);
            } finally {
                new LocalStop(local, display).stop();
            }
        }
    }

    private void supervise(SpecFile file, LocalSet local, ReconcileLoop reconcileLoop)
            throws LocalRunException, InterruptedException {
        // Show the initial state, before the first reconcile.
        display.show(local.resource(), local.nodeLines());
        reconcileLoop.start();
        try {
            while (!stopping.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                reread(file, local);
                display.show(local.resource(), local.nodeLines());
                if (display.isBroken()) {
                    throw new LocalRunException("standard output was closed; the set was stopped");
                }
                if (reconcileLoop.failure().isPresent()) {
                    throw reconcileLoop.failure().get();
                }
            }
        } finally {
            reconcileLoop.stop();
        }
    }

    private void reread(SpecFile file, LocalSet local) {
        switch (file.read()) {
            case SpecFile.Reading.Same() -> {}
            case SpecFile.Reading.Refused(String why) -> local.emit(Action.emit(Reason.SPEC_REJECTED, why));
            case SpecFile.Reading.Applied(RedisReplicaSet set) -> {
                boolean wasPaused = local.isPaused();
                local.apply(set);
                if (local.isPaused() != wasPaused) {
                    local.emit(
                            wasPaused
                                    ? Action.emit(Reason.RESUMED, "spec.paused is false: reconciliation has resumed")
                                    : Action.emit(
                                            Reason.PAUSED,
                                            "spec.paused is true: reconciliation and failover are suspended"));
                }
            }
        }
    }

    /// Stops the run and waits for the shutdown to complete.
    void stop() {
        stopping.countDown();
        try {
            stopped.await();
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        }
    }
}
