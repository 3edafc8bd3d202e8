package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.engine.replication.MemberReplication;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.membership.Upstream;
import io.redisreplicaset.datanode.persistence.disk.DisplacedFiles;
import io.redisreplicaset.datanode.replication.BacklogReport;
import java.util.ArrayList;
import java.util.List;

/// A replication fake without connections. `done` records the calls from the membership code.
final class FakeReplication implements MemberReplication {
    private static final int MARKER_BYTES = 100;

    final List<String> done = new ArrayList<>();
    final List<AttachedReplica> attached = new ArrayList<>();
    LinkReport link = new LinkReport("none", -1, "");
    private long offset;

    @Override
    public void connectUpstream(Upstream upstream) {
        done.add("follow " + upstream.address());
    }

    @Override
    public void closeUpstream() {
        done.add("close");
    }

    @Override
    public void peerIsBack(PeerAddress peer, long lostAtNanos) {
        done.add("back " + peer.name());
    }

    @Override
    public void peerAnswered(PeerAddress peer, HeartbeatAnswer answer) {}

    @Override
    public boolean lacksGoodReplicas() {
        return false;
    }

    @Override
    public void resetLinkTimeouts() {}

    @Override
    public void shiftReplicationId() {
        done.add("shift");
    }

    @Override
    public long appendMarker(HistoryMarker marker) {
        done.add("marker of " + marker.epoch());
        offset += MARKER_BYTES;
        return offset;
    }

    @Override
    public void ackSoon() {}

    @Override
    public String replicationId() {
        return "a".repeat(40);
    }

    @Override
    public String secondReplicationId() {
        return "0".repeat(40);
    }

    @Override
    public long secondOffset() {
        return -1;
    }

    @Override
    public LinkReport link() {
        return link;
    }

    @Override
    public BacklogReport backlog() {
        return BacklogReport.NONE;
    }

    @Override
    public boolean isReplacingData() {
        return false;
    }

    @Override
    public List<DisplacedFiles.Copy> displacedCopies() {
        return List.of();
    }

    @Override
    public Iterable<AttachedReplica> attachedReplicas() {
        return attached;
    }
}
