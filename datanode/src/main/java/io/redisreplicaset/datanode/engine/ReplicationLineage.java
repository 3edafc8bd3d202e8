package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.replication.PsyncRequest;
import io.redisreplicaset.datanode.replication.PsyncVerdict;
import io.redisreplicaset.datanode.replication.ReplicationHistory;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Which history this node's data belongs to, and the stream of it: one thing to both sides of replication, so that
/// a node can change sides and both it and others go on from where they are.
///
/// Owned by the engine's thread.
public final class ReplicationLineage {
    private static final String NO_ID = "0".repeat(ReplicationId.LENGTH);

    private final EngineCore core;
    private final ReplicationStream stream;
    private final Propagation propagation;
    private ReplicationHistory history;
    private @Nullable ReplicationId lastDrawn;

    /// Whether an upstream may know this history: only then is it worth asking one to go on with it.
    private boolean isShared;

    /// Whether the end of the history is an upstream's: then it stands in the database that the upstream left it
    /// in, and not in the one that this node's own propagation knows.
    private boolean isUpstreams;

    private int upstreamDatabase;

    public ReplicationLineage(EngineCore core) {
        this.core = core;
        this.stream = core.stream();
        this.propagation = core.propagation();
        this.history = ReplicationHistory.startingWith(freshId());
    }

    private ReplicationId freshId() {
        ReplicationId drawn = new ReplicationId(core.newId());
        lastDrawn = drawn;
        return drawn;
    }

    /// Whether this process drew the present id: no other server can be the master of that history.
    public boolean isOwn() {
        return history.id().equals(lastDrawn);
    }

    public ReplicationHistory history() {
        return history;
    }

    /// The id before the present one; zeros where there is none.
    public String secondId() {
        return history.id2().map(ReplicationId::hex).orElse(NO_ID);
    }

    public ReplicationStream stream() {
        return stream;
    }

    public long offset() {
        return stream.offset();
    }

    /// What to ask an upstream for.
    public PsyncRequest request() {
        return isShared ? new PsyncRequest.Continue(history.id(), offset() + 1) : new PsyncRequest.Everything();
    }

    public PsyncVerdict judge(PsyncRequest request) {
        return history.judge(request, stream.range());
    }

    /// Keeps the stream from here on; where nothing was kept so far, under a new id, since the old one's bytes are
    /// gone.
    public void keep() {
        if (!stream.isKept()) {
            renew();
            stream.keep();
            isShared = true;
        }
    }

    /// Keeps the stream from here on under the id that it has: all of it up to here is in the data.
    public void keepUnderThisId() {
        stream.keep();
        isShared = true;
    }

    /// Keeps the stream no more: nobody reads it, or the data are not what it tells of, since a load was broken off in
    /// the middle. Nobody can resume; the next one to come gets another id.
    public void forget() {
        stream.forget();
        renew();
        isShared = false;
    }

    /// A new id, with nothing before it: no replica can resume.
    public void renew() {
        history = ReplicationHistory.startingWith(freshId());
    }

    /// Somebody reads the stream from here on who does not know which database it stands in. A replica's stream is
    /// its upstream's, which it must not change; the snapshot tells the database there.
    public void streamIsJoined() {
        if (!isUpstreams) {
            propagation.forgetDatabase();
        }
    }

    /// This node becomes the one that writes the history.
    public void promoted() {
        if (isShared) {
            // Else writes would not move the offset, and snapshots of different data would tell the same place.
            stream.keep();
        }
        history = history.promotedAt(offset(), freshId());
        isUpstreams = false;
        propagation.forgetDatabase();
    }

    /// Whether this master passes on what a source sends, or writes the history itself.
    public void relays(boolean wanted) {
        isUpstreams = wanted;
        propagation.forgetDatabase();
    }

    /// This node follows another one from here on.
    public void demoted() {
        if (isUpstreams) {
            // It followed one before, or was loaded as a copy: the history's end is where that one left it.
            return;
        }
        upstreamDatabase = Math.max(0, propagation.streamDatabase());
        isUpstreams = true;
    }

    /// The upstream goes on with this history under another id.
    public void continuedUnder(ReplicationId id) {
        history = history.continuedUnder(id, offset());
    }

    /// The data is another one now: that of `id` at `offset`. All readers of the old stream must be gone.
    public void replacedBy(ReplicationId id, long offset, int streamDatabase) {
        history = ReplicationHistory.startingWith(id);
        stream.forget();
        stream.restartAt(offset);
        stream.keep();
        upstreamDatabase = streamDatabase;
        isUpstreams = true;
        isShared = true;
    }

    /// The data is that of an upstream too old to name its history, or none at all.
    public void replacedByNameless() {
        replacedBy(freshId(), offset(), 0);
        isShared = false;
    }

    /// The data was loaded at start, and is known to stand at `place`. A master goes on under a new id, with the
    /// loaded one as its second: what it wrote after the snapshot, if it crashed, is in the old history and not in
    /// this.
    public void loaded(HistoryPlace place, boolean isMaster) {
        history = ReplicationHistory.startingWith(place.replicationId());
        stream.forget(); // of an attempt before this one, which had no memory for all of the data
        stream.restartAt(place.offset());
        upstreamDatabase = place.streamDatabase();
        isUpstreams = true;
        isShared = true;
        if (isMaster) {
            promoted();
        }
    }

    /// The database that the next command of the upstream applies to, unless it says otherwise.
    public int upstreamDatabase() {
        return upstreamDatabase;
    }

    public void upstreamDatabase(int database) {
        upstreamDatabase = database;
    }

    /// The place that a snapshot of this moment has. Empty where nobody could go on from there.
    public Optional<HistoryPlace> place() {
        if (!stream.isKept() && !isShared) {
            return Optional.empty();
        }
        int database = isUpstreams ? upstreamDatabase : Math.max(0, propagation.streamDatabase());
        return Optional.of(new HistoryPlace(history.id(), offset(), database));
    }
}
