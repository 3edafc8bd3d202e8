package io.redisreplicaset.datanode.engine.master;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.replication.backlog.BacklogReader;
import io.redisreplicaset.datanode.replication.master.ArchiveFeed;
import io.redisreplicaset.datanode.replication.master.CommitFeed;
import io.redisreplicaset.datanode.replication.master.FlowControl;
import io.redisreplicaset.datanode.replication.master.OutputLimitWatch;
import io.redisreplicaset.datanode.replication.master.ReplicaSession;
import io.redisreplicaset.datanode.replication.master.ReplicaThrottle;
import io.redisreplicaset.datanode.replication.master.SendPacer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The master's state for one replica: its REPLCONF options and, after PSYNC, its session and backlog reader.
public final class ReplicaPeer implements FlowControl.Replica {
    /// The longest time that a backup Job may run.
    private static final long CUT_TIMEOUT_NANOS = 86_400_000_000_000L;

    /// How long any other backup Job may read nothing. It retries one request to its store for up to 22 minutes.
    private static final long BACKUP_TIMEOUT_NANOS = 3_600_000_000_000L;

    private static final long LARGE_TRANSFER_BYTES = 1 << 20;

    private final Client client;
    private final ReplicaOutput output;
    private final OutputLimitWatch outputLimit = new OutputLimitWatch();

    // The port that the replica announced with REPLCONF. The fields below come from REPLCONF too.
    public int listeningPort;
    String announcedAddress = "";
    boolean supportsEof;
    boolean supportsPsync2;
    boolean supportsForks;
    boolean hasAnnouncedNoPort;
    boolean isDataNode;
    boolean isValkey;

    /// The capabilities of the [DataFeature]s that the replica is known to support.
    final Set<String> capabilities = new HashSet<>();

    /// Whether this is a tool that saves or prints what it receives, and so needs no [DataFeature].
    boolean onlyStores;

    /// Schedules the notices that tell this replica which offset a quorum has; null if it does not support them.
    @Nullable
    CommitFeed commits;

    /// Paces the stream of an archiver that follows the master; null for any other replica.
    @Nullable
    ArchiveFeed archive;

    private boolean isArchiver;
    boolean wantsSnapshotOnly;
    boolean wantsNoKeys;

    /// Whether this is the backup Job of a sharded set. It is notified when its snapshot begins, but reads it only
    /// after those of other shards, so `repl-timeout` does not apply.
    boolean isCut;

    /// Whether an RDB without keys should still include functions.
    boolean wantsFunctions;

    private final ReplicaThrottle throttle;
    public final SendPacer pacer;

    /// Whether the pacer is holding back a part of the stream.
    boolean isDeferred;

    /// Whether back-pressure for this connection has been logged.
    boolean hasSlowedWriters;

    /// The offset up to which the replica has fsynced its AOF; -1 if it has none.
    long syncedOffset = -1;

    @Nullable
    public ReplicaHello hello;

    private @Nullable ReplicaSession session;
    private @Nullable BacklogReader reader;
    private long waitingSinceNanos;
    private long sentBytesSeen;

    private @Nullable FullSyncTransfer transfer;

    /// Whether the replica gets a replication id and offset in `+FULLRESYNC`; false for SYNC.
    private boolean usesPsync = true;

    ReplicaPeer(Client client, ReplicaOutput output, long nowNanos) {
        this.throttle = new ReplicaThrottle(nowNanos);
        this.pacer = new SendPacer(nowNanos);
        this.client = client;
        this.output = output;
    }

    Client client() {
        return client;
    }

    ReplicaOutput output() {
        return output;
    }

    /// The replica's running or pending RDB transfer; null if there is none.
    @Nullable
    FullSyncTransfer transfer() {
        return transfer;
    }

    void setTransfer(@Nullable FullSyncTransfer newTransfer) {
        transfer = newTransfer;
    }

    /// Null until the replica has sent PSYNC or SYNC.
    @Nullable
    ReplicaSession session() {
        return session;
    }

    public ReplicaSession attachedSession() {
        ReplicaSession attached = session;
        if (attached == null) {
            throw new IllegalStateException("client " + client.id() + " has not sent PSYNC or SYNC");
        }
        return attached;
    }

    boolean usesPsync() {
        return usesPsync;
    }

    long waitingSinceNanos() {
        return waitingSinceNanos;
    }

    void resumes(BacklogReader from, long nowNanos) {
        session = ReplicaSession.resumed(nowNanos);
        reader = from;
    }

    void awaitsSnapshot(boolean bySync, long nowNanos) {
        session = ReplicaSession.awaitingSnapshot(!bySync, nowNanos);
        usesPsync = !bySync;
        waitingSinceNanos = nowNanos;
    }

    /// Sets the position from which the replica will be sent the replication stream.
    void setReader(BacklogReader from) {
        releaseReader();
        reader = from;
    }

    /// The replica's read position in the replication stream; null if it has none.
    @Nullable
    BacklogReader reader() {
        return reader;
    }

    void releaseReader() {
        BacklogReader held = reader;
        if (held != null) {
            held.close();
            reader = null;
        }
    }

    @Override
    public ReplicaThrottle throttle() {
        return throttle;
    }

    @Override
    public ReplicaThrottle.@Nullable State flowState() {
        BacklogReader held = reader;
        if (held == null) {
            return null;
        }
        return new ReplicaThrottle.State(
                kind(),
                attachedSession(),
                held.lagBytes(),
                held.memoryBytes(),
                held.diskCapacityBytes(),
                output.sentBytes(),
                output.pendingBytes() > 0);
    }

    private ReplicaThrottle.Kind kind() {
        if (hello != null) {
            return ReplicaThrottle.Kind.MEMBER;
        }
        return usesPsync ? ReplicaThrottle.Kind.OUTSIDE : ReplicaThrottle.Kind.TOOL;
    }

    /// The size of the replica's output buffer: the unsent bytes that only memory holds. Replication data that is
    /// shared with other replicas counts in full.
    long heldBytes() {
        BacklogReader held = reader;
        return output.pendingBytes() + (held == null ? 0 : held.memoryBytes());
    }

    boolean isOverLimit(OutputLimitWatch.Limits limits, long exemptBytes, long nowNanos) {
        return outputLimit.isExceeded(heldBytes() - exemptBytes, limits, nowNanos);
    }

    /// Records and returns whether the replica has taken output since the last call.
    boolean sampleProgress(long nowNanos) {
        long sent = output.sentBytes();
        boolean hasProgressed = sent != sentBytesSeen;
        if (hasProgressed) {
            sentBytesSeen = sent;
            attachedSession().progressed(nowNanos);
        }
        return hasProgressed;
    }

    /// Whether the replica is in the middle of a large transfer of writes after `offset`. It cannot acknowledge a write
    /// until all of it has arrived.
    boolean isReceivingBeyond(long offset) {
        return reader != null
                && attachedSession().isOnline()
                && reader.nextOffset() > offset
                && reader.lagBytes() + output.pendingBytes() >= LARGE_TRANSFER_BYTES;
    }

    /// Returns whether a keepalive is due or the replica has timed out.
    ReplicaSession.Due due(long timeoutNanos, long nowNanos) {
        long backupNanos = isCut ? CUT_TIMEOUT_NANOS : Math.max(BACKUP_TIMEOUT_NANOS, timeoutNanos);
        return attachedSession().due(isBackup() ? backupNanos : timeoutNanos, output.pendingBytes() > 0, nowNanos);
    }

    /// Whether this is a backup Job, which reads at the pace of its store. It holds only an RDB file: no replication
    /// stream is retained for it, so no writer waits for it.
    boolean isBackup() {
        return isCut || (wantsSnapshotOnly && client.user().internalUser() == InternalUser.BACKUP);
    }

    /// Whether this connection only copies the stream to an archive. It holds no data, so it counts as no replica.
    boolean isArchiver() {
        return isArchiver;
    }

    /// @param feed null if it only reads the backlog, which any member serves
    void becomeArchiver(@Nullable ArchiveFeed feed) {
        isArchiver = true;
        archive = feed;
    }

    /// Whether this is the master of a set that follows this one. In every release, it is the only replica that both
    /// announces port 0 and has this server's own capability for hash field TTLs.
    boolean isStandby() {
        return hasAnnouncedNoPort && isDataNode && hello == null;
    }

    /// The last offset that this replica may receive, in the stream or in a snapshot. A standby gets no write that a
    /// quorum lacks: a failover may undo it, and the standby could then follow the new master only with approval.
    long limit(long streamOffset, long commitOffset) {
        return isStandby() ? Math.min(streamOffset, commitOffset) : streamOffset;
    }

    /// Whether the connection has taken none of the pending RDB for `timeoutNanos`.
    boolean isStalled(long timeoutNanos, long nowNanos) {
        return output.pendingBytes() > 0 && attachedSession().isSnapshotStalled(timeoutNanos, nowNanos);
    }

    /// The replica's announced host, or else the remote host of its connection.
    public String host() {
        if (!announcedAddress.isEmpty()) {
            return announcedAddress;
        }
        return client.connection().remoteHost();
    }

    /// The replica's name in log messages.
    public String name() {
        if (isArchiver()) {
            return host() + " (archiver)";
        }
        if (listeningPort != 0) {
            return host() + ":" + listeningPort;
        }
        return "client id #" + client.id();
    }
}
