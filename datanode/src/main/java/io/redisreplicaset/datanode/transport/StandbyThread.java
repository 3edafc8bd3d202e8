package io.redisreplicaset.datanode.transport;

import io.netty.util.concurrent.FastThreadLocalThread;

/// The thread that answers heartbeats and the operator while the main thread is busy.
public final class StandbyThread extends FastThreadLocalThread {
    public static final int READ_BYTES = 4096;

    public StandbyThread(Runnable task) {
        super(task, "standby");
        setDaemon(true);
    }

    /// Whether the caller runs on this event loop's thread. Thread-safe.
    public static boolean isCurrentThread() {
        return Thread.currentThread() instanceof StandbyThread;
    }
}
