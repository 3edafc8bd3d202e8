package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.replication.ReplicationStream;

/// Throttles client writes when replicas lag: writes wait once the replication offset reaches a limit. The limit is
/// updated once per event-loop iteration, so the check costs a command one comparison.
public final class BackPressure {
    private static final long LARGE_WRITE_BYTES = 256 * 1024;

    private final ReplicationStream stream;
    private long largeLimitOffset = Long.MAX_VALUE;
    private boolean hasHeldLarge;
    private long limitOffset = Long.MAX_VALUE;
    private boolean refuses;

    public BackPressure(ReplicationStream stream) {
        this.stream = stream;
    }

    /// Sets the replication offset at which client writes must wait for the replicas to catch up.
    ///
    /// @param offset `Long.MAX_VALUE` for no limit
    /// @param isStuck true to reject those writes instead, because the replicas have made no progress for too long
    public void limit(long offset, boolean isStuck) {
        limitOffset = offset;
        refuses = isStuck;
    }

    /// Sets the offset that a large write may not cross. It waits alone, since its overdraft would make all others
    /// wait.
    public void limitLarge(long offset) {
        largeLimitOffset = offset;
        hasHeldLarge = false;
    }

    public boolean limitsLarge() {
        return largeLimitOffset != Long.MAX_VALUE;
    }

    public boolean holdsLarge(long bytes) {
        boolean holds = bytes >= LARGE_WRITE_BYTES && bytes > largeLimitOffset - stream.offset();
        hasHeldLarge |= holds;
        return holds;
    }

    /// Whether a large write has had to wait since [#limitLarge].
    public boolean hasHeldLarge() {
        return hasHeldLarge;
    }

    public boolean isAtLimit() {
        return stream.offset() >= limitOffset;
    }

    public boolean holdsWrites() {
        return isAtLimit() && !refuses;
    }

    /// Checks that writes are not being rejected because of stalled replicas.
    ///
    /// @throws ErrorReply -NOREPLICAS, if the replicas have stalled for so long that writes are rejected
    public void requireProgress() {
        if (refuses) {
            throw new ErrorReply("NOREPLICAS Too many writes are waiting for a quorum, and none was committed within"
                    + " replicaset-quorum-timeout");
        }
    }
}
