package io.redisreplicaset.datanode.transport;

import java.util.ArrayDeque;
import java.util.Queue;

/// The FIFO queue of events from the [IoThreads] to the main thread.
///
/// The main thread takes one batch per event-loop iteration, so an iteration ends however fast clients send. An I/O
/// thread blocks while the queue is full, leaving input in the kernel. The main thread never blocks.
public final class MainThreadQueue {
    /// The most client input that the I/O threads can queue for the main thread. So at most this much more arrives
    /// after reading from a client is paused.
    static final int MAX_BYTES = 256 * 1024;

    /// The memory overhead of one queued event.
    private static final int EVENT_BYTES = 64;

    private final Runnable wakeMainThread;
    private Queue<Runnable> arriving = new ArrayDeque<>();
    private Queue<Runnable> batch = new ArrayDeque<>();
    private volatile int bytes;
    private boolean isClosed;

    MainThreadQueue(Runnable wakeMainThread) {
        this.wakeMainThread = wakeMainThread;
    }

    /// Queues an event, and wakes the main thread if necessary.
    ///
    /// @param inputBytes the size of the client input in the event
    public void put(Runnable event, int inputBytes) throws InterruptedException {
        if (add(event, inputBytes)) {
            wakeMainThread.run();
        }
    }

    /// Adds an event even if the queue is full. The heartbeat thread uses this, because it must keep answering
    /// while the main thread is busy. It adds only a few events per connection, so the queue stays bounded.
    public void putWithoutWaiting(Runnable event) {
        if (append(event, 0)) {
            wakeMainThread.run();
        }
    }

    /// Waits for capacity, adds the event, and returns whether the queue was empty.
    private synchronized boolean add(Runnable event, int inputBytes) throws InterruptedException {
        while (bytes >= MAX_BYTES && !isClosed) {
            wait();
        }
        return append(event, inputBytes);
    }

    private synchronized boolean append(Runnable event, int inputBytes) {
        if (isClosed) {
            return false;
        }
        arriving.add(event);
        bytes += EVENT_BYTES + inputBytes;
        return arriving.size() == 1;
    }

    /// Runs the events queued so far. Main thread only.
    void runBatch() {
        if (bytes > 0) {
            takeBatch();
            for (Runnable event = batch.poll(); event != null; event = batch.poll()) {
                event.run();
            }
        }
    }

    private synchronized void takeBatch() {
        Queue<Runnable> empty = batch;
        batch = arriving;
        arriving = empty;
        bytes = 0;
        notifyAll();
    }

    /// Unblocks all producers and drops further events, because the main thread has stopped.
    synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
