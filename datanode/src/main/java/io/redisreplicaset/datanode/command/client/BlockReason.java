package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.List;

/// The reason why a client is blocked. Its further requests are not processed meanwhile.
public sealed interface BlockReason {
    /// Releases the resources held while blocked. Call exactly once, when the client unblocks.
    void release();

    /// The condition that a postponed request waits for.
    enum Until {
        END_OF_ITERATION,
        END_OF_PAUSE,
        /// The request waits until eviction, defragmentation or a running snapshot has freed enough memory.
        MEMORY_IS_FREE,
        /// The request waits until earlier replies, which take too much memory, have been sent.
        REPLIES_HAVE_LEFT
    }

    /// The client's request has not run yet, and is held back until the condition `until` is met.
    ///
    /// @param request the copy returned by [QueryBufferBudget#keep]
    record Postponed(Request request, QueryBufferBudget budget, Until until) implements BlockReason {
        @Override
        public void release() {
            budget.free(request);
        }
    }

    /// A command blocked on keys. It is retried whenever one of them changes, and keeps its queue position until
    /// served.
    ///
    /// @param request the copy returned by [QueryBufferBudget#keep]
    /// @param deadlineNanos on the monotonic clock; `Long.MAX_VALUE` for none
    /// @param needsKeys whether it is also retried when one of the keys is deleted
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

    /// Counts the acknowledgements that a WAIT or WAITAOF needs. Of several waits that need the same
    /// acknowledgements, the one with the lowest replication offset is satisfied first.
    interface AckCount extends DeferredReply {
        Demand demand();

        /// The replication offset that replicas must acknowledge.
        long offset();

        /// Whether too few replicas have acknowledged the offset so far.
        boolean lacksReplicas();
    }

    /// @param replicas the number of replicas that must have the write
    /// @param isFsyncedThere whether those replicas must have fsynced it
    /// @param isFsyncedHere whether this node must have fsynced it
    record Demand(long replicas, boolean isFsyncedThere, boolean isFsyncedHere) {}

    /// Blocked until a change to the node's durable state is on disk, or the write has failed.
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

    /// MIGRATE: blocked until the target has replied for all keys or the transfer fails. The request then runs again to
    /// delete the keys that the target accepted.
    ///
    /// @param request the copy returned by [QueryBufferBudget#keep]
    record ForTransfer(Request request, QueryBufferBudget budget, KeyMigration transfer) implements BlockReason {
        @Override
        public void release() {
            budget.free(request);
            transfer.end();
        }
    }

    /// SHUTDOWN: blocked until the process exits or the shutdown is aborted.
    record ForShutdown() implements BlockReason {
        @Override
        public void release() {}
    }
}
