package io.redisreplicaset.datanode.persistence.disk;

import io.redisreplicaset.datanode.cpu.BackgroundWork;
import io.redisreplicaset.datanode.cpu.CpuBudget;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/// Runs each snapshot job on its own thread, which exits with the job.
///
/// The thread has normal priority and [yields][#yieldCpu] voluntarily. A garbage collection cannot start until every
/// thread in Java code reaches a safepoint: with `nice` 10 on busy CPUs, that stalls the main thread for up to 45 ms.
public final class SnapshotThreads implements SnapshotExecutor {
    /// The maximum number of snapshot threads. If one hangs in disk I/O, later ones wait for it and would otherwise
    /// pile up.
    private static final int MAX_THREADS = 4;

    private final ReentrantLock jobLock = new ReentrantLock(true);
    private final Semaphore finishedJobs = new Semaphore(0);
    private final AtomicInteger threads = new AtomicInteger();

    /// Limits how much CPU time the running snapshot job yields. Guarded by `jobLock`.
    private final YieldBudget yieldBudget = new YieldBudget(System.nanoTime());

    private final CpuBudget cpuBudget;

    /// The running job's part of the CPU budget. Guarded by `jobLock`.
    private CpuBudget.Share cpuShare = CpuBudget.Share.UNLIMITED;

    public SnapshotThreads() {
        this(CpuBudget.OF_PROCESS);
    }

    SnapshotThreads(CpuBudget cpuBudget) {
        this.cpuBudget = cpuBudget;
    }

    @Override
    public boolean begin(Job job) {
        if (threads.get() >= MAX_THREADS) {
            return false;
        }
        threads.incrementAndGet();
        Thread _ = Thread.ofPlatform().daemon().name("snapshot-reader").start(() -> run(job));
        return true;
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck") // Thread.yield only lowers client latency; correctness does not need it
    public void yieldCpu() {
        if (yieldBudget.mayYield(System.nanoTime())) {
            Thread.yield();
            yieldBudget.yielded(System.nanoTime());
        }
    }

    @Override
    public long cpuPauseNanos() {
        return cpuShare.pauseNanos();
    }

    private void run(Job job) {
        jobLock.lock();
        try {
            cpuShare = cpuBudget.shareOfThread(BackgroundWork.SNAPSHOT);
            boolean hasMore = true;
            while (hasMore) {
                hasMore = job.step();
            }
        } finally {
            jobLock.unlock();
            threads.decrementAndGet();
            finishedJobs.release();
        }
    }

    @Override
    public void await(long nanos) throws IOException {
        try {
            // Wait for a snapshot job to finish. The semaphore may still hold a permit from an earlier job. Waking
            // early is harmless, because the caller checks again.
            boolean _ = finishedJobs.tryAcquire(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for a snapshot", interrupted);
        }
    }

    @Override
    public void pause(long nanos) {
        LockSupport.parkNanos(nanos);
    }
}
