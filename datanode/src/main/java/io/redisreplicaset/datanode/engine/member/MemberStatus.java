package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Certificates;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.engine.replication.MemberReplication;
import io.redisreplicaset.datanode.engine.source.SourceReport;
import io.redisreplicaset.datanode.engine.state.CpuState;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.engine.state.LoadProgress;
import io.redisreplicaset.datanode.engine.state.TypesRecord;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.membership.HeardMaster;
import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.PeerStatus;
import io.redisreplicaset.datanode.membership.Permit;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.persistence.disk.DisplacedFiles;
import io.redisreplicaset.datanode.replication.BacklogReport;
import io.redisreplicaset.datanode.replication.FullSyncLog;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.resp.ServerVersion;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Builds the reply to REPLICASET STATUS: this node's role, replication state and health. See
/// `docs/development/node-protocol.md`.
final class MemberStatus {
    private MemberStatus() {}

    /// Two times for measuring how long a failover took: when this node last heard from the old master, and how
    /// long it has been serving as the new one.
    record Timing(HeardMaster heardMaster, long servingMillis) {}

    static void write(
            RespWriter reply,
            MembershipStatus status,
            Optional<Permit> permit,
            Timing timing,
            Settings settings,
            Diagnostics diagnostics,
            Dataset dataset,
            MemoryUse memoryUse,
            Optional<RestoreCheck> restore,
            MemberReplication replication,
            BacklogReport backlog,
            DiskReport disk,
            Optional<SourceReport> source) {
        MapWriter fields = new MapWriter(reply);
        fields.text("setId", status.setId());
        fields.text("nodeId", status.nodeId());
        fields.text("name", status.name());
        fields.text("runId", diagnostics.identity().runId());
        fields.text("version", ServerVersion.ours());
        fields.texts("types", TypesRecord.OF_THIS_RELEASE.names());
        heldTypes(fields, dataset.keyspace());
        fields.text("role", status.role().word());
        fields.integer("promisedEpoch", status.promisedEpoch());
        fields.text("promisedTo", status.promisedTo());
        fields.integer("permitLimit", permit.map(Permit::limit).orElse(0L));
        fields.flag("permitRenewable", true);
        fields.flag("canPromoteYielded", true);
        if (permit.filter(Permit::isSuspended).isPresent()) {
            fields.flag("permitSuspended", true);
        }
        fields.integer("epoch", status.epoch());
        fields.integer("historyEpoch", status.historyEpoch());
        fields.integer("rootEpoch", status.rootEpoch());
        fields.texts("voters", status.voters());
        fields.integer("writeQuorum", status.writeQuorum());
        fields.integer("committedEpoch", status.committedEpoch());
        fields.integer("committedOffset", status.committedOffset());
        fields.text("replid", replication.replicationId());
        fields.text("replid2", replication.secondReplicationId());
        fields.integer("secondOffset", replication.secondOffset());
        fields.integer("offset", status.offset());
        fields.flag("intact", status.intact());
        fields.flag("empty", !dataset.holdsData() && !dataset.state().hasUnloadedFiles());
        fields.flag("loading", dataset.state().isLoading());
        fields.integer("loadedPercent", loadedPercent(dataset.state(), dataset.loadProgress()));
        fields.text(
                "upstream",
                status.upstream().map(up -> up.host() + ":" + up.port()).orElse(""));
        LinkReport link = replication.link();
        fields.text("linkStatus", link.status());
        fields.integer("linkDownMs", link.unreachableMillis());
        fields.flag("synced", link.isSynced() && !disk.lacksBase());
        if (status.catchingUp()) {
            fields.flag("catchingUp", true);
        }
        fields.text("upstreamError", link.failure());
        fields.flag("writesOpen", status.writesOpen());
        if (status.writesOpen() && replication.lacksGoodReplicas()) {
            fields.flag("lacksReplicas", true);
        }
        fields.flag("paused", status.paused());
        fields.flag("shuttingDown", status.shuttingDown());
        fields.integer("priority", settings.getLong(Directives.REPLICA_PRIORITY));
        fields.text("durability", settings.get(Directives.REPLICASET_DURABILITY));
        fields.flag("canPromise", disk.canPromise());
        fields.text("diskError", disk.error());
        fields.flag("awaitsDisk", disk.isAwaited());
        if (disk.awaitsSave()) {
            fields.flag("awaitsSave", true);
        }
        if (disk.awaitsCutover()) {
            fields.flag("awaitsCutover", true);
        }
        if (!replication.displacedCopies().isEmpty()) {
            displaced(fields.field("displaced"), replication.displacedCopies());
        }
        fields.integer("diskBytes", disk.space().totalBytes());
        fields.integer("diskUsedPercent", disk.space().usedPercent());
        fields.integer("savedPercent", disk.savedPercent());
        fields.integer("heardMasterEpoch", timing.heardMaster().epoch());
        fields.integer("heardMasterMs", timing.heardMaster().agoMillis());
        fields.integer("servingMs", timing.servingMillis());
        fields.integer("usedMemory", memoryUse.usedBytes());
        fields.integer("maxMemory", memoryUse.maxBytes());
        fields.integer("configuredMaxMemory", memoryUse.configuredBytes());
        fields.integer("memoryLimit", memoryUse.containerLimitBytes());
        fields.flag("memoryFull", memoryUse.isFull());
        fields.text("maxMemoryPolicy", settings.get(Directives.MAX_MEMORY_POLICY));
        cpu(fields, diagnostics.cpu());
        restore.ifPresent(check -> check.write(fields, status.role() == Role.MASTER));
        certificates(fields, diagnostics.identity().certificates());
        fields.texts("runtimeSettings", diagnostics.runtimeChanges().settings());
        fields.texts("runtimeUsers", diagnostics.runtimeChanges().users());
        replicas(fields.field("replicas"), replication);
        peers(fields.field("peers"), status.peers());
        fullSyncs(fields.field("fullSyncs"), diagnostics.stats().fullSyncLog().syncs());
        fields.integer("backlogSeconds", backlog.reachSeconds());
        fields.text("backlogError", backlog.diskError());
        fields.text("throttledBy", backlog.throttledBy());
        fields.integer("dirMaxSize", settings.getLong(Directives.DIR_MAX_BYTES));
        if (settings.getLong(Directives.REPLICASET_SHARD) >= 0) {
            fields.integer("shard", settings.getLong(Directives.REPLICASET_SHARD));
        }
        source.ifPresent(report -> report.write(fields));
        List<String> leftBehind = status.role() == Role.MASTER
                ? dataset.runtimeState().leftBehind().describe()
                : List.of();
        if (!leftBehind.isEmpty()) {
            fields.texts("leftBehind", leftBehind);
        }
        fields.end();
    }

    private static int loadedPercent(DatasetState datasetState, LoadProgress loadProgress) {
        int percent = loadProgress.percent();
        boolean hasNotBegun = datasetState.isLoading() && percent == 100;
        return hasNotBegun ? 0 : percent;
    }

    private static void heldTypes(MapWriter fields, Keyspace keyspace) {
        List<String> held = new ArrayList<>();
        for (ExtendedType type : ExtendedTypes.all()) {
            if (keyspace.holds(type)) {
                held.add(type.capability());
            }
        }
        if (!held.isEmpty()) {
            fields.texts("heldTypes", held);
        }
    }

    private static void cpu(MapWriter fields, CpuState cpu) {
        if (!cpu.report().limit().isNone()) {
            fields.integer("cpuLimit", cpu.report().limit().millicores());
            fields.flag("cpuLimitTooLow", cpu.report().isLimitTooLow());
        }
        if (cpu.warmUp() != CpuState.WarmUp.NONE) {
            fields.text("warmUp", cpu.warmUp().name().toLowerCase(Locale.ROOT));
        }
    }

    private static void certificates(MapWriter fields, Certificates certificates) {
        fields.text("tlsCertificate", certificates.own());
        fields.texts("tlsAuthorities", certificates.authorities());
    }

    private static void replicas(RespWriter reply, MemberReplication replication) {
        List<MemberReplication.AttachedReplica> attached = new ArrayList<>();
        replication.attachedReplicas().forEach(attached::add);
        reply.array(attached.size());
        for (MemberReplication.AttachedReplica replica : attached) {
            reply.array(3);
            reply.bulk(replica.nodeId());
            reply.bulk(replica.address());
            reply.integer(replica.ackedOffset());
        }
    }

    private static void fullSyncs(RespWriter reply, List<FullSyncLog.Sync> syncs) {
        reply.array(syncs.size());
        for (FullSyncLog.Sync sync : syncs) {
            reply.array(4);
            reply.bulk(sync.replica());
            reply.bulk(sync.reason().word());
            reply.integer(sync.attempts());
            reply.integer(sync.unixMillis());
        }
    }

    private static void displaced(RespWriter reply, List<DisplacedFiles.Copy> copies) {
        reply.array(copies.size());
        for (DisplacedFiles.Copy copy : copies) {
            reply.array(2);
            reply.bulk(copy.name());
            reply.integer(copy.epoch());
        }
    }

    private static void peers(RespWriter reply, List<PeerStatus> peers) {
        reply.array(peers.size());
        for (PeerStatus peer : peers) {
            reply.array(9);
            reply.bulk(peer.address().name());
            reply.bulk(peer.address().host() + ":" + peer.address().port());
            reply.bulk(peer.nodeId());
            reply.integer(peer.connected() ? 1 : 0);
            reply.integer(peer.heardMillis());
            reply.integer(peer.promisedEpoch());
            reply.bulk(peer.role());
            reply.integer(peer.epoch());
            reply.integer(peer.isStalledMaster() ? 1 : 0);
        }
    }

    /// Lines for INFO, section `replicaset`.
    static void describe(InfoLines lines, MembershipStatus status) {
        lines.add("set_id", status.setId())
                .add("node_id", status.nodeId())
                .add("node_name", status.name())
                .add("set_role", status.role().word())
                .add("promised_epoch", status.promisedEpoch())
                .add("epoch", status.epoch())
                .add("history_epoch", status.historyEpoch())
                .add("voters", status.voters().size())
                .add("write_quorum", status.writeQuorum())
                .add("committed_epoch", status.committedEpoch())
                .add("committed_offset", status.committedOffset())
                .add("intact", status.intact())
                .add("writes_open", status.writesOpen())
                .add("peers", status.peers().size());
    }
}
