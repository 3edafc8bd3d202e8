package io.redisreplicaset.datanode.command;

import java.util.function.BooleanSupplier;

/// The append-only file, as commands and the rest of the node drive it.
public interface AppendOnlyControl {
    /// BGREWRITEAOF.
    ///
    /// @return what the client is told
    /// @throws ErrorReply a rewrite is running
    String rewrite(boolean isInTransaction);

    /// DEBUG LOADAOF: drops the data and loads the file, while all others hear LOADING.
    Parking.LateAnswer reload();

    /// DEBUG AOF-FLUSH-SLEEP: changes wait so long before they are written.
    void delayWrites(long nanos);

    /// Has all changes so far fsynced soon, whatever `appendfsync` says.
    ///
    /// @return tells whether that is done; never where no file is written
    BooleanSupplier syncSoon();

    /// Up to which offset of the present history the file is fsynced; -1 where nothing of it is.
    long syncedOffset();

    /// The data are replaced, or have changed in a way that no command tells: the file needs a new base.
    void dataIsReplaced();

    /// Whether the file was turned on and does not hold the data yet.
    boolean awaitsFirstBase();

    /// The process is about to end: waits until the disk has all changes, or has refused them.
    ///
    /// @param mayWriteBase where the file lacks its base, or the disk refuses the last changes of a member
    void flushForExit(boolean mayWriteBase);

    /// Of an engine that has no disk.
    AppendOnlyControl NONE = new AppendOnlyControl() {
        private static final String NO_DISK = "ERR This server keeps no files";

        @Override
        public String rewrite(boolean isInTransaction) {
            throw new ErrorReply(NO_DISK);
        }

        @Override
        public Parking.LateAnswer reload() {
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
