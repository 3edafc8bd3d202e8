package io.redisreplicaset.datanode.command;

/// The interface through which commands control RDB saves.
public interface SnapshotControl {
    /// SAVE: writes the RDB file, and blocks until it is done.
    ///
    /// @throws ErrorReply if the file could not be written, or another save is running
    void saveNow();

    /// BGSAVE: starts a background save.
    ///
    /// @param schedule if a save is running, start another after it
    /// @param isInTransaction if true, the save starts after the current transaction
    /// @return the status reply for the client
    /// @throws ErrorReply if a save is already running
    String saveInBackground(boolean schedule, boolean isInTransaction);

    /// Like [#saveInBackground], but the save does not wait for defragmentation or for delayed writes.
    String saveUrgently(boolean schedule, boolean isInTransaction);

    /// BGSAVE CANCEL: cancels the running save, or else the scheduled one.
    ///
    /// @return the status reply for the client
    /// @throws ErrorReply if there is no such save, or it is needed to make a FLUSHALL durable
    String cancelSave();

    /// Called after FLUSHALL. Any RDB save in progress is now obsolete, because it contains the deleted keys.
    void allRemoved();

    /// Waits until the RDB save triggered by FLUSHALL has finished or failed. Returns at once if the last request
    /// ran no FLUSHALL. Call this before sending the request's reply.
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
