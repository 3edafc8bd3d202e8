package io.redisreplicaset.datanode.command.stats;

import io.redisreplicaset.datanode.replication.FullSyncLog;

/// Server counters since startup or CONFIG RESETSTAT. They are plain fields because only the main thread uses them, on
/// every command.
public final class NodeStats {
    public long connectionsReceived;
    public long connectionsRejected;
    public long commandsProcessed;

    /// The number of background snapshots started, which corresponds to Redis's fork count.
    public long snapshotJobs;

    public long snapshotsOutOfMemory;
    public long snapshotsFailedOnDisk;
    public long snapshotsCancelled;

    public long netInputBytes;
    public long netOutputBytes;
    public long replicationInputBytes;
    public long replicationOutputBytes;
    public long keyspaceHits;
    public long keyspaceMisses;
    public long expiredKeys;
    public long expiredFields;
    public long evictedKeys;
    public long evictedClients;
    public long evictedScripts;

    /// Requests that did not fit in the memory limit. Writes refused at `maxmemory` do not count.
    public long memoryRefusals;

    /// Writes that did not run because their client stopped sending while they waited.
    public long abandonedWrites;

    /// Scripts and transactions that ran out of memory after writing, and whose writes remain.
    public long partialRequests;

    /// Those whose writes a failover has discarded instead.
    public long rolledBackRequests;

    public long fullSyncs;
    public long partialSyncs;
    public long refusedPartialSyncs;
    private final FullSyncLog fullSyncLog = new FullSyncLog();
    private long errorReplies;
    private final ErrorCounts errors = new ErrorCounts();
    public long dirty;
    public long readsProcessed;
    public long writesProcessed;
    public long queryLimitDisconnections;
    public long outputLimitDisconnections;
    private EventLoopStats eventLoop = new EventLoopStats();
    public long expiryNanos;
    public long longestIterationNanos;

    /// The total time in milliseconds that this node has been "busy": stuck in one long event-loop iteration, for
    /// example in a slow command.
    public long busyMillis;

    /// The number of scripts that the data node killed automatically, without a SCRIPT KILL.
    public long scriptsKilled;

    /// Active expire cycles that stopped early at their time limit.
    public long expireCyclesTimedOut;

    private double expiredShare;

    /// The number of RESTORE payloads whose contents were checked. This server always checks them in full.
    public long payloadsChecked;

    private long excessNanos;
    private boolean isInExcess;
    private long excessBeganNanos;
    public long unexpectedErrorReplies;

    /// Counts an error reply.
    ///
    /// @param text the error without its leading `-`
    public void failedWith(String text) {
        errorReplies++;
        errors.increment(text);
    }

    /// Survives CONFIG RESETSTAT, because it tracks running syncs.
    public FullSyncLog fullSyncLog() {
        return fullSyncLog;
    }

    public long errorReplies() {
        return errorReplies;
    }

    public EventLoopStats eventLoop() {
        return eventLoop;
    }

    public ErrorCounts errors() {
        return errors;
    }

    /// Records how many keys with a TTL an active expire cycle sampled, and how many of them had expired.
    public void recordExpireCycle(int sampled, int expired) {
        double share = sampled == 0 ? 0 : (double) expired / sampled;
        expiredShare = expiredShare * 0.95 + share * 0.05;
    }

    /// The estimated fraction of keys with a TTL that have expired but are not yet deleted, from 0 to 1.
    public double expiredShare() {
        return expiredShare;
    }

    /// Records whether memory usage is still above `maxmemory` after eviction, to measure the time spent over the
    /// limit.
    public void excess(boolean isSo, long nowNanos) {
        if (isSo && !isInExcess) {
            excessBeganNanos = nowNanos;
        } else if (!isSo && isInExcess) {
            excessNanos += nowNanos - excessBeganNanos;
        }
        isInExcess = isSo;
    }

    public boolean isInExcess() {
        return isInExcess;
    }

    /// The duration of the current period above `maxmemory`; 0 if within the limit.
    public long currentExcessNanos(long nowNanos) {
        return isInExcess ? nowNanos - excessBeganNanos : 0;
    }

    /// The total time spent above `maxmemory`.
    public long excessNanos(long nowNanos) {
        return excessNanos + currentExcessNanos(nowNanos);
    }

    public void reset() {
        connectionsReceived = 0;
        connectionsRejected = 0;
        commandsProcessed = 0;
        snapshotJobs = 0;
        snapshotsOutOfMemory = 0;
        snapshotsFailedOnDisk = 0;
        snapshotsCancelled = 0;
        netInputBytes = 0;
        netOutputBytes = 0;
        replicationInputBytes = 0;
        replicationOutputBytes = 0;
        keyspaceHits = 0;
        keyspaceMisses = 0;
        expiredKeys = 0;
        expiredFields = 0;
        evictedKeys = 0;
        evictedClients = 0;
        evictedScripts = 0;
        memoryRefusals = 0;
        abandonedWrites = 0;
        partialRequests = 0;
        rolledBackRequests = 0;
        fullSyncs = 0;
        partialSyncs = 0;
        refusedPartialSyncs = 0;
        errorReplies = 0;
        errors.reset();
        readsProcessed = 0;
        writesProcessed = 0;
        queryLimitDisconnections = 0;
        outputLimitDisconnections = 0;
        eventLoop = new EventLoopStats();
        expiryNanos = 0;
        longestIterationNanos = 0;
        busyMillis = 0;
        scriptsKilled = 0;
        expireCyclesTimedOut = 0;
        expiredShare = 0;
        payloadsChecked = 0;
        excessNanos = 0;
        isInExcess = false;
        unexpectedErrorReplies = 0;
    }
}
