package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.persistence.disk.SnapshotBlocks;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Tracks the current RDB load (at startup or in a full sync) and the INFO statistics of the last one.
public final class SnapshotLoads {
    private final Environment env;
    private final Dataset dataset;
    private final MemoryUse memoryUse;
    private final ClientState clientState;
    private @Nullable SnapshotLoad load;
    private long lastLoadedKeys;
    private long lastExpiredKeys;
    private boolean lastLackedMemory;
    private Consumer<SnapshotLoad> loadListener = _ -> {};

    public SnapshotLoads(Environment env, Dataset dataset, MemoryUse memoryUse, ClientState clientState) {
        this.env = env;
        this.dataset = dataset;
        this.memoryUse = memoryUse;
        this.clientState = clientState;
    }

    /// Starts an RDB load, which the caller then advances. For a load in place, the caller must have emptied the
    /// keyspace.
    public SnapshotLoad load(SnapshotLoad.Mode mode, SnapshotBlocks blocks, SnapshotLoad.Listener listener) {
        SnapshotLoad begun =
                new SnapshotLoad(env, dataset, memoryUse, clientState, mode, blocks, listener, this::loadEnded);
        load = begun;
        return begun;
    }

    private void loadEnded(SnapshotLoad ended) {
        lastLoadedKeys = ended.keysLoaded();
        lastExpiredKeys = ended.keysExpired();
        lastLackedMemory = ended.lacksMemory();
        if (load == ended) {
            load = null;
        }
        if (ended.state() == SnapshotLoad.State.LOADED) {
            loadListener.accept(ended);
        }
    }

    /// Calls the listener for each load that succeeds, before any command runs.
    public void onLoaded(Consumer<SnapshotLoad> listener) {
        loadListener = listener;
    }

    /// The snapshot that is being loaded; null if none is.
    public @Nullable SnapshotLoad loading() {
        return load;
    }

    /// Whether the last load failed because the data did not fit into this process.
    public boolean lastLackedMemory() {
        return lastLackedMemory;
    }

    /// The number of keys that the last load inserted.
    long lastLoadedKeys() {
        return lastLoadedKeys;
    }

    /// The number of expired keys that the last load skipped.
    long lastExpiredKeys() {
        return lastExpiredKeys;
    }
}
