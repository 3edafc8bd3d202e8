package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import java.util.Optional;

/// The operations that a member in cluster mode delegates to the sharding protocol.
public interface ShardControl {
    /// The figures for INFO and the metrics. The counters start with the process.
    ///
    /// @param migratingSlots the slots of the migration in which this shard takes part
    /// @param holdNanos the total time for which migrations have delayed writes
    record Stats(
            long servedSlots,
            long migratingSlots,
            long completedMigrations,
            long failedMigrations,
            long sentBytes,
            long holdNanos) {
        public static final Stats NONE = new Stats(0, 0, 0, 0, 0, 0);
    }

    /// Called once the data is loaded.
    void booted(String nodeId);

    /// Called just before the marker of an election that may have lost a committed slot record.
    void unconfirm();

    /// Called just after the marker of a new epoch.
    void promoted(long epoch);

    void replicaAttached();

    /// The value of [HeartbeatAnswer#savedSlots] for this node's replies.
    long savedSlots();

    void peerAnswered(HeartbeatAnswer answer);

    /// The name of a member of another shard that lacks this data type, according to the routing map.
    Optional<String> memberOfOtherShardWithout(String capability);

    /// Runs REPLICASET SLOTS, MIGRATION, IMPORT or ELECTED.
    void run(Invocation in);

    Stats stats();
}
