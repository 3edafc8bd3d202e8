package io.redisreplicaset.datanode.engine.master;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.replication.BacklogRange;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.replication.PsyncRequest;
import io.redisreplicaset.datanode.replication.PsyncVerdict;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.master.ReplicaSession;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;
import java.util.Optional;

/// Handles PSYNC and SYNC: turns a client into a replica, with a partial resync or a full sync.
public final class PsyncHandler {
    private static final int PSYNC_ARGUMENTS = 3;

    private final Clock clock;
    private final NodeLog log;
    private final NodeStats stats;
    private final ReplicationLineage lineage;
    private final ReplicaRegistry roster;
    private final SetMembership membership;

    public PsyncHandler(
            Clock clock,
            NodeLog log,
            NodeStats stats,
            ReplicationLineage lineage,
            ReplicaRegistry roster,
            SetMembership membership) {
        this.clock = clock;
        this.log = log;
        this.stats = stats;
        this.lineage = lineage;
        this.roster = roster;
        this.membership = membership;
    }

    /// Starts a partial resync or a full sync for the calling client.
    ///
    /// @throws ErrorReply the client cannot become a replica now
    public void sync(Invocation in) {
        Client client = in.client();
        if (client.isReplica()) {
            return;
        }
        ReplicaPeer peer = roster.peer(client);
        boolean hasOwedReplies = in.reply().length() > 0 || client.connection().pendingBytes() > 0;
        if (hasOwedReplies) {
            throw new ErrorReply("ERR SYNC and PSYNC are invalid with pending output");
        }
        if (peer.wantsNoKeys && !peer.supportsEof) {
            throw new ErrorReply("ERR Filtered replica requires EOF capability");
        }
        boolean bySync = in.count() < PSYNC_ARGUMENTS;
        if (peer.isArchiver()) {
            resumeArchiver(in, peer, bySync);
            return;
        }
        if (peer.isStandby() && !isIdCommitted()) {
            roster.awaitCommitOfStream();
            throw new ErrorReply("NOMASTERLINK A quorum has not confirmed the set's new master yet");
        }
        peer.onlyStores = bySync || peer.wantsSnapshotOnly;
        if (peer.hello != null) {
            membership.replicaAnnounced(peer.hello, new Capabilities(List.copyOf(peer.capabilities)));
        }
        roster.features().requireSupport(peer);
        PsyncVerdict verdict =
                bySync ? new PsyncVerdict.FullSync(PsyncVerdict.Reason.ASKED_FOR_EVERYTHING) : judge(in, peer);
        if (verdict instanceof PsyncVerdict.Resume(long from)) {
            verdict = roster.features()
                    .obstacleToResume(peer, from)
                    .<PsyncVerdict>map(PsyncVerdict.FullSync::new)
                    .orElse(verdict);
        }
        switch (verdict) {
            case PsyncVerdict.Resume(long from) -> resume(peer, from);
            case PsyncVerdict.FullSync(PsyncVerdict.Reason why) -> beginFullSync(in, peer, bySync, why);
        }
    }

    /// Whether a quorum has a byte of the current replication id. A standby must not adopt the id before that, because
    /// the next master may never have heard of it.
    private boolean isIdCommitted() {
        return membership.announceableOffset() >= lineage.history().startOffset();
    }

    private PsyncVerdict judge(Invocation in, ReplicaPeer peer) {
        if (!in.request().isLong(2)) {
            log.warning("Replica " + peer.name() + " asks for synchronization but with a wrong offset");
            throw ErrorReply.notAnInteger();
        }
        String id = in.text(1);
        if (id.equals("?")) {
            return lineage.judge(new PsyncRequest.Full(), roster.backlog().range());
        }
        return ReplicationId.isWellFormed(id)
                ? lineage.judge(
                        new PsyncRequest.Continue(
                                new ReplicationId(id), in.request().asLong(2)),
                        roster.backlog().range())
                : new PsyncVerdict.FullSync(PsyncVerdict.Reason.UNKNOWN_HISTORY);
    }

    /// An archiver gets no full sync. It continues where it asks to, else at the fork that it has passed, else at the
    /// end of the stream. In that last case the reply has the reason and the first offset of the backlog.
    private void resumeArchiver(Invocation in, ReplicaPeer peer, boolean bySync) {
        if (bySync) {
            throw new ErrorReply("ERR An archiver must use PSYNC");
        }
        if (peer.archive != null && !membership.isServingMaster()) {
            throw new ErrorReply("NOTMASTER Only a master that reaches its voters serves an archiver");
        }
        peer.onlyStores = true;
        PsyncVerdict verdict = judge(in, peer);
        if (verdict.equals(new PsyncVerdict.FullSync(PsyncVerdict.Reason.PAST_THE_FORK))) {
            ReplicationId left = new ReplicationId(in.text(1));
            var atFork = new PsyncRequest.Continue(
                    left, lineage.history().forkOf(left).orElseThrow());
            verdict = lineage.judge(atFork, roster.backlog().range());
        }
        String reply = "CONTINUE " + lineage.history().id() + " ";
        switch (verdict) {
            case PsyncVerdict.Resume(long from) -> stream(peer, from, reply + from);
            case PsyncVerdict.FullSync(PsyncVerdict.Reason why) -> {
                long next = lineage.offset() + 1;
                long first =
                        roster.backlog().range().map(BacklogRange::firstOffset).orElse(next);
                stream(peer, next, reply + next + " " + why.word() + " " + first);
            }
        }
    }

    private void resume(ReplicaPeer peer, long from) {
        stats.partialSyncs++;
        String forks = peer.supportsForks ? lineage.history().forksAfter(from).text() : "";
        String position = peer.supportsPsync2 ? lineage.history().id() + " " + forks : "";
        stream(peer, from, ("CONTINUE " + position).strip());
    }

    private void stream(ReplicaPeer peer, long from, String reply) {
        roster.attach(peer);
        peer.resumes(roster.backlog().readerAt(from), clock.nanos());
        byte[] bytes = Ascii.bytes("+" + reply + "\r\n");
        peer.client().connection().send(bytes, 0, bytes.length);
        log.notice("Partial resynchronization with replica " + peer.name() + ": resuming from offset " + from + ", "
                + (lineage.offset() - from + 1) + " bytes of backlog to send");
    }

    private void beginFullSync(Invocation in, ReplicaPeer peer, boolean bySync, PsyncVerdict.Reason why) {
        ReplicaHello hello = peer.hello;
        if (hello != null) {
            boolean hasOffset = !bySync && !in.is(1, "?");
            Optional<String> refusal =
                    membership.refusalOfFullSync(hello, hasOffset ? in.request().asLong(2) - 1 : -1);
            if (refusal.isPresent()) {
                log.warning("Full sync refused to replica " + peer.name() + ": " + refusal.get());
                throw new ErrorReply(refusal.get());
            }
        }
        if (why != PsyncVerdict.Reason.ASKED_FOR_EVERYTHING) {
            stats.refusedPartialSyncs++;
        }
        stats.fullSyncs++;
        // Backups and other tools that only download an RDB are not replicas.
        if (!bySync && !peer.wantsSnapshotOnly) {
            // A new data node asks for the first byte under a replication id of its own.
            boolean isNew =
                    why == PsyncVerdict.Reason.UNKNOWN_HISTORY && in.request().asLong(2) == 1;
            PsyncVerdict.Reason reported = isNew ? PsyncVerdict.Reason.ASKED_FOR_EVERYTHING : why;
            stats.fullSyncLog().began(identity(peer), reported, clock.unixMillis(), clock.nanos());
        }
        log.notice("Full resync requested by replica " + peer.name() + ": " + why.sentence());
        if (membership.isMember()) {
            lineage.createBacklogWithCurrentId();
        } else {
            lineage.keep();
        }
        roster.attach(peer);
        peer.awaitsSnapshot(bySync, clock.nanos());
    }

    /// Records which replicas have caught up after their full sync.
    public void tick(long nowNanos) {
        for (ReplicaPeer peer : roster.replicas()) {
            ReplicaSession session = peer.attachedSession();
            stats.fullSyncLog()
                    .observe(identity(peer), session.isOnline(), session.ackedOffset(), lineage.offset(), nowNanos);
        }
    }

    /// Identifies a replica across its connections.
    private static String identity(ReplicaPeer peer) {
        ReplicaHello hello = peer.hello;
        return hello == null ? peer.host() + ":" + peer.listeningPort : hello.nodeId();
    }
}
