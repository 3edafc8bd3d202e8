package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.command.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.persistence.disk.SnapshotBlocks;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.text.Ascii;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// DEBUG RELOAD: the data goes to disk and comes back, while everyone waits.
public final class SnapshotReload {
    private static final byte[] DEL = Ascii.bytes("DEL");

    private final EngineCore core;
    private final SnapshotLoads loads;
    private final Snapshots snapshots;
    private final SnapshotDisk disk;
    private final BooleanSupplier isReplica;

    public SnapshotReload(
            EngineCore core, SnapshotLoads loads, Snapshots snapshots, SnapshotDisk disk, BooleanSupplier isReplica) {
        this.core = core;
        this.loads = loads;
        this.snapshots = snapshots;
        this.disk = disk;
        this.isReplica = isReplica;
    }

    /// @param save write the snapshot first, instead of taking the one that is there
    /// @param flush drop the present data; without it a key that is there twice is an error
    /// @param merge without `flush`: a key that is there twice gets the value of the snapshot
    /// @throws ErrorReply it could not be written or read; with `flush` the data is what it was
    public void reload(boolean save, boolean flush, boolean merge) {
        if (save) {
            // A replica that waits gets this snapshot: what a transaction has changed so far must not follow it.
            core.propagation().commit(false);
            snapshots.saveNow();
        }
        SnapshotLoad.Mode mode = SnapshotLoad.Mode.inPlace(SnapshotLoad.Mode.UNKNOWN_SIZE)
                .aside(flush)
                .droppingExpired(!isReplica.getAsBoolean())
                .replacingKeys(merge);
        SnapshotLoad load = loads.load(mode, open(), new Expired());
        while (load.turn() == SnapshotLoad.State.LOADING) {
            LockSupport.parkNanos(load.wantsTurnWithinNanos(core.clock().nanos()));
        }
        if (load.state() == SnapshotLoad.State.FAILED) {
            throw failed(load.failure());
        }
        if (flush) {
            load.adopt();
        }
        core.log().warning("DB reloaded by DEBUG RELOAD");
    }

    /// Replicas hold them still: they are told as if their time had come now.
    private final class Expired implements SnapshotLoad.Listener {
        @Override
        public void expired(int database, byte[] key) {
            core.propagation().gather(database, DEL, key);
        }
    }

    private ErrorReply failed(String why) {
        core.log().warning("DEBUG RELOAD failed: " + why);
        return new ErrorReply("ERR Error trying to load the RDB dump: " + why);
    }

    private SnapshotBlocks open() {
        try {
            return disk.readNow(
                    core.settings().get(Directives.DIR), core.settings().get(Directives.DB_FILENAME));
        } catch (IOException refused) {
            throw failed(String.valueOf(refused.getMessage()));
        }
    }
}
