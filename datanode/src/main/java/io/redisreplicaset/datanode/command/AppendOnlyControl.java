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

    /// Requests an fsync of all changes so far, regardless of `appendfsync`.
    ///
    /// @return a check for whether the fsync has completed; always false if the AOF is off
    BooleanSupplier syncSoon();

    /// The offset in the current replication stream up to which the AOF is fsynced; -1 if none of it is.
    long syncedOffset();

    /// Signals that the data set was replaced, or changed without a propagated command, so the AOF needs a new base.
    void dataIsReplaced();

    /// Whether the AOF was enabled but its first base file is not written yet.
    boolean awaitsFirstBase();

    /// At shutdown, blocks until all changes are on disk or the write has failed.
    ///
    /// @param mayWriteBase whether to write a base file if the AOF has none, or if a replica set member's last
    ///     write fails
    void flushForExit(boolean mayWriteBase);

    /// The implementation for an engine without a disk.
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
