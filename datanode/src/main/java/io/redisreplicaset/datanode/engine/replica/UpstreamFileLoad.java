package io.redisreplicaset.datanode.engine.replica;

import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotAux;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.engine.state.Functions;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.persistence.disk.BackgroundSnapshotFile;
import io.redisreplicaset.datanode.persistence.disk.BackgroundSnapshotReader;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.persistence.rdb.RdbReader;
import io.redisreplicaset.datanode.persistence.rdb.RdbVisitor;
import io.redisreplicaset.datanode.script.FunctionLibraries;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Disk-based full sync: writes the RDB to a file and validates it as it arrives. The old data is served until the file
/// is complete. It is then dropped before the file is loaded, so memory never holds both data sets.
///
/// ```
///   receive --> flush to disk --> load from disk --> rename the file, if it is kept --> done
/// ```
final class UpstreamFileLoad implements UpstreamLoad, BackgroundSnapshotFile.Listener {
    private final Settings settings;
    private final NodeLog log;
    private final Keyspace keyspace;
    private final Functions functions;
    private final SnapshotLoads loads;
    private final UpstreamTarget target;
    private final SnapshotDisk disk;
    private final Checked checked;
    private final RdbReader checker;
    private final String directory;
    private final String fileName;
    private final BackgroundSnapshotFile file;
    private final boolean keepsFile;
    private final Runnable onWriteFailure;
    private boolean isChecked;
    private boolean isCommitting;
    private boolean isOnDisk;
    private boolean isCancelled;
    private boolean isRenaming;
    private boolean isRenamed;
    private @Nullable BackgroundSnapshotReader reader;
    private @Nullable SnapshotLoad load;
    private String failure = "";

    /// Validates the RDB, keeping only its metadata, so that an unloadable RDB is detected while the old data still
    /// exists.
    private final class Checked implements RdbVisitor.SkippingKeys {
        private final SnapshotAux aux = new SnapshotAux();
        private final FunctionLibraries libraries = functions.blank();

        @Override
        public void aux(String name, String value) {
            aux.add(name, value);
        }

        @Override
        public void library(byte[] source) throws RdbFormatException {
            functions.read(source, libraries, false, checker.offset());
        }

        @Override
        public void reserveHeap(long bytes) {
            keyspace.memory().reserveHeapForLoad(bytes);
        }

        @Override
        public void database(int index) throws RdbFormatException {
            SnapshotLoad.requireDatabase(index, keyspace, checker.offset());
        }
    }

    /// @param keepsFile whether the file becomes this node's RDB file once loaded
    /// @param onWriteFailure called if the file cannot be written
    UpstreamFileLoad(
            Settings settings,
            NodeLog log,
            Keyspace keyspace,
            Functions functions,
            SnapshotLoads loads,
            UpstreamTarget target,
            SnapshotDisk disk,
            boolean keepsFile,
            Runnable onWriteFailure) {
        this.onWriteFailure = onWriteFailure;
        this.keepsFile = keepsFile;
        this.settings = settings;
        this.log = log;
        this.keyspace = keyspace;
        this.functions = functions;
        this.loads = loads;
        this.target = target;
        this.disk = disk;
        this.checked = new Checked();
        this.checker = new RdbReader(checked, settings.isOn(Directives.RDB_CHECKSUM));
        this.directory = settings.get(Directives.DIR);
        this.fileName = disk.temporaryName();
        this.file = disk.createInBackground(directory, fileName, this);
    }

    @Override
    public boolean canTakeMore() {
        return file.isWritable();
    }

    @Override
    public void onWritable() {
        // Nothing to do: this callback wakes the event loop, which resumes reading from the link.
    }

    @Override
    public Progress take(byte[] bytes, int offset, int length) {
        try {
            if (!isChecked) {
                isChecked = checker.readAll(bytes, offset, length) == RdbReader.Progress.OVER;
            }
        } catch (RdbFormatException refused) {
            file.discard();
            return fail(String.valueOf(refused.getMessage()));
        } catch (MemoryRefusedException _) {
            // An element does not fit beside the old data set. The load checks the rest of the file.
            isChecked = true;
        }
        file.add(Unpooled.copiedBuffer(bytes, offset, length));
        return failure.isEmpty() ? Progress.NEEDS_INPUT : fail(failure);
    }

    @Override
    public Progress arrived() {
        try {
            if (!isChecked) {
                checker.endOfBytes();
            }
        } catch (RdbFormatException cut) {
            file.discard();
            return fail(String.valueOf(cut.getMessage()));
        }
        isCommitting = true;
        file.commit();
        return Progress.BUSY;
    }

    @Override
    public void committed() {
        isOnDisk = true;
        if (isCancelled) {
            removeFile();
        }
    }

    private void removeFile() {
        disk.remove(
                directory,
                fileName,
                why -> log.warning(
                        "Could not remove " + fileName + " (it will be removed at the next startup): " + why));
    }

    @Override
    public void failed(String reason) {
        failure = reason;
        onWriteFailure.run();
    }

    @Override
    public Progress runSlice() {
        if (!failure.isEmpty()) {
            return fail(failure);
        }
        if (!isOnDisk) {
            return Progress.BUSY;
        }
        try {
            return loadSome(openReader());
        } catch (IOException unreadable) {
            return fail(String.valueOf(unreadable.getMessage()));
        }
    }

    private BackgroundSnapshotReader openReader() throws IOException {
        BackgroundSnapshotReader open = reader;
        if (open == null) {
            open = disk.read(directory, fileName, () -> {})
                    .orElseThrow(() -> new IOException(fileName + " disappeared after it was written"));
            reader = open;
            if (!keepsFile) {
                removeFile();
            }
        }
        return open;
    }

    private Progress loadSome(BackgroundSnapshotReader open) {
        SnapshotLoad loading = load;
        if (loading == null) {
            String refusal = target.refusal(checked.aux.metadata().marker());
            if (!refusal.isEmpty()) {
                Progress _ = fail(refusal);
                return Progress.REFUSED;
            }
            target.empty();
            // While a small RDB loads, make clients wait instead of replying -LOADING. This matches Redis, which loads
            // a file of this size without serving clients in between.
            if (open.size() < settings.getLong(Directives.LOADING_EVENTS_INTERVAL_BYTES)) {
                target.holdClients();
            }
            loading = loads.load(SnapshotLoad.Mode.inPlace(open.size()), open, new SnapshotLoad.Listener() {});
            load = loading;
        }
        target.releaseClientsIfOverdue();
        return switch (loading.runSlice()) {
            case LOADING -> Progress.BUSY;
            case LOADED -> finish(loading);
            case FAILED -> fail(loading.failure());
        };
    }

    private Progress finish(SnapshotLoad loaded) {
        if (keepsFile && !isRenaming) {
            isRenaming = true;
            // Block RDB saves until the received file has been renamed to `dbfilename`. Otherwise the rename could
            // overwrite a newer save.
            target.enterLoading();
            disk.rename(directory, fileName, settings.get(Directives.DB_FILENAME), this::renamed);
        }
        if (keepsFile && !isRenamed) {
            return Progress.BUSY;
        }
        target.onLoaded(loaded.metadata());
        return Progress.IN_PLACE;
    }

    private void renamed(Optional<String> refusal) {
        isRenamed = true;
        refusal.ifPresent(why -> {
            log.warning("The snapshot from MASTER is loaded, but not kept on disk: " + why);
            removeFile();
        });
    }

    private Progress fail(String why) {
        failure = why;
        closeReader();
        target.failed();
        return Progress.FAILED;
    }

    private void closeReader() {
        BackgroundSnapshotReader open = reader;
        if (open != null) {
            removeFile();
            open.close();
        }
    }

    @Override
    public void cancel() {
        SnapshotLoad loading = load;
        if (loading != null) {
            loading.cancel();
        }
        isCancelled = true;
        if (!isCommitting) {
            file.discard();
        } else if (isOnDisk && reader == null) {
            removeFile();
        }
        closeReader();
        target.failed();
    }

    @Override
    public boolean isIrreversible() {
        return load != null;
    }

    @Override
    public String failure() {
        return failure;
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        SnapshotLoad loading = load;
        return loading == null ? Long.MAX_VALUE : loading.nanosUntilNextRun(nowNanos);
    }
}
