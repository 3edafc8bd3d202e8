package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import io.redisreplicaset.datanode.persistence.disk.SnapshotExecutor;
import io.redisreplicaset.datanode.persistence.disk.SnapshotTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The main thread's side of one [SnapshotJob]: its priority, its listeners, its thread and its progress.
final class RunningSnapshot {
    /// The progress of a snapshot job.
    ///
    /// @param heldBytes its copy-on-write memory
    record Progress(long keysWritten, long keys, long heldBytes) {
        static final Progress NONE = new Progress(0, 0, 0);
    }

    final SnapshotPriority priority;
    final SnapshotJob job;
    final SnapshotMemory memory;
    private final SnapshotTarget target;
    private final List<SnapshotScheduler.Listener> listeners;
    private final SnapshotStallDetector stallDetector;

    /// False while all snapshot threads are still busy with cancelled jobs.
    private boolean hasThread;

    RunningSnapshot(
            SnapshotPriority priority,
            SnapshotJob job,
            SnapshotMemory memory,
            SnapshotTarget target,
            List<SnapshotScheduler.Listener> listeners,
            long nowNanos) {
        this.priority = priority;
        this.job = job;
        this.memory = memory;
        this.target = target;
        this.listeners = new ArrayList<>(listeners);
        this.stallDetector = new SnapshotStallDetector(nowNanos);
    }

    /// Starts the job if a thread is free; otherwise the caller tries again later. After several quick FLUSHALLs,
    /// cancelled jobs may still occupy all threads.
    void start(SnapshotExecutor worker) {
        if (!hasThread) {
            hasThread = worker.begin(job);
        }
    }

    /// Stops the job. The snapshot thread deletes the file when it notices.
    void cancel() {
        if (target instanceof SharedSnapshotFile file) {
            file.cancelSave();
        }
        job.cancel();
    }

    boolean isStalled(long nowNanos) {
        return stallDetector.isStalled(job.progress(), nowNanos);
    }

    /// Whether the job writes an RDB for a save or a full sync.
    boolean isShared() {
        return target instanceof SharedSnapshotFile;
    }

    boolean isImplicit() {
        return listeners.stream().allMatch(SnapshotScheduler.Listener::isImplicit);
    }

    Progress progress() {
        return new Progress(job.keysWritten(), memory.keys(), memory.measureHeldBytes());
    }

    /// Removes a listener, and returns whether it was the last one.
    boolean remove(SnapshotScheduler.Listener listener) {
        return listeners.remove(listener) && listeners.isEmpty();
    }

    /// Notifies the listeners of a finished snapshot. If the file could not be kept on disk, a save fails, but a
    /// full sync that only sends the RDB still succeeds.
    void notifyWritten() {
        IOException refusal = target instanceof SharedSnapshotFile file ? file.refusal() : null;
        for (SnapshotScheduler.Listener listener : listeners) {
            if (refusal == null || listener.onlyReads()) {
                listener.written();
            } else {
                listener.failed(SnapshotFailure.of(refusal));
            }
        }
    }

    void notifyFailed(SnapshotFailure why) {
        listeners.forEach(listener -> listener.failed(why));
    }
}
