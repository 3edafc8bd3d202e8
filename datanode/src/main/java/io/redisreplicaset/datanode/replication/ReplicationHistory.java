package io.redisreplicaset.datanode.replication;

import io.redisreplicaset.datanode.replication.PsyncVerdict.FullSync;
import io.redisreplicaset.datanode.replication.PsyncVerdict.Reason;
import io.redisreplicaset.datanode.replication.PsyncVerdict.Resume;
import java.util.Optional;

/// This node's current replication id, its previous one, and the offset at which the two diverge.
///
/// A promoted master takes a new id but keeps the old stream as a prefix, so replicas of the old master can resync
/// partially unless they are past the divergence. Only one previous id is kept, which is all that the peers' `PSYNC`
/// supports. See the Redis documentation, "Replication", on PSYNC and the secondary replication id.
///
/// @param secondOffset the first offset that the previous id does not share with the current one, or -1 without a
///     previous id
public record ReplicationHistory(ReplicationId id, Optional<ReplicationId> id2, long secondOffset) {
    public static final long NO_SECOND_OFFSET = -1;

    public ReplicationHistory {
        if (id2.isPresent() ? secondOffset < 1 : secondOffset != NO_SECOND_OFFSET) {
            throw new IllegalArgumentException(
                    "second offset: expected " + (id2.isPresent() ? "1 or more" : "-1") + ", got " + secondOffset);
        }
    }

    /// Creates the state of a new replication stream, which has no secondary replication ID.
    public static ReplicationHistory startingWith(ReplicationId id) {
        return new ReplicationHistory(id, Optional.empty(), NO_SECOND_OFFSET);
    }

    /// Returns the replication IDs after a promotion to master. `freshId` becomes the current ID, and the old ID
    /// stays valid up to and including `offset`.
    public ReplicationHistory promotedAt(long offset, ReplicationId freshId) {
        return new ReplicationHistory(freshId, Optional.of(id), offset + 1);
    }

    /// Returns a replica's replication IDs after a partial sync at `offset`. If the upstream has a new ID, the
    /// replica adopts it and keeps the old one as its secondary ID.
    public ReplicationHistory continuedUnder(ReplicationId upstreamId, long offset) {
        return upstreamId.equals(id) ? this : new ReplicationHistory(upstreamId, Optional.of(id), offset + 1);
    }

    /// Decides whether the backlog can serve `request` with a partial sync.
    public PsyncVerdict decide(PsyncRequest request, Optional<BacklogRange> backlog) {
        return switch (request) {
            case PsyncRequest.Full() -> new FullSync(Reason.ASKED_FOR_EVERYTHING);
            case PsyncRequest.Continue(ReplicationId wanted, long from) -> decidePartialSync(wanted, from, backlog);
        };
    }

    private PsyncVerdict decidePartialSync(ReplicationId wanted, long from, Optional<BacklogRange> backlog) {
        boolean isPresentHistory = wanted.equals(id);
        boolean isEarlierHistory = id2.isPresent() && wanted.equals(id2.get());
        if (!isPresentHistory && !isEarlierHistory) {
            return new FullSync(Reason.UNKNOWN_HISTORY);
        }
        if (!isPresentHistory && from > secondOffset) {
            return new FullSync(Reason.PAST_THE_FORK);
        }
        if (backlog.isEmpty()) {
            return new FullSync(Reason.NO_BACKLOG);
        }
        BacklogRange kept = backlog.get();
        if (from < kept.firstOffset()) {
            return new FullSync(Reason.FALLEN_BEHIND);
        }
        // One past the end is the ordinary case: a replica that has everything asks for the byte that comes next.
        if (from > kept.endOffset() + 1) {
            return new FullSync(Reason.AHEAD_OF_US);
        }
        return new Resume(from);
    }
}
