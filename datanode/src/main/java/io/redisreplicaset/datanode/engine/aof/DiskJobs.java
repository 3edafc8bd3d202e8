package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.persistence.disk.DiskWorker;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A serial queue of jobs for the disk thread. A job starts only after the main thread has handled the previous result,
/// which it does only between commands and never during a script.
final class DiskJobs {
    private static final long RETRY_NANOS = 1_000_000_000L;

    /// One disk operation and its completion callbacks.
    ///
    /// @param work runs on the disk thread; the other callbacks run on the main thread
    /// @param cleanUp runs once `work` has finished for good or was cancelled
    record Job(DiskWorker.Work work, Runnable done, Consumer<IOException> failed, Runnable cleanUp) {
        Job(DiskWorker.Work work, Runnable done, Consumer<IOException> failed) {
            this(work, done, failed, () -> {});
        }
    }

    private static final class Attempt {
        final Job job;
        final long beganNanos;
        boolean isWanted = true;
        volatile @Nullable IOException refusal;
        volatile boolean isOver;

        Attempt(Job job, long beganNanos) {
            this.job = job;
            this.beganNanos = beganNanos;
        }
    }

    private final DiskWorker disk;
    private final Executor mainThread;
    private final Clock clock;

    /// Jobs that have not started. Holds at most one batch of writes and the few steps of one AOF rewrite.
    private final Deque<Job> waiting = new ArrayDeque<>();

    private @Nullable Attempt running;
    private @Nullable Job lastEnded;
    private long backoffUntilNanos;

    DiskJobs(DiskWorker disk, Executor mainThread, Clock clock) {
        this.disk = disk;
        this.mainThread = mainThread;
        this.clock = clock;
        this.backoffUntilNanos = clock.nanos();
    }

    void add(Job job) {
        waiting.addLast(job);
    }

    /// Retries the job that just failed after a backoff, ahead of all other jobs.
    void retry() {
        waiting.addFirst(Objects.requireNonNull(lastEnded));
        backoffUntilNanos = clock.nanos() + RETRY_NANOS;
    }

    /// Cancels all queued jobs. A running job continues, but its result is ignored.
    void clear() {
        waiting.forEach(job -> job.cleanUp.run());
        waiting.clear();
        backoffUntilNanos = clock.nanos();
        if (running != null) {
            running.isWanted = false;
        }
    }

    boolean areDone() {
        return running == null && waiting.isEmpty();
    }

    /// How long the current disk job has been running; 0 if none is.
    long busyNanos(long nowNanos) {
        return running == null || running.isOver ? 0 : nowNanos - running.beganNanos;
    }

    /// Runs the callbacks of a finished job, if there is one.
    ///
    /// @return false if the job failed
    boolean handleResult() {
        Attempt ended = running;
        if (ended == null || !ended.isOver) {
            return true;
        }
        running = null;
        boolean succeeded = report(ended);
        if (!waiting.contains(ended.job)) {
            ended.job.cleanUp.run();
        }
        return succeeded;
    }

    private boolean report(Attempt ended) {
        IOException refusal = ended.refusal;
        if (!ended.isWanted) {
            return true;
        }
        if (refusal == null) {
            ended.job.done.run();
            return true;
        }
        lastEnded = ended.job;
        ended.job.failed.accept(refusal);
        lastEnded = null;
        return false;
    }

    void beginNext() {
        if (running == null && !waiting.isEmpty() && clock.nanos() - backoffUntilNanos >= 0) {
            Attempt attempt = new Attempt(waiting.removeFirst(), clock.nanos());
            running = attempt;
            disk.execute(() -> work(attempt));
        }
    }

    private void work(Attempt attempt) {
        try {
            attempt.job.work.run();
        } catch (IOException refused) {
            attempt.refusal = refused;
        } catch (RuntimeException | Error fault) {
            mainThread.execute(() -> {
                throw new IllegalStateException("unexpected exception in the AOF writer thread", fault);
            });
            return;
        }
        attempt.isOver = true;
        mainThread.execute(() -> {});
        disk.expectTask();
    }

    /// Runs all queued jobs, blocking the event loop.
    ///
    /// @return false if a job failed or the disk did not respond
    boolean await() {
        backoffUntilNanos = clock.nanos();
        while (!areDone()) {
            beginNext();
            try {
                disk.await(() -> {});
            } catch (IOException silent) {
                return false;
            }
            if (!handleResult() || running != null) {
                return false;
            }
        }
        return true;
    }

    long nanosUntilNextRun(long nowNanos) {
        if (running != null) {
            return running.isOver ? 0 : Long.MAX_VALUE;
        }
        return waiting.isEmpty() ? Long.MAX_VALUE : Math.max(0, backoffUntilNanos - nowNanos);
    }
}
