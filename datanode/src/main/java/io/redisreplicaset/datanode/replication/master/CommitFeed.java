package io.redisreplicaset.datanode.replication.master;

import io.redisreplicaset.datanode.replication.CommitNotice;
import java.util.OptionalLong;

/// Decides when to tell a replica which offset a quorum has acknowledged ([CommitNotice]).
///
/// That message can only be inserted between two commands, but the replication stream is sent in arbitrary chunks. So
/// this class makes the sender stop at known command boundaries, even if the replica never catches up.
public final class CommitFeed {
    private static final long NOT_STARTED = -1;

    private long boundary = NOT_STARTED;
    private long reportedOffset = CommitNotice.UNTRACKED;
    private long awaitedOffset;

    /// Records that the replica wants progress updates until a quorum has acknowledged `offset`.
    public void await(long offset) {
        awaitedOffset = Math.max(awaitedOffset, offset);
    }

    /// Returns the quorum-acknowledged offset to report to the replica now. Empty if no report is due, or if one
    /// might land in the middle of a replicated command.
    ///
    /// @param sentOffset the last offset sent to the replica
    /// @param streamOffset the end of the replication stream; must not be inside a command or transaction
    public OptionalLong next(long sentOffset, long streamOffset, long commitOffset) {
        if (boundary != NOT_STARTED && sentOffset < boundary) {
            return OptionalLong.empty();
        }
        boundary = streamOffset;
        boolean isTracked = commitOffset != CommitNotice.UNTRACKED;
        long offset = isTracked ? Math.min(commitOffset, sentOffset) : commitOffset;
        boolean changesMode = isTracked != (reportedOffset != CommitNotice.UNTRACKED);
        if (!changesMode && (reportedOffset >= awaitedOffset || offset <= reportedOffset)) {
            return OptionalLong.empty();
        }
        reportedOffset = offset;
        return OptionalLong.of(offset);
    }

    /// The replication offset at which the sender must pause and call [#next]. It lies between two commands, so a
    /// REPLCONF message can be inserted there.
    public long boundary() {
        return boundary;
    }
}
