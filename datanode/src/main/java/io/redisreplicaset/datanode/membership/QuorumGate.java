package io.redisreplicaset.datanode.membership;

import java.util.Arrays;
import java.util.List;

/// Computes the commit offset: the offset up to which a write quorum of voters holds the replication stream.
///
/// Writes of older epochs are never committed by counting acks alone. They are committed together with this epoch's
/// marker. (Section 3.6.2 of Ongaro's Raft dissertation shows how a write could be lost otherwise.)
///
/// An ack costs O(voters) and allocates nothing: voters are kept sorted by offset, with one insertion step per ack.
final class QuorumGate {
    private static final long NOT_APPENDED = Long.MAX_VALUE;

    private String[] others = {};
    private long[] ackedOffsets = {};
    /// Indices into `others` and `ackedOffsets`, sorted by descending offset.
    private int[] byOffset = {};

    private long epoch;
    private int othersNeeded;
    private long ownOffset;

    /// The master's own fsynced offset, which caps the commit offset; unlimited if fsync is not required.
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

    /// Stops counting acks when the master is fenced. The commit offset is kept.
    void freeze() {
        isCounting = false;
    }

    /// Resumes counting in the same epoch. Acks ignored meanwhile are repeated by the replicas.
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

    /// Caps the commit offset at the master's fsynced `offset`. Without this call there is no cap.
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

    /// The offset that a write quorum holds; 0 until a quorum has acked the stream entry that begins this epoch.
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
