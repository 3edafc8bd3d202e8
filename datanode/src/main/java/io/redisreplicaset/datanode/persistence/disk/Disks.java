package io.redisreplicaset.datanode.persistence.disk;

import java.util.concurrent.Executor;

/// A data node's volume and the threads that use it: those of the machine, or simulated ones.
public interface Disks {
    Disks SYSTEM = new Disks() {
        @Override
        public Volume volume(Executor closer) {
            return new SystemVolume(closer);
        }

        @Override
        public DiskWorker newWorker(String name) {
            return new DiskThread(name);
        }

        @Override
        public SnapshotExecutor newSnapshotExecutor() {
            return new SnapshotThreads();
        }
    };

    /// @param closer see [SystemVolume#SystemVolume]
    Volume volume(Executor closer);

    /// @param name the name of the worker's thread
    DiskWorker newWorker(String name);

    SnapshotExecutor newSnapshotExecutor();

    /// Creates a [SnapshotDisk] with a worker of its own.
    default SnapshotDisk newSnapshotDisk(Executor mainThread) {
        return new SnapshotDisk(
                volume(Runnable::run),
                newWorker("snapshot-disk"),
                mainThread,
                ProcessHandle.current().pid());
    }
}
