package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.DataGate;
import io.redisreplicaset.datanode.engine.port.ServerState;
import io.redisreplicaset.datanode.engine.replication.Replication;
import io.redisreplicaset.datanode.engine.snapshot.Snapshots;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import io.redisreplicaset.datanode.engine.state.LoadProgress;

/// The server state (loading, role, save errors) that is checked before a command runs.
record NodeServerState(
        Settings settings,
        DatasetState datasetState,
        LoadProgress loadProgress,
        Replication replication,
        Snapshots snapshots,
        DataGate gate)
        implements ServerState {
    @Override
    public boolean isLoading() {
        return datasetState.isLoading();
    }

    @Override
    public boolean isLoadingSnapshot() {
        return loadProgress.isUnderWay();
    }

    @Override
    public boolean isReplica() {
        return replication.isReplica();
    }

    @Override
    public boolean replicaIsReadOnly() {
        return settings.isOn(Directives.REPLICA_READ_ONLY);
    }

    @Override
    public boolean hidesStaleData() {
        return replication.hidesStaleData();
    }

    @Override
    public boolean failedToSave() {
        return snapshots.failedToSave();
    }

    @Override
    public boolean lacksGoodReplicas() {
        return replication.lacksGoodReplicas();
    }
}
