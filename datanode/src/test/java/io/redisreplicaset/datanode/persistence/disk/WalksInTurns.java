package io.redisreplicaset.datanode.persistence.disk;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongConsumer;

/// A `SnapshotExecutor` without threads: snapshot jobs advance only when the test runs them or a caller awaits them.
public final class WalksInTurns implements SnapshotExecutor {
    private final Queue<Job> walks = new ArrayDeque<>();
    private final LongConsumer timePasses;

    /// Simulates a hung disk: no snapshot job makes progress.
    public boolean hangs;

    /// Simulates that all snapshot threads are busy, so new jobs are rejected.
    public boolean isFull;

    public int timesGivenWay;
    public long longestPauseNanos;

    /// @param timePasses advances the test's clock by the given nanoseconds
    public WalksInTurns(LongConsumer timePasses) {
        this.timePasses = timePasses;
    }

    @Override
    public boolean begin(Job walk) {
        return !isFull && walks.add(walk);
    }

    @Override
    public void yieldCpu() {
        timesGivenWay++;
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
        for (Job walk = hangs ? null : walks.poll(); walk != null; walk = walks.poll()) {
            finish(walk);
        }
    }

    /// Runs the first snapshot job until it has written the given number of blocks.
    public void runSome(int blocks) {
        write(walks.element(), blocks);
    }

    /// Starts a snapshot job and runs it until it has written the given number of blocks.
    public static void write(Job walk, int blocks) {
        for (int step = 0; step <= blocks; step++) {
            walk.step();
        }
    }

    public static void finish(Job walk) {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = walk.step();
        }
    }
}
