package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import io.redisreplicaset.datanode.membership.HeardMaster;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// Decides when a member restarts to load the snapshot or AOF whose data it has discarded from memory.
///
/// Those files are the best copy if the master is lost before the full sync ends. A vote would tell the election that
/// this member has nothing, and the set could start empty. So it votes only after a restart, with the position of its
/// files.
final class ReloadByRestart {
    /// A master that is silent for this many detection timeouts will not complete the sync.
    private static final int SILENT_TIMEOUTS = 2;

    private final DatasetState state;
    private final long maxSilenceMillis;
    private boolean isVoteWanted;

    /// Since when this member has had neither its data nor a link.
    private OptionalLong unlinkedSinceNanos = OptionalLong.empty();

    ReloadByRestart(DatasetState state, long detectionTimeoutNanos) {
        this.state = state;
        this.maxSilenceMillis = TimeUnit.NANOSECONDS.toMillis(SILENT_TIMEOUTS * detectionTimeoutNanos);
    }

    /// Called before this member votes in a new epoch.
    ///
    /// @throws ErrorReply it must restart first
    void requireLoadedFiles() {
        isVoteWanted = state.hasUnloadedFiles();
        if (isVoteWanted) {
            throw new ErrorReply("LOADING This node restarts to load its data from disk. Retry later");
        }
    }

    /// Called at every tick. A blocked election asks for no vote, so a silent master is reason enough.
    boolean isDue(MemberMachine machine, long nowNanos) {
        isVoteWanted &= state.hasUnloadedFiles();
        if (!state.hasUnloadedFiles() || machine.ports().replication().link().isOpen()) {
            unlinkedSinceNanos = OptionalLong.empty();
            return isVoteWanted;
        }
        long sinceNanos = unlinkedSinceNanos.orElse(nowNanos);
        unlinkedSinceNanos = OptionalLong.of(sinceNanos);
        HeardMaster heard = machine.membership().heardMaster(nowNanos);
        long silentMillis = heard.equals(HeardMaster.NONE)
                ? TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos)
                : heard.agoMillis();
        return isVoteWanted || silentMillis >= maxSilenceMillis;
    }
}
