package io.redisreplicaset.datanode.persistence.disk;

import io.redisreplicaset.datanode.linux.BusyPoll;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// An on-demand thread for blocking disk I/O, so that a hung disk stalls no other thread.
public final class DiskThread implements DiskWorker {
    /// The timeout for an awaited task. Even a slow disk finishes sooner, so exceeding it indicates a hang.
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// The maximum number of queued disk tasks. It is only a safety net, because callers limit themselves to far fewer.
    private static final int MAX_TASKS = 10_000;

    private static final long IDLE_THREAD_SECONDS = 10;

    /// Long enough for the main thread to wake up, handle a result and submit the next task.
    private static final long POLL_NANOS = 100_000;

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>(MAX_TASKS);
    private final BusyPoll nextTask = new BusyPoll(System::nanoTime, POLL_NANOS, this::hasTaskOrYields);
    private final ThreadPoolExecutor thread;
    private final Duration timeout;

    public DiskThread(String name) {
        this(name, TIMEOUT);
    }

    DiskThread(String name, Duration timeout) {
        this.timeout = timeout;
        this.thread = new ThreadPoolExecutor(
                1,
                1,
                IDLE_THREAD_SECONDS,
                TimeUnit.SECONDS,
                tasks,
                Thread.ofPlatform().daemon().name(name).factory());
        thread.allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Runnable task) {
        thread.execute(task);
    }

    @Override
    public void expectTask() {
        boolean _ = nextTask.run();
    }

    /// Yields because the kernel often wakes the main thread on this thread's CPU.
    @SuppressWarnings("ThreadPriorityCheck") // only speed depends on the scheduler
    private boolean hasTaskOrYields() {
        boolean hasTask = !tasks.isEmpty();
        if (!hasTask) {
            Thread.yield();
        }
        return hasTask;
    }

    @Override
    public void await(Work work) throws IOException {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            work.run();
            return true;
        });
        thread.execute(task);
        try {
            task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException hangs) {
            throw new IOException("the disk has not answered for " + timeout.toSeconds() + " s", hangs);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the disk", interrupted);
        } catch (ExecutionException failed) {
            switch (failed.getCause()) {
                case IOException refused -> throw refused;
                case RuntimeException fault -> throw fault;
                case null, default -> throw new IllegalStateException("unexpected error on the disk thread", failed);
            }
        }
    }
}
