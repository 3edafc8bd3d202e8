package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/// Each walk has a thread of its own, which ends with it.
///
/// That thread has the priority of all others, and [gives way][#giveWay] by itself. A garbage collection can't begin
/// before each thread that is in Java code has run once more: with `nice` 10 on busy processors the owner waited for
/// that up to 45 ms.
public final class WalkThreads implements WalkWorker {
    /// Threads that wait for one that the disk doesn't let go of.
    private static final int MAX_THREADS = 4;

    private final ReentrantLock turn = new ReentrantLock(true);
    private final Semaphore leftWalks = new Semaphore(0);
    private final AtomicInteger threads = new AtomicInteger();

    /// Of the thread whose turn it is.
    private final Courtesy courtesy = new Courtesy(System.nanoTime());

    @Override
    public boolean begin(Walk walk) {
        if (threads.get() >= MAX_THREADS) {
            return false;
        }
        threads.incrementAndGet();
        Thread _ = Thread.ofPlatform().daemon().name("snapshot-reader").start(() -> run(walk));
        return true;
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck") // nothing depends on it but how long clients wait
    public void giveWay() {
        if (courtesy.mayGiveWay(System.nanoTime())) {
            Thread.yield();
            courtesy.gaveWay(System.nanoTime());
        }
    }

    private void run(Walk walk) {
        turn.lock();
        try {
            boolean hasMore = true;
            while (hasMore) {
                hasMore = walk.step();
            }
        } finally {
            turn.unlock();
            threads.decrementAndGet();
            leftWalks.release();
        }
    }

    @Override
    public void await(long nanos) throws IOException {
        try {
            // One that was let go of long ago only makes the caller look once more.
            boolean _ = leftWalks.tryAcquire(nanos, TimeUnit.NANOSECONDS);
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
