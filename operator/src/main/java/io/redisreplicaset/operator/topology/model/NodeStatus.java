package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongPredicate;

/// The fields of a data node's `REPLICASET STATUS` reply that the operator uses. See
/// `docs/development/node-protocol.md` for their meaning, and `NodeStatusReader` for the defaults of missing fields.
///
/// @param epoch the epoch under which the node is master or replicates
/// @param shuttingDown whether it is requesting a switchover in order to shut down, or has stopped
/// @param priority `replica-priority`: see [#priorityRank]
/// @param durability the durability mode that the node runs with; empty if not reported
/// @param shard the index of its shard; empty unless the node runs in cluster mode
public record NodeStatus(
        String nodeId,
        String runId,
        NodeRole role,
        long epoch,
        Promise promise,
        History history,
        Writes writes,
        Link link,
        Disk disk,
        boolean shuttingDown,
        int priority,
        List<PeerReport> peers,
        Certificates certificates,
        SourceReport source,
        Timing timing,
        Memory memory,
        Activity activity,
        Optional<Durability> durability,
        RuntimeChanges runtimeChanges,
        OptionalInt shard,
        ReplicationReport replication,
        CpuStatus cpu) {
    /// `used_memory` and the `maxmemory` in force, in bytes. Used for reports only.
    ///
    /// @param budget empty for a release that does not report it
    /// @param restored present if this process started from a restore
    public record Memory(
            long usedBytes, long maxBytes, Optional<MemoryBudget> budget, Optional<RestoredKeys> restored) {
        /// For older releases, which do not report memory usage.
        public static final Memory UNKNOWN = new Memory(0, 0, Optional.empty());

        public Memory(long usedBytes, long maxBytes, Optional<MemoryBudget> budget) {
            this(usedBytes, maxBytes, budget, Optional.empty());
        }

        public boolean isFull() {
            return budget.filter(MemoryBudget::isFull).isPresent();
        }

        public String policy() {
            return budget.map(MemoryBudget::policy).orElse("");
        }

        public Memory asFull() {
            return new Memory(
                    usedBytes,
                    maxBytes,
                    budget.map(known ->
                            new MemoryBudget(known.configuredBytes(), known.limitBytes(), known.policy(), true)),
                    restored);
        }
    }

    /// The memory limits of a data node.
    ///
    /// @param configuredBytes the `maxmemory` directive; 0 if it is not set
    /// @param limitBytes the container's memory limit; 0 without one
    /// @param policy `maxmemory-policy`; empty for a release that does not report it
    /// @param isFull whether commands that add data are rejected, or recently were: see `FullMemoryHold`
    public record MemoryBudget(long configuredBytes, long limitBytes, String policy, boolean isFull) {}

    /// A data node's vote, stored on disk as in Raft. After voting, the node refuses any epoch older than `epoch`. `to`
    /// is the operator process that requested the vote.
    ///
    /// @param permit empty for a release without self-election
    public record Promise(long epoch, String to, Optional<HeldPermit> permit) {
        public Promise(long epoch, String to) {
            this(epoch, to, Optional.empty());
        }
    }

    /// The last permit for self-election that a data node accepted.
    ///
    /// @param limit 0 for none
    /// @param isRenewable whether the data node's release accepts the next permit with `FENCE`
    public record HeldPermit(long limit, boolean isSuspended, boolean isRenewable) {}

    /// The entry that each newly elected master writes to the replication stream. The last one in a node's data
    /// shows which master that data came from.
    ///
    /// @param epoch that master's epoch; 0 if the node has no such entry
    /// @param rootEpoch the epoch at which this data set started out empty
    public record Marker(long epoch, long rootEpoch, List<String> voters, int writeQuorum) {
        public Marker {
            voters = List.copyOf(voters);
        }
    }

    /// The state of a data node's data, including its replication offset.
    ///
    /// @param intact whether the node is certain to still have every write that it acknowledged; a crash can make
    ///     this false
    /// @param loadedPercent loading progress in steps of 10; 100 when fully loaded
    public record History(Marker marker, long offset, boolean intact, boolean empty, int loadedPercent) {}

    /// Whether the data node accepts, pauses or rejects client writes.
    ///
    /// @param committedEpoch the latest epoch in which this node was master and a quorum
    ///     acknowledged its promotion
    /// @param lacksReplicas whether `min-replicas-to-write` is not met
    public record Writes(boolean open, boolean paused, long committedEpoch, boolean lacksReplicas) {}

    /// The state of a data node's replication link.
    ///
    /// @param upstream the `host:port` that it replicates from, or was told to replicate from
    /// @param downMillis time since the link was last up; -1 if it is up
    /// @param synced whether the link is up, and the replica has caught up with the master on it
    /// @param error why it failed to apply the replication stream, worded so that the node's name can be put in
    ///     front; empty if there was no failure in the last ten minutes
    public record Link(Optional<String> upstream, LinkStatus status, long downMillis, boolean synced, String error) {}

    /// The state of a data node's disk.
    ///
    /// @param canPromise whether the node can write an election vote to disk, which works even on a full disk
    /// @param error the disk error message; empty if the disk is healthy
    /// @param isAwaited in `QuorumFsync` mode, whether some writes still await fsync and so do not count yet
    /// @param awaitsSave whether the data of its last full sync has yet to reach the disk
    /// @param awaitsCutover whether a cut-over to its set has yet to happen, or to reach the disk
    /// @param savedPercent progress of a long save in steps of 10; 100 if none is running
    public record Disk(
            boolean canPromise,
            String error,
            boolean isAwaited,
            boolean awaitsSave,
            boolean awaitsCutover,
            int savedPercent,
            DiskSpace space) {}

    /// Times measured by a data node, used only to report how long a failover took.
    ///
    /// @param heardMasterEpoch the epoch of the newest master that answered this process's heartbeats; 0
    ///     for none
    /// @param heardMasterMillis time since that master's last reply
    /// @param servingMillis time since this node could first acknowledge a write as master; -1 if it cannot, or if
    ///     not reported
    public record Timing(long heardMasterEpoch, long heardMasterMillis, long servingMillis) {
        public static final Timing NONE = new Timing(0, -1, -1);
    }

    /// The SHA-256 fingerprints of the certificate that the data node presents and of those that it trusts.
    public record Certificates(String own, List<String> trusted) {
        public static final Certificates NONE = new Certificates("", List.of());

        public Certificates {
            trusted = List.copyOf(trusted);
        }
    }

    public NodeStatus {
        peers = List.copyOf(peers);
    }

    public long promisedEpoch() {
        return promise.epoch;
    }

    public long permitLimit() {
        return promise.permit.map(HeldPermit::limit).orElse(0L);
    }

    /// Whether this is a master that the voters elected without the operator.
    public boolean isSelfElected() {
        return role == NodeRole.MASTER && promise.to.equals("candidate:" + nodeId);
    }

    public long historyEpoch() {
        return history.marker.epoch;
    }

    public long rootEpoch() {
        return history.marker.rootEpoch;
    }

    public boolean intact() {
        return history.intact;
    }

    public boolean canPromise() {
        return disk.canPromise;
    }

    /// `replica-priority 0`: it is master only while no other data node can be.
    public boolean isLastResort() {
        return priority == 0;
    }

    /// Ranks the data node as a master candidate by `replica-priority`. Lower is better; priority 0 ranks last.
    public long priorityRank() {
        return isLastResort() ? Long.MAX_VALUE : priority;
    }

    public NodeStatus with(Activity other) {
        return with(memory, other);
    }

    public NodeStatus with(Memory other) {
        return with(other, activity);
    }

    private NodeStatus with(Memory newMemory, Activity newActivity) {
        return new NodeStatus(
                nodeId,
                runId,
                role,
                epoch,
                promise,
                history,
                writes,
                link,
                disk,
                shuttingDown,
                priority,
                peers,
                certificates,
                source,
                timing,
                newMemory,
                newActivity,
                durability,
                runtimeChanges,
                shard,
                replication,
                cpu);
    }

    public HistoryPosition position() {
        return new HistoryPosition(historyEpoch(), history.offset);
    }

    /// Returns the highest epoch that this node has voted in, is running in, has data from, or has a permit for.
    public long highestEpoch() {
        return Math.max(Math.max(promisedEpoch(), permitLimit()), Math.max(epoch, historyEpoch()));
    }

    /// Whether this node knows of an epoch that matches the predicate. Checks its own highest epoch, and those in which
    /// its peers last voted.
    boolean knowsOfEpoch(LongPredicate wanted) {
        for (PeerReport peer : peers) {
            if (wanted.test(peer.promisedEpoch())) {
                return true;
            }
        }
        return wanted.test(highestEpoch());
    }

    /// Whether `node.meta` has the epoch of the data. A replica acknowledges no write of that epoch before.
    public boolean hasStoredItsEpoch() {
        return promisedEpoch() >= historyEpoch();
    }

    public boolean hasPromised(long wantedEpoch, String coordinator) {
        return promise.epoch == wantedEpoch && promise.to.equals(coordinator);
    }

    public boolean isMasterOf(long wantedEpoch) {
        return role == NodeRole.MASTER && epoch == wantedEpoch;
    }

    /// Whether this node became master in the election `wantedEpoch` and has not been demoted since. Still true if
    /// it has only stopped accepting writes for a later election.
    public boolean isUnbrokenMasterOf(long wantedEpoch) {
        return wantedEpoch > 0 && epoch == wantedEpoch && (role == NodeRole.MASTER || role == NodeRole.FENCED);
    }

    /// Whether this node has been used before: it holds data, or it has been a master or replica of a data set that
    /// is still empty.
    public boolean hasHistory() {
        return rootEpoch() > 0 || !history.empty;
    }

    /// Whether this master rejects writes because too few voters answer its heartbeats.
    public boolean lacksMajority() {
        return !writes.open && !writes.paused && !source.stage().isReadOnly();
    }

    public boolean awaitsSave() {
        return disk.awaitsSave;
    }

    public boolean hasHealthyDisk() {
        return disk.error.isEmpty();
    }

    /// Whether this replica failed to apply a write from its master. Its release or settings differ, so the failure may
    /// recur at any time.
    public boolean hasFailedToApply() {
        return !link.error.isEmpty();
    }

    public Optional<PeerReport> peer(String name) {
        for (PeerReport peer : peers) {
            if (peer.name().equals(name)) {
                return Optional.of(peer);
            }
        }
        return Optional.empty();
    }
}
