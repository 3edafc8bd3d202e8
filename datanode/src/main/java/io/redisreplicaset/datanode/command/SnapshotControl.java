package io.redisreplicaset.datanode.command;

/// The interface through which commands control RDB saves.
public interface SnapshotControl {
    /// Writes the snapshot file before it returns: SAVE.
    ///
    /// @throws ErrorReply it could not be written, or another save is running
    void saveNow();

    /// BGSAVE: starts a background save.
    ///
    /// @param schedule if a save is running, start another after it
    /// @param isInTransaction if true, the save starts after the current transaction
    /// @return the status reply for the client
    /// @throws ErrorReply if a save is already running
    String saveInBackground(boolean schedule, boolean isInTransaction);

    /// Called after FLUSHALL, which makes a save in progress obsolete.
    void allRemoved();

    /// If the request that has just run contained a FLUSHALL, blocks until the snapshot that follows it is on disk or
    /// has failed. To be called before the request's reply is sent.
    void awaitFlushSave();

    /// Called before a full sync replaces the data set. Cancels a running save, which would keep the old data in
    /// memory.
    void dataIsReplaced();

    /// Unix time in seconds of the last good save.
    long lastSaveSeconds();

    /// Whether writes must stop because the last save failed; see `stop-writes-on-bgsave-error`.
    boolean failedToSave();

    /// DEBUG FAIL-SAVE: fails the running RDB save or AOF rewrite as if by a disk error.
    void failOnRequest();
}
