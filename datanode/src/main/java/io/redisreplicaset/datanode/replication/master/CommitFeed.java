package io.redisreplicaset.datanode.replication.master;

import io.redisreplicaset.datanode.replication.CommitNotice;
import java.util.OptionalLong;

/// Decides when to send a [CommitNotice] to one replica.
///
/// The stream is sent in slices that may end inside a command, so this class records a command boundary at which the
/// sender stops. A replica that never catches up therefore still gets its notices.
public final class CommitFeed {
    private static final long NOT_STARTED = -1;

    private long boundary = NOT_STARTED;
    private long reportedOffset = CommitNotice.UNTRACKED;
    private long awaitedOffset;

    /// Records that the replica wants updates of the commit offset until that reaches `offset`.
    public void await(long offset) {
        awaitedOffset = Math.max(awaitedOffset, offset);
    }

    /// Returns the commit offset to send before more of the stream, or empty if no notice is due or the sender has not
    /// reached the command boundary.
    ///
    /// @param sentOffset the last offset sent to the replica
    /// @param streamOffset the end of the stream, outside any command or transaction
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

    /// The stream may be sent up to this offset before [#next] must be called again.
    public long boundary() {
        return boundary;
    }
}
