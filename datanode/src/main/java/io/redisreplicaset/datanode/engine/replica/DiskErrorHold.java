package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.StreamApplier;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.SetMembership;

/// Implements `replica-ignore-disk-write-errors no`: pauses the replication stream during disk errors that would make a
/// master reject writes.
///
/// Redis exits in that case; this node keeps its data and resumes when the disk recovers. A replica set member never
/// pauses: it reports the disk error, and may be needed for the write quorum.
final class DiskErrorHold {
    private final Settings settings;
    private final NodeLog log;
    private final StreamApplier applier;
    private final SetMembership membership;
    private boolean wasHolding;

    DiskErrorHold(Settings settings, NodeLog log, StreamApplier applier, SetMembership membership) {
        this.settings = settings;
        this.log = log;
        this.applier = applier;
        this.membership = membership;
    }

    /// Whether the replication stream must pause. Logs each change.
    boolean holdsStream() {
        boolean holds = applier.hasDiskError()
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
