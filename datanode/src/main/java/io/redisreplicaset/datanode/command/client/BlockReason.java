package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.List;

/// The reason why a client is blocked. Its further requests are not processed meanwhile.
public sealed interface BlockReason {
    /// Releases the resources held while blocked. Call exactly once, when the client unblocks.
    void release();

    /// The client's request has not run yet. It is delayed until a condition is met, such as the end of a CLIENT
    /// PAUSE.
    ///
    /// @param request a copy of the request, made by [QueryBufferBudget#keep]
    record Postponed(Request request, EffectiveFlags flags, QueryBufferBudget budget, HoldReason reason)
            implements BlockReason {
        public Postponed withReason(HoldReason next) {
            return new Postponed(request, flags, budget, next);
        }

        @Override
        public void release() {
            budget.free(request);
        }
    }

    /// The client is blocked in a command such as BLPOP. The command is retried whenever one of its keys changes.
    /// The client keeps its place among the waiting clients until it is served.
    ///
    /// @param request a copy of the request, made by [QueryBufferBudget#keep]
    /// @param deadlineNanos the deadline on the monotonic clock; `Long.MAX_VALUE` for none
    /// @param needsKeys whether deleting one of the keys also triggers a retry
    record ForKeys(
            Request request,
            QueryBufferBudget budget,
            int database,
            List<KeyBytes> keys,
            long deadlineNanos,
            boolean needsKeys)
            implements BlockReason {
        public ForKeys {
            keys = List.copyOf(keys);
        }

        @Override
        public void release() {
            budget.free(request, keys);
        }
    }

    /// WAIT or WAITAOF: blocked until enough acks arrive or the deadline passes. Either way the reply is the ack count.
    ///
    /// @param deadlineNanos on the monotonic clock; `Long.MAX_VALUE` for none
    record ForAcks(AckCount count, long deadlineNanos) implements BlockReason {
        @Override
        public void release() {}
    }

    /// Counts the acknowledgements for one blocked WAIT or WAITAOF. Waits with the same requirements (replica count
    /// and fsync) complete in the order of their replication offsets.
    interface AckCount extends DeferredReply {
        Demand demand();

        /// The replication offset that replicas must acknowledge.
        long offset();

        /// Whether too few replicas have acknowledged the offset so far.
        boolean lacksReplicas();
    }

    /// What a WAIT or WAITAOF waits for.
    ///
    /// @param replicas the number of replicas that must have the client's last write
    /// @param isFsyncedThere whether those replicas must have fsynced the write
    /// @param isFsyncedHere whether this node must have fsynced the write
    record Demand(long replicas, boolean isFsyncedThere, boolean isFsyncedHere) {}

    /// The client is blocked until a disk operation, such as saving this node's state, has finished or failed.
    record ForDisk(DeferredReply answer) implements BlockReason {
        @Override
        public void release() {}
    }

    /// The reply to a blocked command, which becomes known when a background operation completes.
    interface DeferredReply {
        boolean isKnown();

        /// Writes the reply. Call exactly once, after `isKnown` returns true.
        void write(RespWriter reply);
    }

    /// The client is blocked in MIGRATE until the target server has replied for all keys, or the transfer fails.
    /// The command then resumes and deletes the keys that the target accepted.
    ///
    /// @param request a copy of the request, made by [QueryBufferBudget#keep]
    record ForTransfer(Request request, QueryBufferBudget budget, KeyMigration transfer) implements BlockReason {
        @Override
        public void release() {
            budget.free(request);
            transfer.end();
        }
    }

    /// The client's command scans the keyspace, one slice in each event-loop iteration.
    non-sealed interface ForScan extends BlockReason {
        /// Scans the next slice, and returns whether the reply is known.
        boolean advance();

        void write(RespWriter reply);
    }

    /// SHUTDOWN: blocked until the process exits or the shutdown is aborted.
    record ForShutdown() implements BlockReason {
        @Override
        public void release() {}
    }
}
