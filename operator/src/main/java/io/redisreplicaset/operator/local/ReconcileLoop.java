package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.coordinator.MonotonicClock;
import io.redisreplicaset.operator.coordinator.SetCoordinator;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The reconcile thread of local mode. It runs on each wakeup or timer, and skips a paused replica set.
final class ReconcileLoop {
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);
    private static final Duration WHILE_PAUSED = Duration.ofSeconds(60);

    private final LocalSet local;
    private final MonotonicClock clock;
    private final Semaphore wakes = new Semaphore(0);
    private final SetCoordinator coordinator;
    private final Thread thread;
    private String lastFailure = "";
    private volatile boolean isStopped;
    private volatile @Nullable RuntimeException failure;

    ReconcileLoop(LocalSet local, MonotonicClock clock) {
        this.local = local;
        this.clock = clock;
        String id = "local-" + ProcessHandle.current().pid() + "-"
                + UUID.randomUUID().toString().substring(0, 8);
        this.coordinator = new SetCoordinator(id, local, clock, wakes::release);
        this.thread = Thread.ofVirtual().name("settler").unstarted(this::run);
    }

    void start() {
        local.whenChanged(coordinator::signalChange);
        thread.start();
    }

    /// Returns the state of the replica set as the failover logic last observed it.
    Optional<ClusterView> latestView() {
        return coordinator.latestView();
    }

    /// Returns the unexpected exception that killed the reconcile thread; empty while the thread runs.
    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    private void run() {
        try {
            Instant next = clock.instant();
            while (!isStopped) {
                boolean _ = wakes.tryAcquire(millisUntil(next), TimeUnit.MILLISECONDS);
                wakes.drainPermits();
                if (!isStopped) {
                    next = reconcile();
                }
            }
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException bug) {
            failure = bug;
        }
    }

    private long millisUntil(Instant next) {
        return Math.max(0, Duration.between(clock.instant(), next).toMillis() + 1);
    }

    private Instant reconcile() throws InterruptedException {
        try {
            if (local.isPaused()) {
                local.reportPaused();
                return clock.instant().plus(WHILE_PAUSED);
            }
            Instant next = local.nextReconcile(coordinator.reconcile());
            lastFailure = "";
            return next;
        } catch (UncheckedIOException failed) {
            emitFailure(String.valueOf(failed.getMessage()));
            return clock.instant().plus(AFTER_FAILURE);
        }
    }

    /// Emits a failure event, unless it repeats the previous one.
    private void emitFailure(String failure) {
        if (!failure.equals(lastFailure)) {
            local.emit(Action.emit(Reason.RECONCILE_FAILED, failure));
        }
        lastFailure = failure;
    }

    /// Stops the reconcile thread, even during a failover, and waits for it to exit.
    void stop() throws InterruptedException {
        isStopped = true;
        coordinator.close();
        wakes.release();
        thread.join();
    }
}
