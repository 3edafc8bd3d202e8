package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.StreamApplier;
import io.redisreplicaset.datanode.engine.cut.CutCommand;
import io.redisreplicaset.datanode.engine.cut.ShardMaster;
import io.redisreplicaset.datanode.engine.member.ReplicaSetMember;
import io.redisreplicaset.datanode.engine.port.DataGate;
import io.redisreplicaset.datanode.engine.port.ProcessExit;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.replication.Replication;
import io.redisreplicaset.datanode.engine.shutdown.Shutdown;
import io.redisreplicaset.datanode.engine.shutdown.ShutdownParticipants;
import io.redisreplicaset.datanode.engine.shutdown.TerminationGrace;
import io.redisreplicaset.datanode.engine.slots.Broadcast;
import io.redisreplicaset.datanode.engine.slots.ShardLink;
import io.redisreplicaset.datanode.engine.slots.ShardMember;
import io.redisreplicaset.datanode.engine.slots.ShardParts;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.snapshot.Snapshots;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.persistence.disk.Disks;
import io.redisreplicaset.datanode.persistence.disk.SegmentFiles;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.link.ReplicaFeed;
import io.redisreplicaset.datanode.transport.link.ShardChannel;
import io.redisreplicaset.datanode.transport.link.UpstreamConnector;
import io.redisreplicaset.datanode.warmup.HandoverRehearsal;
import java.nio.file.Path;
import java.util.function.Supplier;

/// The snapshot and replication components of one engine. Creating them opens no file and starts no thread.

record DataServices(
        SnapshotDisk disk,
        SnapshotLoads loads,
        SnapshotScheduler scheduler,
        Replication replication,
        Snapshots snapshots) {
    static DataServices create(EngineCore core, MainEventLoop loop, Disks disks, SetMembership set) {
        SnapshotDisk disk = disks.newSnapshotDisk(loop.tasks());
        SnapshotLoads loads = new SnapshotLoads(
                core.env(), core.dataset(), core.memoryLimits().use(), core.clientState());
        SnapshotScheduler scheduler = new SnapshotScheduler(
                core.env(),
                core.diagnostics().stats(),
                core.dataset(),
                core.memoryLimits(),
                disk,
                disks.newSnapshotExecutor(),
                loop.tasks());
        UpstreamConnector connector = new UpstreamConnector(loop, core.env().settings());
        Settings settings = core.env().settings();
        SegmentFiles segments = new SegmentFiles(
                () -> Path.of(settings.get(Directives.DIR)),
                () -> settings.get(Directives.APPEND_DIRNAME),
                disks.newWorker("backlog-disk"),
                loop.tasks());
        Replication replication = new Replication(
                core, new Replication.Ports(set, connector, ReplicaFeed::of, scheduler, loads, disk, segments));
        Snapshots snapshots = new Snapshots(
                core.env(),
                core.diagnostics(),
                core.dataset().state(),
                core.writePath().aofBuffer(),
                scheduler,
                loads,
                replication);
        snapshots.beforeBlockingSave(replication::beforeBlockingSave);
        return new DataServices(disk, loads, scheduler, replication, snapshots);
    }

    CutCommand newCutCommand(EngineCore core, ReplicaSetMember member) {
        CutCommand cut = new CutCommand(
                core.env(),
                new ShardMaster(member, core.dataset(), core.clientState().pause()),
                replication,
                scheduler);
        member.connectCut(cut::run);
        return cut;
    }

    Shutdown newShutdown(EngineCore core, ShutdownParticipants participants, ProcessExit exit, TerminationGrace grace) {
        return new Shutdown(
                core.env(),
                core.dataset().state(),
                core.dataset().loadProgress(),
                core.writePath(),
                loads,
                snapshots,
                disk,
                participants,
                exit,
                grace,
                core.memoryLimits().use()::usedBytes,
                replication::isReplica);
    }

    NodeServerState newServerState(EngineCore core, DataGate gate) {
        return new NodeServerState(
                core.env().settings(),
                core.dataset().state(),
                core.dataset().loadProgress(),
                replication,
                snapshots,
                gate);
    }

    /// The components that only a shard has.
    record Sharding(ShardMember member, Broadcast broadcast) {}

    /// Creates the sharding components, and connects them to `member`.
    Sharding newSharding(
            EngineCore core,
            MainEventLoop loop,
            ReplicaSetMember member,
            CommandTable commands,
            Supplier<StreamApplier> applier) {
        ShardParts parts = new ShardParts(
                core.env(),
                core.diagnostics().stats(),
                core.dataset(),
                core.writePath(),
                core.memoryLimits(),
                commands,
                applier,
                member,
                replication,
                scheduler,
                snapshots,
                loop.tasks());
        InternalPassword password = member.control().password().orElseThrow();
        ShardLink.Connector connector = ShardChannel.connector(loop, core.env().latency(), password);
        ShardMember shard = new ShardMember(parts, core.cluster(), password, connector);
        member.connect(shard);
        HandoverRehearsal.start();
        PubSub pubSub = core.clientState().pubSub();
        return new Sharding(shard, Broadcast.start(parts, core.cluster(), pubSub, connector));
    }
}
