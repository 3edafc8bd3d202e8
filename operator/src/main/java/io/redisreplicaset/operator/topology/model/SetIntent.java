package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.TopologyType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// The desired state of a replica set, with all defaults resolved.
///
/// @param writeQuorum how many nodes must hold a write to commit it; empty for a majority. Only simulation tests set
///     it, to try other quorums
/// @param busyTimeout how long one command may block a data node; at least `detectionTimeout`
/// @param failoverEnabled if false, a dead master is reported but not replaced
/// @param revision the hash of the desired pod spec
/// @param switchoverTo the data node that the user requested as master
/// @param allowDataLoss the epoch for which the user approved data loss
/// @param acceptDataLossAfter how long a blocked election waits for that approval; empty for no limit
/// @param hasOwnConfig whether the user supplied configuration, which data nodes may reject
/// @param isRestored whether the first data node loads a backup
/// @param isShard whether the replica set belongs to a sharded set
/// @param followsSource whether it replicates an external server, and so acknowledges no writes of its own
/// @param namespace empty outside Kubernetes
/// @param selfElection `spec.failover.selfElection`
public record SetIntent(
        String setName,
        int replicas,
        Durability durability,
        OptionalInt writeQuorum,
        TopologyType topology,
        Duration detectionTimeout,
        Duration busyTimeout,
        StorageKind disks,
        boolean failoverEnabled,
        boolean selfElection,
        String revision,
        Optional<String> switchoverTo,
        OptionalLong allowDataLoss,
        Optional<Duration> acceptDataLossAfter,
        boolean hasOwnConfig,
        MaintenanceIntent maintenance,
        boolean isRestored,
        boolean isShard,
        boolean followsSource,
        WriteFence writeFence,
        Optional<String> namespace) {
    public SetIntent {
        if (replicas < 1) {
            throw new IllegalArgumentException("replicas: expected 1 or more, got " + replicas);
        }
    }

    /// Whether the voters should be able to elect a master without the operator.
    public boolean wantsPermit() {
        return selfElection && failoverEnabled && !maintenance.hibernated();
    }

    public NetworkDeadlines deadlines() {
        return new NetworkDeadlines(detectionTimeout);
    }

    public SetIntent with(MaintenanceIntent other) {
        return with(replicas, disks, other, isRestored, writeFence, namespace);
    }

    public SetIntent with(WriteFence other) {
        return with(replicas, disks, maintenance, isRestored, other, namespace);
    }

    public SetIntent withReplicas(int count) {
        return with(count, disks, maintenance, isRestored, writeFence, namespace);
    }

    public SetIntent restored(boolean fromBackup) {
        return with(replicas, disks, maintenance, fromBackup, writeFence, namespace);
    }

    /// Returns the intent for local processes, whose data directories survive restarts regardless of the spec.
    public SetIntent local() {
        return with(
                replicas,
                isCache() ? StorageKind.LOCAL_DIRECTORIES : StorageKind.VOLUMES,
                maintenance,
                isRestored,
                writeFence,
                Optional.empty());
    }

    private SetIntent with(
            int replicas,
            StorageKind disks,
            MaintenanceIntent maintenance,
            boolean isRestored,
            WriteFence writeFence,
            Optional<String> namespace) {
        return new SetIntent(
                setName,
                replicas,
                durability,
                writeQuorum,
                topology,
                detectionTimeout,
                busyTimeout,
                disks,
                failoverEnabled,
                selfElection,
                revision,
                switchoverTo,
                allowDataLoss,
                acceptDataLossAfter,
                hasOwnConfig,
                maintenance,
                isRestored,
                isShard,
                followsSource,
                writeFence,
                namespace);
    }

    /// Whether the data node is neither scaled away nor fenced.
    public boolean isInService(String name) {
        return wants(name) && !fences(name);
    }

    public boolean fences(String name) {
        return maintenance.fencedNodes().contains(name);
    }

    /// Whether a verification has found that the data node's data differs.
    public boolean isMismatched(String name) {
        return maintenance.mismatchedNodes().contains(name);
    }

    /// Whether a scale-down to the desired data nodes would leave only mismatched data.
    public boolean wantsOnlyMismatched() {
        return !maintenance.mismatchedNodes().isEmpty()
                && maintenance.mismatchedNodes().containsAll(names());
    }

    /// Whether a deleted and re-created data node gets its disk back.
    public boolean persistent() {
        return disks.outliveNodes();
    }

    /// Whether the replica set is only a cache. If it loses all its data, it restarts empty without asking the user
    /// for approval.
    public boolean isCache() {
        return disks.holdCache();
    }

    /// Returns the names of the desired data nodes, by ordinal.
    public List<String> names() {
        List<String> names = new ArrayList<>(replicas);
        for (int ordinal = 0; ordinal < replicas; ordinal++) {
            names.add(name(ordinal));
        }
        return names;
    }

    public String name(int ordinal) {
        return setName + "-" + ordinal;
    }

    public boolean wants(String name) {
        for (int ordinal = 0; ordinal < replicas; ordinal++) {
            if (name(ordinal).equals(name)) {
                return true;
            }
        }
        return false;
    }

    /// Returns how many of the given number of voting nodes must hold a write to commit it. With asynchronous
    /// replication this is always a majority, and only changes to the list of voting nodes wait for it.
    public int writeQuorumOf(int voters) {
        int majority = voters / 2 + 1;
        return durability == Durability.ASYNC
                ? majority
                : Math.clamp(writeQuorum.orElse(majority), 1, Math.max(1, voters));
    }

    public VoterGroup groupOf(List<Voter> voters) {
        return new VoterGroup(voters, writeQuorumOf(voters.size()));
    }

    /// Parses the ordinal after the last dash of a data node's name.
    public static int ordinalOf(String name) {
        return Integer.parseInt(name, name.lastIndexOf('-') + 1, name.length(), 10);
    }
}
