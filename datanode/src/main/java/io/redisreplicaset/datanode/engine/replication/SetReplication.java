package io.redisreplicaset.datanode.engine.replication;

import io.redisreplicaset.datanode.engine.master.ReplicaPeer;
import io.redisreplicaset.datanode.engine.master.ReplicaRegistry;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.engine.replica.UpstreamFollower;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.membership.Upstream;
import io.redisreplicaset.datanode.persistence.disk.DisplacedFiles;
import io.redisreplicaset.datanode.replication.BacklogReport;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.replication.replica.UpstreamLink;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Starts and stops replication as the replica set's failover logic decides. It takes the place of `REPLICAOF`. Main
/// thread only.
final class SetReplication implements MemberReplication {
    private static final byte[] PUBLISH = Ascii.bytes("PUBLISH");
    private static final byte[] CHANNEL = Ascii.bytes(HistoryMarker.CHANNEL);

    private final Clock clock;
    private final ReplicationStream stream;
    private final ReplicationLineage lineage;
    private final ReplicaRegistry roster;
    private final UpstreamFollower follower;
    private final Runnable becomeReplica;
    private final Supplier<BacklogReport> backlog;
    private final Supplier<List<DisplacedFiles.Copy>> displaced;
    private final RespWriter scratch = new RespWriter(256);

    /// @param becomeReplica stops this node's master-only activities
    SetReplication(
            Clock clock,
            ReplicationStream stream,
            ReplicationLineage lineage,
            ReplicaRegistry roster,
            UpstreamFollower follower,
            Runnable becomeReplica,
            Supplier<BacklogReport> backlog,
            Supplier<List<DisplacedFiles.Copy>> displaced) {
        this.clock = clock;
        this.stream = stream;
        this.lineage = lineage;
        this.roster = roster;
        this.follower = follower;
        this.becomeReplica = becomeReplica;
        this.backlog = backlog;
        this.displaced = displaced;
    }

    // ---- Executing the failover logic's replication actions

    @Override
    public void connectUpstream(Upstream upstream) {
        becomeReplica.run();
        lineage.createBacklogWithCurrentId();
        follower.follow(upstream.host(), upstream.port());
    }

    @Override
    public void closeUpstream() {
        follower.unfollow();
    }

    @Override
    public boolean lacksGoodReplicas() {
        return roster.lacksGood();
    }

    @Override
    public void peerIsBack(PeerAddress peer, long lostAtNanos) {
        UpstreamLink link = follower.link();
        if (link.host().equals(peer.host()) && link.port() == peer.port()) {
            link.upstreamIsBack(lostAtNanos, clock.nanos());
        }
    }

    @Override
    public void peerAnswered(PeerAddress peer, HeartbeatAnswer answer) {
        long nowNanos = clock.nanos();
        UpstreamLink link = follower.link();
        boolean isUpstream = link.host().equals(peer.host()) && link.port() == peer.port();
        if (isUpstream) {
            follower.upstreamReported(answer.offset(), answer.isBusy(), nowNanos);
        }
        if (!answer.isBusy()) {
            return;
        }
        // A master sends no PINGs during a long command. Restart the replication timeout, even if this node replicates
        // from it only through another replica.
        if (isUpstream || answer.isOfMaster()) {
            link.bytesReceived(nowNanos);
        }
        for (ReplicaPeer replica : roster.attached()) {
            ReplicaHello hello = replica.hello;
            if (hello != null && hello.nodeId().equals(answer.nodeId())) {
                roster.resetTimeout(replica);
            }
        }
    }

    @Override
    public void resetLinkTimeouts() {
        follower.link().bytesReceived(clock.nanos());
        roster.attached().forEach(roster::resetTimeout);
    }

    @Override
    public void shiftReplicationId() {
        lineage.createBacklogWithCurrentId();
        lineage.promoted();
        follower.link().forgetFailures();
        roster.dropAll();
    }

    @Override
    public long appendMarker(HistoryMarker marker) {
        lineage.relays(marker.beginsRelay());
        scratch.clear();
        scratch.request(PUBLISH, CHANNEL, marker.render().getBytes(StandardCharsets.UTF_8));
        stream.append(scratch.buffer(), 0, scratch.length());
        return stream.offset();
    }

    @Override
    public void ackSoon() {
        follower.ackWanted();
    }

    // ---- Reporting the replication IDs, link state and replicas

    @Override
    public String replicationId() {
        return lineage.history().id().hex();
    }

    @Override
    public String secondReplicationId() {
        return lineage.secondId();
    }

    @Override
    public long secondOffset() {
        return lineage.history().secondOffset();
    }

    @Override
    public LinkReport link() {
        return LinkReport.of(follower, clock.nanos());
    }

    @Override
    public BacklogReport backlog() {
        return backlog.get();
    }

    @Override
    public boolean isReplacingData() {
        return follower.isReplacingData();
    }

    @Override
    public List<DisplacedFiles.Copy> displacedCopies() {
        return displaced.get();
    }

    @Override
    public Iterable<AttachedReplica> attachedReplicas() {
        List<AttachedReplica> all = new ArrayList<>();
        for (ReplicaPeer peer : roster.replicas()) {
            ReplicaHello hello = peer.hello;
            all.add(new AttachedReplica(
                    hello == null ? "" : hello.nodeId(),
                    peer.host() + ":" + peer.listeningPort,
                    peer.attachedSession().ackedOffset()));
        }
        return all;
    }
}
