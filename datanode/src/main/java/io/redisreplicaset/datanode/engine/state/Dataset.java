package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.Keyspace;

/// Everything that an RDB file or a full sync replaces: the keys, the functions and the cached scripts.
public final class Dataset {
    private final Keyspace keyspace;
    private final Functions functions;
    private final RuntimeStateReplicator runtimeState;
    private final DatasetState state;
    private final ClientState clientState;
    private final Clock clock;
    private final LoadProgress loadProgress = new LoadProgress();

    public Dataset(
            Keyspace keyspace,
            Functions functions,
            RuntimeStateReplicator runtimeState,
            DatasetState state,
            ClientState clientState,
            Clock clock) {
        this.keyspace = keyspace;
        this.functions = functions;
        this.runtimeState = runtimeState;
        this.state = state;
        this.clientState = clientState;
        this.clock = clock;
    }

    public Keyspace keyspace() {
        return keyspace;
    }

    public Functions functions() {
        return functions;
    }

    public RuntimeStateReplicator runtimeState() {
        return runtimeState;
    }

    public DatasetState state() {
        return state;
    }

    public LoadProgress loadProgress() {
        return loadProgress;
    }

    /// Whether the node has any keys or functions.
    public boolean holdsData() {
        return keyspace.size() > 0 || functions.libraries().functionCount() > 0;
    }

    /// Drops all keys and functions before a load, and invalidates watched and tracked keys.
    public void dropData() {
        for (Database database : keyspace.databases()) {
            clientState.watches().replaced(database, null, clock.unixMillis());
        }
        clientState.invalidations().allChanged();
        keyspace.clear();
        functions.libraries().clear();
        runtimeState.replace(new RuntimeState());
    }
}
