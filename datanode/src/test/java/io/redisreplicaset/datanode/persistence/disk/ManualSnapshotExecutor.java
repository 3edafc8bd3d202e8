package io.redisreplicaset.datanode.persistence.disk;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/// A `SnapshotExecutor` without threads: snapshot jobs advance only when the test runs them or a caller awaits them.
public final class ManualSnapshotExecutor implements SnapshotExecutor {
    private final Queue<Job> jobs = new ArrayDeque<>();
    private final LongConsumer timePasses;

    /// Simulates a hung disk: no snapshot job makes progress.
    public boolean hangs;

    /// Simulates that all snapshot threads are busy, so new jobs are rejected.
    public boolean isFull;

    /// Simulates the CPU budget: the pause that a snapshot job gets each time it asks.
    public LongSupplier cpuPause = () -> 0;

    public int yieldCount;
    public long longestPauseNanos;

    /// @param timePasses advances the test's clock by the given nanoseconds
    public ManualSnapshotExecutor(LongConsumer timePasses) {
        this.timePasses = timePasses;
    }

    @Override
    public boolean begin(Job job) {
        return !isFull && jobs.add(job);
    }

    @Override
    public void yieldCpu() {
        yieldCount++;
    }

    @Override
    public long cpuPauseNanos() {
        return cpuPause.getAsLong();
    }

    @Override
    public void await(long nanos) {
        timePasses.accept(nanos);
        run();
    }

    @Override
    public void pause(long nanos) {
        longestPauseNanos = Math.max(longestPauseNanos, nanos);
        timePasses.accept(nanos);
    }

    /// Runs all snapshot jobs to completion.
    public void run() {
        for (Job job = hangs ? null : jobs.poll(); job != null; job = jobs.poll()) {
            finish(job);
        }
    }

    /// Runs the first snapshot job until it has written the given number of blocks.
    public void runSome(int blocks) {
        write(jobs.element(), blocks);
    }

    /// Starts a snapshot job and runs it until it has written the given number of blocks.
    public static void write(Job job, int blocks) {
        for (int step = 0; step <= blocks; step++) {
            job.step();
        }
    }

    public static void finish(Job job) {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = job.step();
        }
    }
}
