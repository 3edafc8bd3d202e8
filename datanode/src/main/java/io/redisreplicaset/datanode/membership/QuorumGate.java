package io.redisreplicaset.datanode.membership;

import java.util.Arrays;
import java.util.List;

/// Computes the commit offset: the replication offset that a quorum of nodes has acknowledged.
///
/// As in Raft, writes from earlier masters count as committed only once a quorum also has the current master's first
/// entry. Section 3.6.2 of Ongaro's Raft dissertation shows how they could be lost otherwise.
///
/// The voting nodes are kept sorted by offset, so an ack costs O(voters) and allocates nothing.
final class QuorumGate {
    private static final long NOT_APPENDED = Long.MAX_VALUE;

    private String[] others = {};
    private long[] ackedOffsets = {};
    /// The voting replicas, ordered from the highest acknowledged offset to the lowest. Each element is an index
    /// into `others` and `ackedOffsets`.
    private int[] byOffset = {};

    private long epoch;
    private int othersNeeded;
    private long ownOffset;

    /// The offset up to which the master has fsynced its own data. Later writes cannot count as committed.
    /// `Long.MAX_VALUE` if fsync is not required.
    private long storedOffset = Long.MAX_VALUE;

    private long markerEndOffset = NOT_APPENDED;
    private long committedOffset;
    private boolean isCounting;

    /// Starts a new epoch and discards all earlier acks.
    void begin(long newEpoch, String self, List<String> voters, int writeQuorum) {
        epoch = newEpoch;
        others = voters.stream().filter(voter -> !voter.equals(self)).toArray(String[]::new);
        ackedOffsets = new long[others.length];
        byOffset = new int[others.length];
        Arrays.setAll(byOffset, i -> i);
        othersNeeded = writeQuorum - 1;
        markerEndOffset = NOT_APPENDED;
        committedOffset = 0;
        isCounting = true;
    }

    /// Stops counting replica acks when this master steps down. Writes that are already committed stay committed.
    void freeze() {
        isCounting = false;
    }

    /// Counts replica acks again when this node resumes as master. Acks that were ignored in between do no harm,
    /// because replicas repeat them.
    void resume() {
        isCounting = true;
        appended(ownOffset);
    }

    void markerAppended(long endOffset) {
        markerEndOffset = endOffset;
        appended(endOffset);
    }

    /// Records that the master's replication stream has grown to `endOffset`.
    void appended(long endOffset) {
        ownOffset = endOffset;
        commit();
    }

    /// Records that the master has fsynced its data up to `offset`. From the first call on, only fsynced writes can
    /// count as committed.
    void stored(long offset) {
        storedOffset = offset;
        commit();
    }

    /// Records a voter's ack. Returns true if the commit offset advanced.
    ///
    /// @throws IllegalArgumentException if the ack is beyond the end of this epoch's stream
    boolean acked(String nodeId, long ackEpoch, long offset) {
        if (!isCounting || ackEpoch != epoch || othersNeeded == 0) {
            return false;
        }
        if (offset > ownOffset) {
            throw new IllegalArgumentException("ack of epoch " + ackEpoch + " from " + nodeId
                    + ": expected an offset of at most " + ownOffset + ", got " + offset);
        }
        int rank = rankOf(nodeId);
        if (rank < 0 || offset <= ackedOffsets[byOffset[rank]]) {
            return false;
        }
        moveUp(rank, offset);
        return commit();
    }

    private int rankOf(String nodeId) {
        for (int rank = 0; rank < byOffset.length; rank++) {
            if (others[byOffset[rank]].equals(nodeId)) {
                return rank;
            }
        }
        return -1;
    }

    private void moveUp(int rank, long offset) {
        int moving = byOffset[rank];
        ackedOffsets[moving] = offset;
        int to = rank;
        while (to > 0 && ackedOffsets[byOffset[to - 1]] < offset) {
            byOffset[to] = byOffset[to - 1];
            to--;
        }
        byOffset[to] = moving;
    }

    private boolean commit() {
        long offset = Math.min(storedOffset, othersNeeded == 0 ? ownOffset : ackedOffsets[byOffset[othersNeeded - 1]]);
        if (!isCounting || offset < markerEndOffset || offset <= committedOffset) {
            return false;
        }
        committedOffset = offset;
        return true;
    }

    /// The replication offset that a quorum has acknowledged. It is 0 until a quorum has the first entry that this
    /// master wrote after its promotion.
    long committedOffset() {
        return committedOffset;
    }

    boolean markerIsAppended() {
        return markerEndOffset != NOT_APPENDED;
    }

    boolean markerIsCommitted() {
        return committedOffset >= markerEndOffset;
    }
}
