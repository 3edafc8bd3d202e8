package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.membership.MetaQueue;
import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.datanode.persistence.disk.DiskWorker;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Writes `node.meta` (the node's durable election state) on a background thread, so that a slow or hung disk delays
/// only its failover votes. [MetaQueue] schedules the writes. Main thread only.
final class MetaWriter {
    private final MetaStore store;
    private final DiskWorker disk;
    private final Executor mainThread;
    private final Clock clock;
    private final NodeLog log;
    private final Consumer<NodeMeta> onDisk;
    private final MetaQueue queue = new MetaQueue();

    /// True if a disk write has finished but the main thread has not handled its result yet, for example during a
    /// long command.
    private volatile boolean isAnswerQueued;

    private String loggedError = "";
    private String lastSaveError = "";

    /// The volume's size and free space. The disk thread updates it after each `node.meta` write, so every few seconds.
    private volatile MetaStore.Space space = MetaStore.Space.UNKNOWN;

    /// @param disk a dedicated disk thread, so that saving a failover vote does not wait behind RDB writes
    /// @param onDisk called on the main thread after each new version of the election state is saved
    MetaWriter(
            MetaStore store,
            DiskWorker disk,
            Executor mainThread,
            Clock clock,
            NodeLog log,
            Consumer<NodeMeta> onDisk) {
        this.store = store;
        this.disk = disk;
        this.mainThread = mainThread;
        this.clock = clock;
        this.log = log;
        this.onDisk = onDisk;
    }

    MetaStore.Space space() {
        return space;
    }

    MetaQueue queue() {
        return queue;
    }

    /// Queues an asynchronous write of the metadata.
    void write(NodeMeta meta) {
        queue.add(meta);
        begin();
    }

    /// Writes the metadata synchronously, for shutdown, when no callback would run any more.
    ///
    /// @throws IOException the metadata may not be on disk
    void writeNow(NodeMeta meta) throws IOException {
        disk.await(() -> store.write(meta));
        queue.writtenDirectly(meta);
        onDisk.accept(meta);
    }

    /// After an RDB save fails with a new error, tests whether the election state file (`node.meta`) can still be
    /// written. A full disk still allows that, but a broken disk does not.
    void onSaveResult(String diskError) {
        if (!diskError.isEmpty() && !diskError.equals(lastSaveError)) {
            queue.suspectDisk();
        }
        lastSaveError = diskError;
    }

    private void begin() {
        queue.take(clock.nanos())
                .ifPresent(meta -> disk.execute(() -> {
                    String refusal = tryToWrite(meta);
                    isAnswerQueued = true;
                    mainThread.execute(() -> ended(meta, refusal));
                    space = store.space();
                }));
    }

    /// Writes `node.meta`, and returns the disk error, or an empty string on success.
    private String tryToWrite(NodeMeta meta) {
        try {
            store.write(meta);
            return "";
        } catch (IOException refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    private void ended(NodeMeta meta, String refusal) {
        isAnswerQueued = false;
        boolean isNewlyPersisted = queue.ended(refusal, clock.nanos());
        logErrorChange();
        if (isNewlyPersisted) {
            onDisk.accept(meta);
        }
        begin();
    }

    void endOfIteration(long nowNanos) {
        if (!isAnswerQueued) {
            queue.tick(nowNanos);
        }
        logErrorChange();
        begin();
    }

    private void logErrorChange() {
        String diskError = queue.lastError();
        if (!diskError.equals(loggedError)) {
            log.warning(
                    diskError.isEmpty()
                            ? "node.meta is writable again"
                            : "node.meta can't be written, so this node can't vote in a failover; retrying: "
                                    + diskError);
            loggedError = diskError;
        }
    }
}
