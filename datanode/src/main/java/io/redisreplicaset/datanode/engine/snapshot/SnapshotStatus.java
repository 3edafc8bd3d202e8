package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SavePoint;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.state.NodeIdentity;
import org.jspecify.annotations.Nullable;

/// Tracks the results of RDB saves and decides when the next one is due.
final class SnapshotStatus {
    /// The minimum delay after a failed save, even if a save point is due. Redis waits five to six seconds, and its
    /// Sentinel tests send a BGSAVE after five.
    private static final long RETRY_NANOS = 5_900_000_000L;

    private static final long NANOS_A_SECOND = 1_000_000_000L;
    private static final int NEVER = -1;

    private final Settings settings;
    private final Clock clock;
    private final NodeStats stats;
    private boolean lastFailed;
    private boolean lastEndedEarly;
    private String lastFailure = "";
    private long lastGoodSeconds;
    private long lastGoodNanos;
    private long lastTryNanos;
    private long lastDurationSeconds = NEVER;
    private long lastChangedBytes;
    private long saves;

    SnapshotStatus(Settings settings, Clock clock, NodeStats stats, NodeIdentity identity) {
        this.settings = settings;
        this.clock = clock;
        this.stats = stats;
        this.lastGoodSeconds = identity.startedMillis() / 1000;
        this.lastGoodNanos = clock.nanos();
        this.lastTryNanos = lastGoodNanos - RETRY_NANOS;
    }

    /// Records the start of a save.
    void began() {
        saves++;
        lastEndedEarly = false;
        lastTryNanos = clock.nanos();
    }

    /// Records a successful save.
    ///
    /// @param changesCovered the saved changes, to subtract from
    ///     [io.redisreplicaset.datanode.command.stats.NodeStats#dirty]
    void succeeded(long changesCovered) {
        stats.dirty -= changesCovered;
        lastFailed = false;
        lastFailure = "";
        lastGoodSeconds = clock.unixMillis() / 1000;
        lastGoodNanos = clock.nanos();
    }

    /// Records a failed RDB save.
    ///
    /// @param why a user-facing reason for the failed save
    void failed(String why) {
        lastFailed = true;
        lastFailure = why;
    }

    /// Records a save that ran out of copy-on-write memory. The disk is healthy, so this does not stop writes.
    void endedEarly() {
        lastEndedEarly = true;
    }

    /// Why the last save failed; empty if it succeeded or no save points are configured.
    String lastError() {
        return settings.get(Directives.SAVE).isEmpty() ? "" : lastFailure;
    }

    /// Records the end of a background save, successful or not.
    ///
    /// @param changedBytes the copy-on-write memory that it used
    void backgroundEnded(long changedBytes) {
        lastDurationSeconds = (clock.nanos() - lastTryNanos) / NANOS_A_SECOND;
        lastChangedBytes = changedBytes;
    }

    void cancelRetry() {
        lastEndedEarly = false;
    }

    boolean lastEndedEarly() {
        return lastEndedEarly;
    }

    boolean lastFailed() {
        return lastFailed;
    }

    long lastGoodSeconds() {
        return lastGoodSeconds;
    }

    /// How long the last background save took; -1 before the first.
    long lastDurationSeconds() {
        return lastDurationSeconds;
    }

    /// How long the current save has been running.
    long currentDurationSeconds() {
        return (clock.nanos() - lastTryNanos) / NANOS_A_SECOND;
    }

    long lastChangedBytes() {
        return lastChangedBytes;
    }

    long saves() {
        return saves;
    }

    /// Whether a failed or aborted save is due for a retry. This ignores save point thresholds: writes may be rejected
    /// until a save succeeds, so they might never be reached.
    boolean mustRetry() {
        boolean isWanted =
                lastEndedEarly || (lastFailed && !settings.get(Directives.SAVE).isEmpty());
        return isWanted && clock.nanos() - lastTryNanos > RETRY_NANOS;
    }

    /// The save point that is due; null if none is.
    @Nullable
    SavePoint due() {
        long now = clock.nanos();
        if (lastFailed) {
            return null;
        }
        for (SavePoint point : settings.get(Directives.SAVE)) {
            if (stats.dirty >= point.changes() && now - lastGoodNanos > point.seconds() * NANOS_A_SECOND) {
                return point;
            }
        }
        return null;
    }

    /// Whether writes are rejected: the last save failed, save points exist and `stop-writes-on-bgsave-error` is on.
    boolean stopsWrites() {
        return lastFailed
                && settings.isOn(Directives.STOP_WRITES_ON_BGSAVE_ERROR)
                && !settings.get(Directives.SAVE).isEmpty();
    }
}
