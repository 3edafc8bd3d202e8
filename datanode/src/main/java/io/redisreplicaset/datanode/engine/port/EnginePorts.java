package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.command.ConfigControl;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.command.MigrationControl;
import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.command.SidePort;
import io.redisreplicaset.datanode.command.SnapshotControl;
import java.util.List;
import java.util.Optional;

/// The components that the server supplies to the engine, because they use sockets, files or the process.
///
/// @param tasks the event-loop tasks, in execution order
/// @param info the contributors of INFO fields
/// @param sidePort the Sentinel port of a replica set member, if it has one
public record EnginePorts(
        ReplicationControl replication,
        SnapshotControl snapshots,
        ConfigControl config,
        MembershipControl membership,
        MigrationControl migration,
        ProcessControl process,
        ServerState state,
        List<EventLoopTask> tasks,
        List<InfoSource> info,
        Optional<SidePort> sidePort) {
    public EnginePorts {
        tasks = List.copyOf(tasks);
        info = List.copyOf(info);
    }
}
