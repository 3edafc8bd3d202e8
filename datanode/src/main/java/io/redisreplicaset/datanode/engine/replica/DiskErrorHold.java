package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.Engine;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;

/// Implements `replica-ignore-disk-write-errors no`: pauses the replication stream during disk errors that would make a
/// master reject writes.
///
/// Redis exits in that case; this node keeps its data and resumes when the disk recovers. A replica set member never
/// pauses: it reports the disk error, and may be needed for the write quorum.
final class DiskErrorHold {
    private final Settings settings;
    private final NodeLog log;
    private final AofBuffer aofBuffer;
    private final Engine engine;
    private final SetMembership membership;
    private boolean wasHolding;

    DiskErrorHold(Settings settings, NodeLog log, AofBuffer aofBuffer, Engine engine, SetMembership membership) {
        this.settings = settings;
        this.log = log;
        this.aofBuffer = aofBuffer;
        this.engine = engine;
        this.membership = membership;
    }

    /// Whether the replication stream must pause. Logs each change.
    boolean holdsStream() {
        boolean holds =
                (engine.snapshots().failedToSave() || !aofBuffer.writeError().isEmpty())
                        && !membership.isMember()
                        && !settings.isOn(Directives.REPLICA_IGNORE_DISK_ERRORS);
        if (holds && !wasHolding) {
            log.warning("Pausing replication from MASTER because disk writes fail. Fix the disk, or set "
                    + "replica-ignore-disk-write-errors yes");
        } else if (wasHolding && !holds) {
            log.notice("Resuming replication from MASTER");
        }
        wasHolding = holds;
        return holds;
    }
}
