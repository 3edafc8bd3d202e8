package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;

/// Runs the jobs that write snapshots of the data set. Jobs run one at a time on a background thread, so they may block
/// on disk I/O.
public interface SnapshotExecutor {
    /// A job that runs in steps.
    interface Job {
        /// Runs the job's next step, and returns whether more steps remain.
        boolean step();
    }

    /// Queues a snapshot job, which runs after all earlier ones.
    ///
    /// @return false if the queue is full; the caller should retry later
    boolean begin(Job job);

    /// Called by a snapshot job to let other threads run. Does nothing if the job has already yielded so much that
    /// it risks starving.
    void yieldCpu();

    /// Called by a snapshot job: how long it must pause to keep to the CPU budget, before it asks again.
    default long cpuPauseNanos() {
        return 0;
    }

    /// Blocks until a job finishes or `nanos` have elapsed.
    ///
    /// @throws IOException if the calling thread is interrupted
    void await(long nanos) throws IOException;

    /// Called by a job to sleep for `nanos`.
    void pause(long nanos);
}
