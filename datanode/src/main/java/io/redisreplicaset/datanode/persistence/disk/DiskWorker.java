package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.util.concurrent.Executor;

/// Runs blocking disk I/O in submission order, off the main thread.
public interface DiskWorker extends Executor {
    /// A task that may block on disk I/O.
    interface Work {
        void run() throws IOException;
    }

    /// Runs a task after all earlier ones, and waits for it.
    ///
    /// @throws IOException on a disk error or timeout; after a timeout the task may still run
    void await(Work work) throws IOException;

    /// Called at the end of a task, on the worker's thread, if another may follow within microseconds. The thread may
    /// then poll for it, which leaves the disk idle for less time than a sleep and a wakeup.
    default void expectTask() {}
}
