package io.redisreplicaset.datanode.engine.state;

/// Tracks whether the data in memory is complete, so that it may be served and may overwrite the RDB and AOF files.
///
/// A replica may discard its data to make space for a full sync. If that sync fails, the empty data set must not be
/// mistaken for the real one:
///
/// - Any node replies -LOADING from [#beginLoading] until [#endLoading].
/// - A node in a replica set replies -LOADING from [#memberDataDiscarded] until [#fullSyncCompleted] or
///   [#memberPromoted].
/// - Such a node casts no vote while only its files have the data: from [#memberDataLeftOnDisk] until
///   [#fullSyncCompleted] or [#memberFilesFoundEmpty].
/// - After a full sync that may lack its writes, it replaces no file from [#beginKeepingFiles] until
///   [#endKeepingFiles].
/// - A standalone node keeps serving, but protects its files from [#standaloneDataDiscarded] until [#fullSyncCompleted]
///   or [#allowOverwritingFiles].
public final class DatasetState {
    private boolean isLoading;
    private boolean awaitsFullSync;
    private boolean hasUnloadedFiles;
    private int runningKeeps;
    private boolean isOnlyOnDisk;
    private boolean skipsChecksums;

    public void beginLoading() {
        isLoading = true;
    }

    public void endLoading() {
        isLoading = false;
    }

    public void memberDataDiscarded() {
        awaitsFullSync = true;
    }

    public void memberDataLeftOnDisk() {
        hasUnloadedFiles = true;
    }

    public void memberFilesFoundEmpty() {
        hasUnloadedFiles = false;
    }

    public void beginKeepingFiles() {
        runningKeeps++;
    }

    public void endKeepingFiles() {
        runningKeeps--;
    }

    public void standaloneDataDiscarded() {
        isOnlyOnDisk = true;
    }

    public void fullSyncCompleted() {
        awaitsFullSync = false;
        hasUnloadedFiles = false;
        isOnlyOnDisk = false;
    }

    public void memberPromoted() {
        awaitsFullSync = false;
    }

    /// Called when a client declares the data in memory valid: by REPLICAOF NO ONE, FLUSHALL, BGREWRITEAOF, or a
    /// write that must reach the AOF.
    public void allowOverwritingFiles() {
        isOnlyOnDisk = false;
    }

    /// Whether an RDB or AOF is being loaded, or a full sync must finish before the data may be read or saved.
    public boolean isLoading() {
        return isLoading || awaitsFullSync;
    }

    /// Whether a member has discarded its data and awaits a full sync, while its snapshot or AOF may still have data.
    public boolean hasUnloadedFiles() {
        return hasUnloadedFiles;
    }

    /// Whether the disk thread has yet to give a member's old snapshot or AOF a second name.
    public boolean isKeepingFiles() {
        return runningKeeps > 0;
    }

    /// Whether a failed full sync left a standalone replica empty, so that only its files have the data. They are
    /// then not overwritten automatically or at shutdown.
    public boolean isOnlyOnDisk() {
        return isOnlyOnDisk;
    }

    /// Whether loads ignore RDB checksum errors, so that tests can exercise the deeper validation.
    public boolean skipsChecksums() {
        return skipsChecksums;
    }

    /// Implements `DEBUG SET-SKIP-CHECKSUM-VALIDATION`.
    public void skipChecksums(boolean skips) {
        skipsChecksums = skips;
    }
}
