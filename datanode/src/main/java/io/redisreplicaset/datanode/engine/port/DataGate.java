package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.membership.WriteVerdict;
import java.util.Optional;

/// Decides from the replica set's state whether clients may read and write here. Always open on a standalone node.
public interface DataGate {
    /// Writes may run while the monotonic clock is before this: one comparison on the hot path.
    long writesOpenUntilNanos();

    /// Whether to execute, postpone or reject a write after `writesOpenUntilNanos`.
    WriteVerdict verdict(long nowNanos);

    /// Whether no write may run now.
    default boolean isClosed(long nowNanos) {
        return nowNanos >= writesOpenUntilNanos() && !(verdict(nowNanos) instanceof WriteVerdict.Execute);
    }

    /// Whether to execute, postpone or reject a read while writes are closed.
    WriteVerdict readVerdict(long nowNanos);

    /// Whether replies are held until a quorum has the writes that they depend on.
    boolean holdsReplies();

    /// The membership state used to supervise a long script; empty on a standalone data node.
    default Optional<ScriptMember> scriptMember() {
        return Optional.empty();
    }

    /// The always-open gate of a standalone node.
    DataGate OPEN = new DataGate() {
        @Override
        public long writesOpenUntilNanos() {
            return Long.MAX_VALUE;
        }

        @Override
        public WriteVerdict verdict(long nowNanos) {
            return new WriteVerdict.Execute();
        }

        @Override
        public WriteVerdict readVerdict(long nowNanos) {
            return new WriteVerdict.Execute();
        }

        @Override
        public boolean holdsReplies() {
            return false;
        }
    };
}
