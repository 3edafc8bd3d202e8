package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.backup.TransferResult;
import io.redisreplicaset.operator.sharding.ShardRecord;
import java.io.IOException;
import java.util.Optional;

/// One shard's part in a [ConsistentCut]: its master, and the data node that provides the snapshot. The methods are
/// in the order of their use.
interface CutShard extends AutoCloseable {
    /// A refusal that may not recur, such as a pause that ran out.
    final class TryAgain extends IOException {
        private static final long serialVersionUID = 1;

        TryAgain(String reason) {
            super(reason);
        }
    }

    /// Returns why the shard cannot be cut right now, or empty if it can. Pauses nothing.
    Optional<String> prepare() throws IOException, InterruptedException;

    /// Pauses the master's writes, and returns its slot record.
    ShardRecord hold() throws IOException;

    /// Returns once a snapshot with all writes of the paused master has begun.
    void beginSnapshot() throws IOException, InterruptedException;

    /// Resumes writes.
    ///
    /// @throws TryAgain if the pause had already ended
    void release() throws IOException;

    /// Returns empty once the master has proved that it had no successor at the release; until then, why not.
    Optional<String> confirm() throws IOException;

    TransferResult saveTo(BackupFiles backups, String path) throws IOException;

    /// Ends any pause, and discards the snapshot.
    @Override
    void close();
}
