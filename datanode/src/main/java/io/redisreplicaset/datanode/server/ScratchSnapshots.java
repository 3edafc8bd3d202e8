package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadataSource;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFailure;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotPriority;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.persistence.disk.SnapshotTarget;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/// Takes snapshots of a [ScratchNode], one at a time, and discards their output. A new master is soon asked for a full
/// sync, which would otherwise invalidate much of the code that was compiled for requests.
final class ScratchSnapshots implements SnapshotTarget, SnapshotScheduler.Listener {
    private final Environment env;
    private final Dataset dataset;
    private final SnapshotScheduler scheduler;
    private final Executor mainThread;

    /// Taken while a snapshot thread may read the scratch node's memory.
    private final Semaphore reader = new Semaphore(1);

    /// @param mainThread runs tasks on the scratch node's thread
    ScratchSnapshots(Environment env, Dataset dataset, SnapshotScheduler scheduler, Executor mainThread) {
        this.env = env;
        this.dataset = dataset;
        this.scheduler = scheduler;
        this.mainThread = mainThread;
    }

    /// Starts a snapshot, unless one is running. Thread-safe.
    void request() {
        mainThread.execute(() -> {
            if (scheduler.isIdle() && reader.availablePermits() > 0) {
                RdbWriter writer =
                        SnapshotScheduler.writer(env.settings(), env.clock(), dataset, RdbMetadataSource.NONE);
                reader.acquireUninterruptibly();
                try {
                    scheduler.beginFor(this, SnapshotPriority.NORMAL, writer, this);
                } catch (RuntimeException | Error noThread) {
                    reader.release();
                    throw noThread;
                }
            }
        });
    }

    /// Cancels the running snapshot, and waits until the scratch node's memory can be freed. Call it on that node's
    /// thread, once its event loop has ended.
    void close() {
        scheduler.leave(this);
        reader.acquireUninterruptibly();
    }

    @Override
    public void begin() {}

    @Override
    public void write(byte[] bytes, int length) {}

    @Override
    public void end() {
        reader.release();
    }

    @Override
    public void discard() {
        reader.release();
    }

    @Override
    public void written() {}

    @Override
    public void failed(SnapshotFailure why) {}
}
