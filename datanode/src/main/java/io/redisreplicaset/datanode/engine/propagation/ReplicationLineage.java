package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.replication.BacklogRange;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.PsyncRequest;
import io.redisreplicaset.datanode.replication.PsyncVerdict;
import io.redisreplicaset.datanode.replication.ReplicationHistory;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// This node's replication ids and stream. The master side and the replica side share them, so that partial resync
/// still works after a role change.
///
/// Main thread only.
public final class ReplicationLineage {
    private static final String NO_ID = "0".repeat(ReplicationId.LENGTH);

    private final Environment env;
    private final ReplicationStream stream;
    private final Propagation propagation;
    private ReplicationHistory history;
    private @Nullable ReplicationId lastGeneratedId;

    /// Whether any other node may know this node's replication ID. If none does, asking for a partial resync is
    /// pointless.
    private boolean isShared;

    /// Whether the latest replication data was received from a master rather than produced here. If so,
    /// `upstreamDatabase` is the database that the master last selected.
    private boolean isUpstreams;

    private int upstreamDatabase;

    public ReplicationLineage(Environment env, ReplicationStream stream, Propagation propagation) {
        this.env = env;
        this.stream = stream;
        this.propagation = propagation;
        this.history = ReplicationHistory.startingWith(freshId());
    }

    private ReplicationId freshId() {
        ReplicationId drawn = new ReplicationId(env.newId());
        lastGeneratedId = drawn;
        return drawn;
    }

    /// Whether this process generated the current replication ID, rather than receiving it from a master or loading
    /// it from disk.
    public boolean isOwn() {
        return history.id().equals(lastGeneratedId);
    }

    public ReplicationHistory history() {
        return history;
    }

    /// The previous replication id (`master_replid2`); all zeros if there is none.
    public String secondId() {
        return history.id2().map(ReplicationId::hex).orElse(NO_ID);
    }

    public ReplicationStream stream() {
        return stream;
    }

    public long offset() {
        return stream.offset();
    }

    /// The PSYNC request to send to an upstream.
    public PsyncRequest request() {
        return isShared ? new PsyncRequest.Continue(history.id(), offset() + 1) : new PsyncRequest.Full();
    }

    public PsyncVerdict judge(PsyncRequest request, Optional<BacklogRange> backlog) {
        return history.decide(request, backlog);
    }

    /// Creates the backlog if there is none, under a new replication id, since earlier writes were not recorded.
    public void keep() {
        if (!stream.hasBacklog()) {
            renew();
            stream.enableBacklog();
            isShared = true;
        }
    }

    /// Creates the backlog under the current replication id. The data set must match the current offset.
    public void createBacklogWithCurrentId() {
        stream.enableBacklog();
        isShared = true;
    }

    /// Drops the replication backlog and changes the replication ID, so that no partial resync is possible. Used
    /// when no replica needs the backlog, or when the data no longer matches it after an aborted load.
    public void forget() {
        stream.disableBacklog();
        renew();
        isShared = false;
    }

    /// Switches to a new replication id without a previous one, so that no replica can partially resync.
    public void renew() {
        history = ReplicationHistory.startingWith(freshId());
    }

    /// Called when a new replica starts reading the stream: forces a SELECT before the next write. A replica must
    /// forward its upstream's stream unchanged, so there the RDB carries the selected database instead.
    public void streamIsJoined() {
        if (!isUpstreams) {
            propagation.forgetDatabase();
        }
    }

    /// Switches to a new replication id on promotion to master, keeping the old one as the previous id.
    public void promoted() {
        if (isShared) {
            // Enable the backlog, because writes advance the replication offset only if there is one. Otherwise RDBs
            // with different data could have the same offset.
            stream.enableBacklog();
        }
        history = history.promotedAt(offset(), freshId());
        isUpstreams = false;
        propagation.forgetDatabase();
    }

    /// Sets whether this master forwards the writes of an external Redis server that it is importing, instead of
    /// replicating its own.
    public void relays(boolean enabled) {
        isUpstreams = enabled;
        propagation.forgetDatabase();
    }

    /// Called when this node starts to replicate from another one.
    public void demoted() {
        if (isUpstreams) {
            // This node's data already came from a master, so the selected database (`upstreamDatabase`) needs no
            // update.
            return;
        }
        upstreamDatabase = Math.max(0, propagation.streamDatabase());
        isUpstreams = true;
    }

    /// Adopts the replication id and the forks that the upstream sent with +CONTINUE.
    public void continuedUnder(ReplicationId id, Forks forks) {
        history = history.continuedUnder(id, offset(), forks);
    }

    /// Restarts the stream at `id` and `offset` after a full sync. The old stream must have no readers left.
    public void replacedBy(ReplicationId id, long offset, int streamDatabase) {
        history = ReplicationHistory.startingWith(id);
        stream.disableBacklog();
        stream.restartAt(offset);
        stream.enableBacklog();
        upstreamDatabase = streamDatabase;
        isUpstreams = true;
        isShared = true;
    }

    /// Restarts the stream without a known replication id: the upstream is too old for PSYNC, or the data was dropped.
    public void replacedWithoutId() {
        replacedBy(freshId(), offset(), 0);
        isShared = false;
    }

    /// Restores the replication position of the data loaded at startup. A master switches to a new id and keeps the
    /// loaded one as its previous id, because a crash may have lost later writes under the old id.
    public void loaded(ReplicationPosition position, boolean isMaster) {
        history = ReplicationHistory.startingWith(position.replicationId());
        stream.disableBacklog(); // an earlier load that ran out of memory may have left a backlog
        stream.restartAt(position.offset());
        upstreamDatabase = position.streamDatabase();
        isUpstreams = true;
        isShared = true;
        if (isMaster) {
            promoted();
        }
    }

    /// The database currently selected in the upstream's replication stream.
    public int upstreamDatabase() {
        return upstreamDatabase;
    }

    public void upstreamDatabase(int database) {
        upstreamDatabase = database;
    }

    /// The replication position to store in a snapshot taken now; empty if no partial resync could use it.
    public Optional<ReplicationPosition> position() {
        if (!stream.hasBacklog() && !isShared) {
            return Optional.empty();
        }
        int database = isUpstreams ? upstreamDatabase : Math.max(0, propagation.streamDatabase());
        return Optional.of(new ReplicationPosition(history.id(), offset(), database));
    }
}
