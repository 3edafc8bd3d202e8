package io.redisreplicaset.datanode.engine.upstream;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.Engine;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.SetMembership;

/// `replica-ignore-disk-write-errors no`: while a master would refuse writes over its disk, a replica applies none.
///
/// Redis ends its process there. This node keeps its data, and goes on when the disk does. A member is never held: its
/// set knows of its disk, and may need its memory for a quorum.
final class DiskErrorHold {
    private final EngineCore core;
    private final Engine engine;
    private final SetMembership membership;
    private boolean wasHolding;

    DiskErrorHold(EngineCore core, Engine engine, SetMembership membership) {
        this.core = core;
        this.engine = engine;
        this.membership = membership;
    }

    /// Whether the stream has to wait. The log tells of each change.
    boolean holdsStream() {
        boolean holds =
                (engine.snapshots().failedToSave() || !core.journal().trouble().isEmpty())
                        && !membership.isMember()
                        && !core.settings().isOn(Directives.REPLICA_IGNORE_DISK_ERRORS);
        if (holds && !wasHolding) {
            core.log().warning("Nothing from MASTER is applied while the disk fails: replica-ignore-disk-write-errors");
        } else if (wasHolding && !holds) {
            core.log().notice("The stream from MASTER is applied again");
        }
        wasHolding = holds;
        return holds;
    }
}
