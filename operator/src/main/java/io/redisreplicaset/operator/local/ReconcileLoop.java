package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The reconcile thread of one replica set or sharded set in local mode. It runs on each wakeup or timer.
final class ReconcileLoop {
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    /// One reconcile, which returns when the next is due.
    interface Step {
        Instant run() throws InterruptedException;
    }

    private final Step step;
    private final Consumer<Action.Emit> events;
    private final InstantSource clock;
    private final Semaphore wakes = new Semaphore(0);
    private final Thread thread;

    private String lastFailure = "";
    private volatile boolean isStopped;
    private volatile @Nullable RuntimeException failure;

    ReconcileLoop(Step step, Consumer<Action.Emit> events, InstantSource clock) {
        this.step = step;
        this.events = events;
        this.clock = clock;
        this.thread = Thread.ofVirtual().name("reconcile").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    void wake() {
        wakes.release();
    }

    /// Rethrows the unexpected exception that killed the reconcile thread, if any.
    void checkAlive() {
        RuntimeException bug = failure;
        if (bug != null) {
            throw bug;
        }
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
            Instant next = step.run();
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
            events.accept(Action.emit(Reason.RECONCILE_FAILED, failure));
        }
        lastFailure = failure;
    }

    /// Stops the reconcile thread after the current step, and waits for it to exit.
    void stop() throws InterruptedException {
        isStopped = true;
        wakes.release();
        thread.join();
    }
}
