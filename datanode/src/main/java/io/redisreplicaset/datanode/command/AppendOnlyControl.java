package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import java.util.function.BooleanSupplier;

/// The interface through which commands and the rest of the server control the AOF.
public interface AppendOnlyControl {
    /// Starts or schedules an AOF rewrite, for BGREWRITEAOF.
    ///
    /// @return the status reply for the client
    /// @throws ErrorReply if a rewrite is already running
    String rewrite(boolean isInTransaction);

    /// DEBUG LOADAOF: drops the data and loads the AOF. Other clients get -LOADING meanwhile.
    BlockReason.DeferredReply reload();

    /// DEBUG AOF-FLUSH-SLEEP: delays each AOF write by `nanos`.
    void delayWrites(long nanos);

    /// Requests an fsync of all AOF changes so far, regardless of `appendfsync`.
    ///
    /// @return a supplier that returns true once the fsync has completed. It stays false if the AOF is off
    BooleanSupplier syncSoon();

    /// The replication offset up to which the AOF is fsynced; -1 if nothing from the current replication stream has
    /// been fsynced.
    long syncedOffset();

    /// Signals that the AOF must be rewritten. The data set was replaced, or changed in a way that the AOF did not log.
    void dataIsReplaced();

    /// Whether the AOF was enabled but its first base file is not written yet.
    boolean awaitsFirstBase();

    /// At shutdown, blocks until all changes are in the AOF on disk, or writing has failed.
    ///
    /// @param mayWriteBase whether a new AOF base file may be written. One is needed if the AOF has none yet, or if
    ///     the final append fails on a replica set member
    void flushForExit(boolean mayWriteBase);

    /// A stub for a server that has no disk, and so no AOF.
    AppendOnlyControl NONE = new AppendOnlyControl() {
        private static final String NO_DISK = "ERR Persistence is not available on this server";

        @Override
        public String rewrite(boolean isInTransaction) {
            throw new ErrorReply(NO_DISK);
        }

        @Override
        public BlockReason.DeferredReply reload() {
            throw new ErrorReply(NO_DISK);
        }

        @Override
        public void delayWrites(long nanos) {}

        @Override
        public BooleanSupplier syncSoon() {
            return () -> false;
        }

        @Override
        public long syncedOffset() {
            return -1;
        }

        @Override
        public void dataIsReplaced() {}

        @Override
        public boolean awaitsFirstBase() {
            return false;
        }

        @Override
        public void flushForExit(boolean mayWriteBase) {}
    };
}
