package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.StreamApplier;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.member.ReplicaSetMember;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.snapshot.Saves;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.state.Dataset;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// The components of a data node that this package works with.
///
/// @param applier available once the event loop runs
/// @param mainThread runs a task on the main thread and wakes the event loop
public record ShardParts(
        Environment env,
        NodeStats stats,
        Dataset dataset,
        WritePath writePath,
        MemoryLimits memoryLimits,
        CommandTable commands,
        Supplier<StreamApplier> applier,
        ReplicaSetMember member,
        ReplicationControl replication,
        SnapshotScheduler snapshots,
        Saves saves,
        Executor mainThread) {}
