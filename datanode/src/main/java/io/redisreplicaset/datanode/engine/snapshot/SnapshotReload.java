package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.persistence.disk.SnapshotBlocks;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.text.Ascii;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// DEBUG RELOAD: saves the RDB and loads it again, blocking the main thread.
public final class SnapshotReload {
    private static final byte[] DEL = Ascii.bytes("DEL");

    private final Environment env;
    private final Propagation propagation;
    private final SnapshotLoads loads;
    private final Snapshots snapshots;
    private final SnapshotDisk disk;
    private final BooleanSupplier isReplica;

    public SnapshotReload(
            Environment env,
            Propagation propagation,
            SnapshotLoads loads,
            Snapshots snapshots,
            SnapshotDisk disk,
            BooleanSupplier isReplica) {
        this.env = env;
        this.propagation = propagation;
        this.loads = loads;
        this.snapshots = snapshots;
        this.disk = disk;
        this.isReplica = isReplica;
    }

    /// Reloads the data set from the RDB file.
    ///
    /// @param save save a new RDB first, instead of loading the existing file
    /// @param flush drop the current data; otherwise a duplicate key is an error
    /// @param merge without `flush`: a duplicate key gets the value from the RDB
    /// @throws ErrorReply if saving or loading failed; with `flush` the data is then unchanged
    public void reload(boolean save, boolean flush, boolean merge) {
        if (save) {
            // Inside MULTI, replicate the earlier writes before saving. Otherwise a replica that syncs from this RDB
            // would get them twice: in the RDB and in the replication stream.
            propagation.commit(false);
            snapshots.saveNow();
        }
        SnapshotLoad.Mode mode = SnapshotLoad.Mode.inPlace(SnapshotLoad.Mode.UNKNOWN_SIZE)
                .aside(flush)
                .droppingExpired(!isReplica.getAsBoolean())
                .replacingKeys(merge);
        SnapshotLoad load = loads.load(mode, open(), new Expired());
        while (load.runSlice() == SnapshotLoad.State.LOADING) {
            LockSupport.parkNanos(load.nanosUntilNextRun(env.clock().nanos()));
        }
        if (load.state() == SnapshotLoad.State.FAILED) {
            throw failed(load.failure());
        }
        if (flush) {
            load.adopt();
        }
        env.log().warning("DB reloaded by DEBUG RELOAD");
    }

    /// Propagates a DEL for each expired key that the reload skips, because replicas still hold it.
    private final class Expired implements SnapshotLoad.Listener {
        @Override
        public void expired(int database, byte[] key) {
            propagation.gather(database, DEL, key);
        }
    }

    private ErrorReply failed(String why) {
        env.log().warning("DEBUG RELOAD failed: " + why);
        return new ErrorReply("ERR Error trying to load the RDB dump: " + why);
    }

    private SnapshotBlocks open() {
        try {
            return disk.readNow(
                    env.settings().get(Directives.DIR), env.settings().get(Directives.DB_FILENAME));
        } catch (IOException refused) {
            throw failed(String.valueOf(refused.getMessage()));
        }
    }
}
