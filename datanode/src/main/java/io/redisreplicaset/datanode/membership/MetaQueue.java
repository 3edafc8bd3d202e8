package io.redisreplicaset.datanode.membership;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Schedules writes of `node.meta` and tracks their results. It does no I/O: the caller writes and reports back.
///
/// ```
///   add --> [ newest version waits ] --take--> write in progress --ended--> on disk; the next may be taken
///                        ^                           | failed: retried after one second
///                        '---------------------------'
/// ```
/// Each version holds the complete state, so only the newest pending one is written. Versions have sequence numbers,
/// with which callers check whether theirs is on disk.
///
/// When idle, the last version is rewritten periodically, to detect a failing disk before an election needs it.
public final class MetaQueue {
    /// The write timeout. Waiting commands then fail, although the write may still complete.
    public static final long WRITE_TIMEOUT_NANOS = 2_000_000_000L;

    public static final long RETRY_NANOS = 1_000_000_000L;

    /// The interval between probe writes to a healthy disk.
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
    /// Whether the current write started after the last reported disk error, so that its success proves the disk
    /// healthy.
    private boolean clearsSuspicion;

    /// Queues a version for writing, unless an equal one is already pending.
    public void add(NodeMeta meta) {
        boolean isQueued = meta.equals(newest) && newestNumber > Math.max(writtenNumber, refusedNumber);
        if (!isQueued) {
            newest = meta;
            newestNumber++;
        }
    }

    /// Marks the disk as possibly failing after a write to another file failed. A test write of `node.meta` is due
    /// at once, and `canPromise` is false until it succeeds.
    public void suspectDisk() {
        isDiskSuspect = true;
        clearsSuspicion = false;
        probeAtNanos = Long.MIN_VALUE;
    }

    /// Returns the version to write now; report the result to [#ended]. Empty if a write is in progress or none is due.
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

    /// Records the result of the current write.
    ///
    /// @param refusal the disk error; empty on success
    /// @return whether the write made a newer version durable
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

    /// Records a synchronous write that bypassed the queue at shutdown, and stops the probe writes.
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

    /// The sequence number of the last version added.
    public long newestNumber() {
        return newestNumber;
    }

    public boolean isOnDisk(long number) {
        return number <= writtenNumber;
    }

    /// Whether writing this version failed or timed out. It may still reach the disk later.
    public boolean isRefused(long number) {
        return !isOnDisk(number) && number <= refusedNumber;
    }

    /// Whether the newest version is pending: not yet written, failed or timed out.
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
