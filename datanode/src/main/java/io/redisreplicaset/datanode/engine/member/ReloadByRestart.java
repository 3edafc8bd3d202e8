package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import java.util.concurrent.TimeUnit;

/// Decides when a member restarts to load the snapshot or AOF whose data it dropped for a full sync.
///
/// Those files are the best copy if the master is lost before the sync ends. A vote would tell the election that this
/// member has nothing, and the set could start empty. So it votes only after a restart, with the position of its files.
final class ReloadByRestart {
    /// A master that is silent for this many detection timeouts will not complete the sync.
    private static final int SILENT_TIMEOUTS = 2;

    private final DatasetState state;
    private final long maxSilenceMillis;
    private boolean isVoteWanted;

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

    /// A blocked election asks for no vote, so a silent master is reason enough.
    boolean isDue(MemberMachine machine, long nowNanos) {
        if (!state.hasUnloadedFiles()) {
            return false;
        }
        boolean isMasterLost = !machine.ports().replication().link().isOpen()
                && machine.membership().heardMaster(nowNanos).agoMillis() >= maxSilenceMillis;
        return isVoteWanted || isMasterLost;
    }
}
