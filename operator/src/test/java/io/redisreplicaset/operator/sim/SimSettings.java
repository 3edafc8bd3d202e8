package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.WriteFence;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/// The configuration of a simulated set and of its environment.
///
/// @param writeQuorum empty for a majority
/// @param persistent whether a deleted node keeps its disk
/// @param memory which data survives when a process is killed
/// @param linkTimeoutMillis the idle time after which a replication link is closed
/// @param quorumMillis how long a reply is held before its outcome is unknown
/// @param shutdownMillis how long a terminating node waits for a switchover
/// @param routesClients whether coordinators route new connections, as on Kubernetes; otherwise the labels do
record SimSettings(
        int replicas,
        Durability durability,
        OptionalInt writeQuorum,
        TopologyType topology,
        boolean persistent,
        Persistence memory,
        int coordinators,
        long detectionMillis,
        long isolationMillis,
        long linkTimeoutMillis,
        long quorumMillis,
        long shutdownMillis,
        long backlogBytes,
        boolean routesClients) {
    /// The data that survives when a process is killed.
    enum Persistence {
        /// The last snapshot, which is older than the node's last ack.
        SNAPSHOTS,
        /// An AOF that was written before each ack.
        LOG
    }

    static SimSettings of(int replicas, Durability durability) {
        return new SimSettings(
                replicas,
                durability,
                OptionalInt.empty(),
                TopologyType.STAR,
                true,
                Persistence.SNAPSHOTS,
                1,
                2_000,
                2_000,
                10_000,
                5_000,
                5_000,
                1 << 20,
                false);
    }

    static SimSettings drawn(SplittableRandom random) {
        int[] sizes = {1, 2, 3, 3, 3, 3, 3, 4, 5, 5, 5};
        int replicas = sizes[random.nextInt(sizes.length)];
        Durability durability = replicas >= 3 && random.nextInt(4) > 0 ? Durability.QUORUM : Durability.ASYNC;
        boolean hasOwnQuorum = durability == Durability.QUORUM && random.nextInt(3) == 0;
        long detection = random.nextInt(2) == 0 ? 1_000 : 2_000;
        return new SimSettings(
                replicas,
                durability,
                hasOwnQuorum ? OptionalInt.of(1 + random.nextInt(replicas)) : OptionalInt.empty(),
                random.nextInt(3) == 0 ? TopologyType.CHAIN : TopologyType.STAR,
                random.nextInt(3) > 0,
                random.nextInt(3) == 0 ? Persistence.LOG : Persistence.SNAPSHOTS,
                random.nextInt(3) == 0 ? 2 : 1,
                detection,
                detection * (1 + random.nextInt(2)),
                3_000 + random.nextInt(12_000),
                2_000 + random.nextInt(4_000),
                2_000 + random.nextInt(6_000),
                random.nextInt(3) == 0 ? 600 : 1 << 20,
                random.nextBoolean());
    }

    SimSettings with(TopologyType newTopology) {
        return of(newTopology, writeQuorum, memory, coordinators, linkTimeoutMillis, backlogBytes, routesClients);
    }

    SimSettings with(Persistence newMemory) {
        return of(topology, writeQuorum, newMemory, coordinators, linkTimeoutMillis, backlogBytes, routesClients);
    }

    SimSettings withoutVolumes() {
        return ofThreeOrMore(durability, false, memory);
    }

    SimSettings withWriteQuorum(int quorum) {
        return of(
                topology, OptionalInt.of(quorum), memory, coordinators, linkTimeoutMillis, backlogBytes, routesClients);
    }

    SimSettings withMajorityQuorum() {
        return of(topology, OptionalInt.empty(), memory, coordinators, linkTimeoutMillis, backlogBytes, routesClients);
    }

    SimSettings withCoordinators(int count) {
        return of(topology, writeQuorum, memory, count, linkTimeoutMillis, backlogBytes, routesClients);
    }

    SimSettings withLinkTimeout(long millis) {
        return of(topology, writeQuorum, memory, coordinators, millis, backlogBytes, routesClients);
    }

    SimSettings withBacklog(long bytes) {
        return of(topology, writeQuorum, memory, coordinators, linkTimeoutMillis, bytes, routesClients);
    }

    SimSettings routingClients() {
        return of(topology, writeQuorum, memory, coordinators, linkTimeoutMillis, backlogBytes, true);
    }

    private SimSettings of(
            TopologyType newTopology,
            OptionalInt quorum,
            Persistence newMemory,
            int coordinatorCount,
            long linkTimeout,
            long backlog,
            boolean leading) {
        return new SimSettings(
                replicas,
                durability,
                quorum,
                newTopology,
                persistent,
                newMemory,
                coordinatorCount,
                detectionMillis,
                isolationMillis,
                linkTimeout,
                quorumMillis,
                shutdownMillis,
                backlog,
                leading);
    }

    boolean holdsReplies() {
        return durability.waitsForQuorum();
    }

    /// Whether acks wait for fsync. If so, a [LogSide] determines which data survives a kill, instead of `memory`.
    boolean waitsForDisk() {
        return durability == Durability.QUORUM_FSYNC;
    }

    /// Returns these settings with durability QuorumFsync, persistent disks and at least three nodes.
    SimSettings fsynced() {
        return ofThreeOrMore(Durability.QUORUM_FSYNC, true, Persistence.SNAPSHOTS);
    }

    /// Returns these settings with durability Quorum, in a set that may also change to Async.
    SimSettings inQuorumMode() {
        return ofThreeOrMore(Durability.QUORUM, persistent, memory).withMajorityQuorum();
    }

    private SimSettings ofThreeOrMore(Durability mode, boolean keepsDisks, Persistence newMemory) {
        return new SimSettings(
                Math.max(3, replicas),
                mode,
                writeQuorum,
                topology,
                keepsDisks,
                newMemory,
                coordinators,
                detectionMillis,
                isolationMillis,
                linkTimeoutMillis,
                quorumMillis,
                shutdownMillis,
                backlogBytes,
                routesClients);
    }

    /// Mirrors the resource's default: with fewer than three nodes there is no majority to be isolated from.
    boolean closesWhenIsolated() {
        return replicas >= 3;
    }

    /// The busy timeout: 10 s by default, so that runs of half a minute reach it.
    long busyMillis() {
        return 5 * detectionMillis;
    }

    SetIntent intent() {
        return new SetIntent(
                "n",
                replicas,
                durability,
                writeQuorum,
                topology,
                Duration.ofMillis(detectionMillis),
                Duration.ofMillis(busyMillis()),
                persistent ? StorageKind.VOLUMES : StorageKind.EMPTY_DIR,
                true,
                false,
                "r1",
                Optional.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                false,
                MaintenanceIntent.DEFAULT,
                false,
                false,
                false,
                WriteFence.NONE,
                Optional.empty());
    }

    /// The same set as a tree of seven.
    SimSettings asTree() {
        return new SimSettings(
                7,
                durability,
                writeQuorum,
                TopologyType.TREE,
                persistent,
                memory,
                coordinators,
                detectionMillis,
                isolationMillis,
                linkTimeoutMillis,
                quorumMillis,
                shutdownMillis,
                backlogBytes,
                routesClients);
    }
}
