package io.redisreplicaset.datanode.engine.master;

import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadataSource;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFailure;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.state.Functions;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import io.redisreplicaset.datanode.replication.master.ReplicaSession;
import io.redisreplicaset.datanode.replication.master.SnapshotSharing;
import io.redisreplicaset.datanode.replication.master.SnapshotSharing.Policy;
import io.redisreplicaset.datanode.replication.master.SnapshotSharing.Waiting;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs full syncs. Waiting replicas share the next snapshot, whatever it was started for. [SnapshotSharing] decides
/// when to start one just for them.
///
/// A snapshot has the replication offset at which it began. The stream is retained from there for each replica that
/// receives it.
public final class ReplicaSnapshots implements SnapshotScheduler.User {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final Environment env;
    private final NodeStats stats;
    private final Functions functions;
    private final ReplicationLineage lineage;
    private final ReplicaRegistry roster;
    private final SnapshotScheduler snapshotScheduler;
    private final RdbMetadataSource facts;

    /// The full syncs in progress. Each group consists of the replicas that receive the same RDB.
    private final List<ReplicaGroup> groups = new ArrayList<>();

    /// The replicas that receive the RDB being written now; null if there are none.
    private @Nullable ReplicaGroup present;

    private Runnable save;

    /// @param facts supplies the replication metadata for new snapshots
    public ReplicaSnapshots(
            Environment env,
            NodeStats stats,
            Functions functions,
            ReplicationLineage lineage,
            ReplicaRegistry roster,
            SnapshotScheduler snapshotScheduler,
            RdbMetadataSource facts) {
        this.env = env;
        this.stats = stats;
        this.functions = functions;
        this.lineage = lineage;
        this.roster = roster;
        this.snapshotScheduler = snapshotScheduler;
        this.facts = facts;
        this.save = () -> snapshotScheduler.begin(facts);
        snapshotScheduler.register(this);
        roster.onTransferAbandoned(this::cancelTransfer);
    }

    /// Sets how a background save is started for a full sync.
    ///
    /// @param backgroundSave starts a snapshot that is also kept as this node's RDB file
    public void savesBy(Runnable backgroundSave) {
        save = backgroundSave;
    }

    /// Advances all RDB transfers, and starts a snapshot if one is due.
    ///
    /// @param commitOffset a standby's transfer waits until this has reached the snapshot's offset
    public void serve(long commitOffset, long nowNanos) {
        if (!groups.isEmpty()) {
            advanceTransfers(commitOffset);
            waiting(false).forEach(this::joinLate);
        }
        waiting(true).forEach(this::sendKeyless);
        List<ReplicaPeer> waiting = waiting(false);
        if (waiting.isEmpty()) {
            return;
        }
        if (waiting.stream().anyMatch(replica -> replica.hello != null)) {
            snapshotScheduler.preempt("a replica needs a full sync");
        }
        if (!SnapshotSharing.mayJoin(groups.size()) && !waiting.stream().allMatch(ReplicaPeer::isStandby)) {
            dropStandbysThatAwaitCommit(commitOffset);
        }
        if (!SnapshotSharing.mayJoin(groups.size())) {
            dropStalledBackup(nowNanos);
        }
        List<Waiting> times = waiting.stream()
                .map(replica -> new Waiting(replica.supportsEof, replica.waitingSinceNanos()))
                .toList();
        if (snapshotScheduler.mayBegin(nowNanos) && SnapshotSharing.isDue(times, groups.size(), policy(), nowNanos)) {
            begin();
        }
    }

    /// Frees the snapshots that standbys cannot receive yet. Their wait has no timeout, and the commit may depend on
    /// the full sync of a member.
    private void dropStandbysThatAwaitCommit(long commitOffset) {
        for (ReplicaGroup group : List.copyOf(groups)) {
            for (FullSyncTransfer fullSync : group.transfers()) {
                ReplicaPeer replica = fullSync.replica();
                if (awaitsCommit(replica, group, commitOffset)) {
                    env.log()
                            .warning("Disconnecting standby " + replica.name()
                                    + ": its snapshot is not committed, and another full sync is waiting");
                    roster.drop(replica);
                }
            }
        }
    }

    private static boolean awaitsCommit(ReplicaPeer replica, ReplicaGroup group, long commitOffset) {
        long offset = group.nextOffset() - 1;
        return replica.limit(offset, commitOffset) < offset;
    }

    /// Applies `repl-timeout` to one backup if backups hold every snapshot in transfer. A hung store or a
    /// vanished Job would otherwise block full syncs for a backup's much longer timeout.
    private void dropStalledBackup(long nowNanos) {
        if (!groups.stream().allMatch(group -> backups(group).findAny().isPresent())) {
            return;
        }
        long timeoutNanos = env.settings().getLong(Directives.REPL_TIMEOUT_SECONDS) * NANOS_PER_SECOND;
        groups.stream()
                .flatMap(ReplicaSnapshots::backups)
                .filter(backup -> backup.isStalled(timeoutNanos, nowNanos))
                .findFirst()
                .ifPresent(backup -> {
                    env.log()
                            .warning(
                                    "Disconnecting stalled backup " + backup.name() + ": another full sync is waiting");
                    roster.drop(backup);
                });
    }

    private static Stream<ReplicaPeer> backups(ReplicaGroup group) {
        return group.transfers().stream().map(FullSyncTransfer::replica).filter(ReplicaPeer::isBackup);
    }

    /// Starts a snapshot for a full sync. If the sync is disk-based and save points are configured, the snapshot
    /// also serves as a BGSAVE.
    private void begin() {
        if (policy().whileWritten() || env.settings().get(Directives.SAVE).isEmpty()) {
            snapshotScheduler.begin(facts);
        } else {
            save.run();
        }
    }

    /// Lets a replica that has just connected reuse the RDB already being written for a disk-based sync, which
    /// starts without waiting for more replicas.
    ///
    /// Nodes of the replica set never do this, because their data may be newer than that RDB. Nor do tools such as
    /// `redis-cli --rdb`, which expect current data.
    private void joinLate(ReplicaPeer replica) {
        ReplicaGroup group = present;
        boolean takesOlder = replica.hello == null && !replica.wantsSnapshotOnly && !policy().whileWritten();
        if (takesOlder
                && group != null
                && group.keepsStream()
                && roster.features()
                        .obstacleToResume(replica, group.nextOffset())
                        .isEmpty()) {
            env.log().notice("Replica " + replica.name() + " shares the snapshot that is being written");
            add(replica, group);
        }
    }

    private void add(ReplicaPeer replica, ReplicaGroup group) {
        group.add(env, stats, replica, policy().isSentWhileWritten(replica.supportsEof));
        startStreamAt(replica, group.nextOffset());
    }

    /// The replicas that wait for a full sync to start. This runs in every event-loop iteration, so it avoids
    /// allocating when there are none.
    private List<ReplicaPeer> waiting(boolean withoutKeys) {
        List<ReplicaPeer> waiting = List.of();
        for (int i = 0; i < roster.attached().size(); i++) {
            ReplicaPeer peer = roster.attached().get(i);
            boolean isUnserved =
                    peer.attachedSession().phase() == ReplicaSession.Phase.AWAITING_SNAPSHOT && peer.transfer() == null;
            if (isUnserved && peer.wantsNoKeys == withoutKeys) {
                waiting = waiting.isEmpty() ? new ArrayList<>() : waiting;
                waiting.add(peer);
            }
        }
        return waiting;
    }

    private Policy policy() {
        Settings settings = env.settings();
        return new Policy(
                settings.isOn(Directives.REPL_DISKLESS_SYNC),
                settings.getLong(Directives.REPL_DISKLESS_SYNC_DELAY_SECONDS) * NANOS_PER_SECOND,
                settings.getLong(Directives.REPL_DISKLESS_SYNC_MAX_REPLICAS));
    }

    /// Marks the client as the backup Job of a sharded set, and returns whether its snapshot would begin at once.
    public boolean prepareCut(Client client, long nowNanos) {
        ReplicaPeer peer = roster.peer(client);
        peer.isCut = true;
        peer.wantsSnapshotOnly = true;
        return snapshotScheduler.mayBegin(nowNanos) && SnapshotSharing.mayJoin(groups.size());
    }

    /// The disk space of the RDBs that exist only for their transfer.
    public long unlinkedBytes() {
        return groups.stream().mapToLong(ReplicaGroup::unlinkedBytes).sum();
    }

    /// Whether no RDB transfer is in progress.
    public boolean isIdle() {
        return groups.isEmpty();
    }

    @Override
    public boolean isSending() {
        return groups.stream().anyMatch(group -> group.count(true) > 0);
    }

    // ---- Attaching replicas to a snapshot, and handling its result

    @Override
    public boolean needsDigest() {
        return present != null && backups(present).findAny().isPresent();
    }

    @Override
    public boolean joins(SharedSnapshotFile file) {
        List<ReplicaPeer> waiting = SnapshotSharing.mayJoin(groups.size()) ? waiting(false) : List.of();
        if (waiting.isEmpty()) {
            return false;
        }
        lineage.streamIsJoined();
        ReplicaGroup group = new ReplicaGroup(file, lineage.offset() + 1);
        waiting.forEach(replica -> add(replica, group));
        groups.add(group);
        present = group;
        announce(group.count(true), group.count(false));
        return true;
    }

    /// Redis's test suite waits for these log lines. They name a pid although nothing is forked.
    private void announce(long whileWritten, long diskBased) {
        if (whileWritten > 0) {
            env.log()
                    .notice("Background RDB transfer started by pid "
                            + ProcessHandle.current().pid() + " to " + whileWritten + " replicas");
        }
        if (diskBased > 0) {
            env.log().notice("Starting a disk-based full sync for " + diskBased + " replicas");
        }
    }

    /// Retains the stream for the replica from the snapshot's offset on, and sends `+FULLRESYNC`.
    private void startStreamAt(ReplicaPeer replica, long nextOffset) {
        if (!replica.wantsSnapshotOnly) {
            replica.setReader(roster.backlog().readerAt(nextOffset));
        }
        if (replica.usesPsync() || replica.isCut) {
            byte[] line = Ascii.bytes("+FULLRESYNC " + lineage.history().id() + " " + (nextOffset - 1) + "\r\n");
            replica.client().connection().send(line, 0, line.length);
        }
    }

    @Override
    public boolean onlyReads() {
        return true;
    }

    @Override
    public void written() {
        long diskBased = present == null ? 0 : present.count(false);
        present = null;
        if (diskBased > 0) {
            env.log().notice("Full sync: RDB file written, sending it to " + diskBased + " replicas");
        }
    }

    @Override
    public void failed(SnapshotFailure why) {
        ReplicaGroup group = present;
        present = null;
        if (group != null) {
            giveUp(group, why.what());
        }
    }

    /// Aborts the running full sync after FLUSHALL. Replicas would load the data only to delete it, and the
    /// snapshot keeps the deleted data in memory.
    @Override
    public void dataWasFlushed() {
        if (present != null) {
            giveUp(present, "the data was flushed");
        }
    }

    private void giveUp(ReplicaGroup group, String why) {
        env.log().warning("Full sync aborted: " + why);
        for (FullSyncTransfer fullSync : group.transfers()) {
            if (!fullSync.isFullyWritten()) {
                roster.drop(fullSync.replica());
            }
        }
    }

    // ---- Sending the RDB to replicas

    private void advanceTransfers(long commitOffset) {
        for (ReplicaGroup group : List.copyOf(groups)) {
            for (FullSyncTransfer fullSync : group.transfers()) {
                String failure = fullSync.failure();
                if (failure != null) {
                    env.log().warning("Full sync aborted: " + failure);
                    roster.drop(fullSync.replica());
                } else if (!awaitsCommit(fullSync.replica(), group, commitOffset) && fullSync.sendAvailable()) {
                    end(group, fullSync, true);
                    sent(fullSync.replica());
                }
            }
        }
    }

    private void sent(ReplicaPeer replica) {
        replica.attachedSession().snapshotSent(env.clock().nanos());
        replica.setTransfer(null);
        roster.snapshotSent(replica);
    }

    private void sendKeyless(ReplicaPeer replica) {
        SnapshotFraming.UntilMark framing = new SnapshotFraming.UntilMark(env.newId());
        startStreamAt(replica, lineage.offset() + 1);
        replica.attachedSession().snapshotBegan(framing, env.clock().nanos());
        replica.output().write(Unpooled.copiedBuffer(framing.header() + "\r\n", StandardCharsets.ISO_8859_1));
        replica.output().write(FunctionsOnlyRdb.bytes(env.clock(), functions, facts, replica.wantsFunctions));
        replica.output().write(Unpooled.copiedBuffer(framing.mark(), StandardCharsets.ISO_8859_1));
        replica.output().flush();
        sent(replica);
    }

    /// Cancels the RDB transfer of a disconnected replica.
    private void cancelTransfer(FullSyncTransfer fullSync) {
        for (ReplicaGroup group : List.copyOf(groups)) {
            if (group.transfers().contains(fullSync)) {
                end(group, fullSync, false);
            }
        }
    }

    private void end(ReplicaGroup group, FullSyncTransfer fullSync, boolean isSent) {
        group.remove(fullSync, isSent);
        if (fullSync.isSentWhileWritten() && group.count(true) == 0) {
            announceEnd(group);
        }
        if (group.transfers().isEmpty()) {
            groups.remove(group);
            if (group.equals(present) && group.served().isEmpty()) {
                present = null;
                snapshotScheduler.leave(this);
            }
        }
    }

    /// Tools and Redis's test suite wait for these words in the log.
    private void announceEnd(ReplicaGroup group) {
        long stillUp =
                group.served().stream().filter(roster.attached()::contains).count();
        String outcome = stillUp == 0
                ? "last replica dropped, killing fork child."
                : "done reading from pipe, " + stillUp + " replicas still up.";
        env.log().notice("Diskless rdb transfer, " + outcome);
    }
}
