package io.redisreplicaset.datanode.membership;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Schedules writes of `node.meta`, the file that holds this node's election state. The caller does the I/O and reports
/// the result.
///
/// ```
///   add --> [ newest version waits ] --take--> write in progress --ended--> on disk; the next may be taken
///                        ^                           | failed: retried after one second
///                        '---------------------------'
/// ```
/// Each version of the file is complete, so only the newest queued one is written. Versions are numbered, so that a
/// caller can check whether its change is on disk.
///
/// The file is also rewritten periodically, to detect a failing disk before an election.
public final class MetaQueue {
    /// How long commands wait for a write of `node.meta` before they fail. The write itself may still complete later.
    public static final long WRITE_TIMEOUT_NANOS = 2_000_000_000L;

    public static final long RETRY_NANOS = 1_000_000_000L;

    /// How often `node.meta` is rewritten just to check that the disk still works.
    public static final long PROBE_INTERVAL_NANOS = 5_000_000_000L;

    private @Nullable NodeMeta newest;
    private long newestNumber;
    private long writtenNumber;
    private long refusedNumber;

    private boolean isWriting;
    private long inFlightNumber;
    private long beganNanos;
    private long retryAtNanos = Long.MIN_VALUE;
    private long probeAtNanos = Long.MAX_VALUE;
    private String lastError = "";
    private boolean isDiskSuspect;
    /// Whether the write in progress started after the last disk error. Only such a write can show that the disk
    /// works again.
    private boolean clearsSuspicion;

    /// Queues new contents for the `node.meta` file, unless the same contents are already queued.
    public void add(NodeMeta meta) {
        boolean isQueued = meta.equals(newest) && newestNumber > Math.max(writtenNumber, refusedNumber);
        if (!isQueued) {
            newest = meta;
            newestNumber++;
        }
    }

    /// Called when a write to some other file has failed. Schedules an immediate write of `node.meta` to test the
    /// disk. Until that succeeds, this node reports that it cannot vote in elections.
    public void suspectDisk() {
        isDiskSuspect = true;
        clearsSuspicion = false;
        probeAtNanos = Long.MIN_VALUE;
    }

    /// Returns the contents to write to `node.meta` now, or empty if no write is due or one is in progress. The
    /// caller reports the write's result to [#ended].
    public Optional<NodeMeta> take(long nowNanos) {
        boolean isDue = newestNumber > writtenNumber
                ? newestNumber > refusedNumber || nowNanos >= retryAtNanos
                : nowNanos >= probeAtNanos;
        if (isWriting || !isDue) {
            return Optional.empty();
        }
        isWriting = true;
        clearsSuspicion = true;
        inFlightNumber = newestNumber;
        beganNanos = nowNanos;
        return Optional.ofNullable(newest);
    }

    /// Records the result of a write of `node.meta`.
    ///
    /// @param refusal the disk error; empty on success
    /// @return true if new contents were saved; false after a failure or a rewrite of the same contents
    public boolean ended(String refusal, long nowNanos) {
        isWriting = false;
        lastError = refusal;
        if (!refusal.isEmpty()) {
            refusedNumber = Math.max(refusedNumber, inFlightNumber);
            retryAtNanos = nowNanos + RETRY_NANOS;
            probeAtNanos = retryAtNanos;
            return false;
        }
        isDiskSuspect &= !clearsSuspicion;
        probeAtNanos = isDiskSuspect ? nowNanos : nowNanos + PROBE_INTERVAL_NANOS;
        boolean isNewer = inFlightNumber > writtenNumber;
        writtenNumber = Math.max(writtenNumber, inFlightNumber);
        return isNewer;
    }

    /// Records that `node.meta` was written directly at shutdown, bypassing this queue. Stops the periodic writes
    /// that test the disk.
    public void writtenDirectly(NodeMeta meta) {
        newest = meta;
        newestNumber++;
        writtenNumber = newestNumber;
        probeAtNanos = Long.MAX_VALUE;
    }

    /// Times out a write that is taking too long.
    public void tick(long nowNanos) {
        if (isWriting && nowNanos - beganNanos >= WRITE_TIMEOUT_NANOS) {
            lastError = "the disk is not responding";
            refusedNumber = newestNumber;
        }
    }

    /// Nanoseconds until [#tick] or [#take] has something to do; `Long.MAX_VALUE` for never.
    public long idleNanos(long nowNanos) {
        long dueNanos = newestNumber > writtenNumber ? retryAtNanos : probeAtNanos;
        if (isWriting) {
            boolean isGivenUp = refusedNumber == newestNumber && !lastError.isEmpty();
            dueNanos = isGivenUp ? Long.MAX_VALUE : beganNanos + WRITE_TIMEOUT_NANOS;
        }
        if (dueNanos == Long.MAX_VALUE) {
            return dueNanos;
        }
        return dueNanos <= nowNanos ? 0 : dueNanos - nowNanos;
    }

    /// The sequence number of the most recently queued `node.meta` update.
    public long newestNumber() {
        return newestNumber;
    }

    public boolean isOnDisk(long number) {
        return number <= writtenNumber;
    }

    /// Whether the `node.meta` update with this sequence number failed or timed out. It may still reach the disk later.
    public boolean isRefused(long number) {
        return !isOnDisk(number) && number <= refusedNumber;
    }

    /// Whether the latest `node.meta` update is still waiting for its result. False once it has succeeded, failed
    /// or timed out.
    public boolean isPending() {
        return !isOnDisk(newestNumber) && !isRefused(newestNumber);
    }

    /// Whether the disk is believed healthy enough to persist this node's vote in an election.
    public boolean canPromise() {
        return lastError.isEmpty() && !isDiskSuspect;
    }

    /// Why the last write failed or timed out; empty if it succeeded.
    public String lastError() {
        return lastError;
    }
}
