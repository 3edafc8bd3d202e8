package io.redisreplicaset.datanode.server.member;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.member.ReplicaSetMember;
import io.redisreplicaset.datanode.engine.port.ClientService;
import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.engine.replication.Replication;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.snapshot.Snapshots;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.LoadedHistory;
import io.redisreplicaset.datanode.membership.MembershipConfig;
import io.redisreplicaset.datanode.persistence.disk.Disks;
import io.redisreplicaset.datanode.server.files.PasswordFile;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.link.PeerLinks;
import io.redisreplicaset.datanode.transport.proxy.MasterPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/// The components that a data node needs to be part of a replica set: its failover state machine, its connections to
/// the other nodes, and its election state on disk.
///
/// @param restoredFor the replica set's id if the data directory was restored from a backup; otherwise empty
public record Membership(
        ReplicaSetMember member, PeerLinks peers, MasterPort masterPort, MetaFile disk, Optional<String> restoredFor) {
    /// The marker file that a backup restore leaves in the data directory.
    private static final String RESTORED = "restored";

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Creates the replica set components, if this node is configured as a member.
    ///
    /// @return empty if `replicaset-id` is not set
    /// @throws IOException another process has locked the directory, or `node.meta` is corrupt
    /// @throws ConfigException the replica set settings conflict
    public static Optional<Membership> configured(EngineCore core, MainEventLoop loop, Disks disks, Path directory)
            throws IOException, ConfigException {
        Settings settings = core.env().settings();
        String setId = settings.get(Directives.REPLICASET_ID);
        if (setId.isEmpty()) {
            if (core.cluster().isEnabled()) {
                throw new ConfigException("replicaset-shard: expected -1 on a node without replicaset-id, got "
                        + core.cluster().shard() + ". Use a RedisShardedSet for cluster mode");
            }
            for (var directive : List.of(
                    Directives.REPLICASET_MASTER_PORT,
                    Directives.REPLICASET_EXTERNAL_PORT,
                    Directives.REPLICASET_SENTINEL_PORT)) {
                long port = settings.getLong(directive);
                if (port != 0) {
                    throw new ConfigException(
                            directive.name() + ": expected 0 on a node without replicaset-id, got " + port);
                }
            }
            return Optional.empty();
        }
        if (!settings.get(Directives.REPLICA_OF).isNone()) {
            throw new ConfigException("replicaof: not allowed with replicaset-id, because the coordinator assigns each "
                    + "member's upstream");
        }
        requireOwnSentinelPort(settings);
        MembershipConfig config;
        try {
            config = config(settings, setId);
        } catch (IllegalArgumentException invalid) {
            throw new ConfigException("replicaset: " + invalid.getMessage());
        }
        applyDurability(settings);
        InternalPassword password = PasswordFile.internalPassword(settings);
        MetaFile disk = MetaFile.lock(disks.volume(Runnable::run), directory);
        disk.damage()
                .ifPresent(what -> core.env()
                        .log()
                        .warning("One of the two copies in node.meta is corrupt; using the other: " + what));
        ReplicaSetMember member = new ReplicaSetMember(core, config, password);
        String profileCopy = settings.get(Directives.REPLICASET_PROFILE_COPY);
        if (!profileCopy.isEmpty()) {
            member.connect(new SavedStateFiles(
                    profileCopy, disks.newWorker("saved-state"), core.env().log()::warning));
        }
        PeerLinks peers = new PeerLinks(loop, password, member.peers(), config);
        MasterPort masterPort = new MasterPort(loop, settings, password, member::masterRoute);
        Optional<String> restoredFor = Optional.of(setId).filter(_ -> Files.exists(directory.resolve(RESTORED)));
        restoredFor.ifPresent(_ -> core.dataset().runtimeState().slotRecord().acceptRestored());
        return Optional.of(new Membership(member, peers, masterPort, disk, restoredFor));
    }

    /// Forces `appendonly yes` and `appendfsync always` if the durability mode is `quorum-fsync`, which requires an
    /// fsync for every write.
    static void applyDurability(Settings settings) {
        if (settings.needsQuorumFsync()) {
            settings.set(Directives.APPEND_ONLY, true);
            settings.set(Directives.APPEND_FSYNC, "always");
            settings.set(Directives.NO_FSYNC_ON_REWRITE, false);
        }
    }

    private static void requireOwnSentinelPort(Settings settings) throws ConfigException {
        long port = settings.getLong(Directives.REPLICASET_SENTINEL_PORT);
        if (port != 0
                && (port == settings.getLong(Directives.PORT)
                        || port == settings.getLong(Directives.REPLICASET_MASTER_PORT))) {
            throw new ConfigException(
                    "replicaset-sentinel-port: must differ from port and replicaset-master-port, got " + port);
        }
    }

    private static MembershipConfig config(Settings settings, String setId) {
        return new MembershipConfig(
                setId,
                settings.get(Directives.REPLICASET_NAME),
                settings.needsQuorum(),
                settings.needsQuorumFsync(),
                settings.get(Directives.REPLICASET_ISOLATION).equals("close-writes"),
                settings.getLong(Directives.REPLICASET_ISOLATION_MILLIS) * NANOS_PER_MILLI,
                settings.getLong(Directives.REPLICASET_DETECTION_MILLIS) * NANOS_PER_MILLI);
    }

    /// Connects the failover logic to this node's replication, clients, snapshots and disk.
    ///
    /// @param mainThread runs tasks on the main thread
    public void connect(
            Replication replication, ClientService clients, Snapshots snapshots, Disks disks, Executor mainThread) {
        var memory = new ReplicaSetMember.MemberDisk(disk, disks.newWorker("meta-disk"), mainThread);
        member.connect(new ReplicaSetMember.Ports(
                memory, replication.memberReplication(), peers, masterPort, clients, snapshots));
    }

    /// Joins the replica set, once the data is loaded from disk.
    ///
    /// @param everyAckWasOnDisk whether the AOF shows that writes were acknowledged only after they reached the
    ///     disk
    /// @throws IllegalArgumentException the data directory belongs to another replica set
    public void boot(RdbMetadata facts, boolean everyAckWasOnDisk) {
        // A backup contains the election state of the replica set that made it. Ignore that state when restoring into a
        // different replica set, which starts its own replication history.
        Optional<HistoryMarker> marker = facts.marker()
                .map(HistoryMarker::parse)
                .filter(found -> restoredFor.map(found.setId()::equals).orElse(true));
        if (restoredFor.isPresent()) {
            member.beganWithBackup();
            if (marker.isEmpty()) {
                member.checkRestore();
            }
        }
        member.boot(
                disk.persisted(),
                new LoadedHistory(
                        marker,
                        facts.position().map(ReplicationPosition::replicationId),
                        facts.position().map(ReplicationPosition::offset).orElse(0L),
                        everyAckWasOnDisk));
    }
}
