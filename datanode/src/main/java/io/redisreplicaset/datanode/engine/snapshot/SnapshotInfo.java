package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import java.util.Locale;

/// The `persistence` section of INFO, in Redis 7.0's order. There is no fork, so the copy-on-write fields report the
/// memory that only the snapshot needs: copies of modified blocks, and freed allocations that it still reads.
final class SnapshotInfo {
    private static final double ALMOST_ALL_PERCENT = 99.99;

    private final Clock clock;
    private final NodeStats stats;
    private final DatasetState datasetState;
    private final SnapshotScheduler scheduler;
    private final SnapshotLoads loads;
    private final SnapshotStatus status;

    SnapshotInfo(
            Clock clock,
            NodeStats stats,
            DatasetState datasetState,
            SnapshotScheduler scheduler,
            SnapshotLoads loads,
            SnapshotStatus status) {
        this.clock = clock;
        this.stats = stats;
        this.datasetState = datasetState;
        this.scheduler = scheduler;
        this.loads = loads;
        this.status = status;
    }

    /// Adds the RDB loading and saving fields to INFO.
    ///
    /// @param isSaving whether the running snapshot is saved to disk, rather than only sent to replicas
    /// @param isPostponed whether a BGSAVE is about to begin or to be retried. A client that polls must not take it
    ///     for finished
    void describe(InfoLines lines, boolean isSaving, boolean isPostponed) {
        SnapshotLoad load = loads.loading();
        boolean isAside = load != null && load.mode().isAside();
        // A load into a temporary keyspace counts as `async_loading` only if the old data is still served.
        lines.add("loading", datasetState.isLoading()).add("async_loading", isAside && !datasetState.isLoading());
        progress(lines, scheduler.progress());
        lines.add("rdb_changes_since_last_save", stats.dirty)
                .add("rdb_bgsave_in_progress", scheduler.isShared() || scheduler.isSending() || isPostponed)
                .add("rdb_last_save_time", status.lastGoodSeconds())
                .add("rdb_last_bgsave_status", status.lastFailed() ? "err" : "ok")
                .add("rdb_last_bgsave_time_sec", status.lastDurationSeconds())
                .add("rdb_current_bgsave_time_sec", isSaving ? status.currentDurationSeconds() : -1)
                .add("rdb_saves", status.saves())
                .add("rdb_last_cow_size", status.lastChangedBytes())
                .add("rdb_last_load_keys_expired", loads.lastExpiredKeys())
                .add("rdb_last_load_keys_loaded", loads.lastLoadedKeys());
        if (load != null) {
            loading(lines, load);
        }
    }

    private static void progress(InfoLines lines, RunningSnapshot.Progress job) {
        // Peak equals current size: copy-on-write memory only grows until the snapshot ends.
        lines.add("current_cow_peak", job.heldBytes())
                .add("current_cow_size", job.heldBytes())
                .add("current_cow_size_age", 0)
                .add("current_fork_perc", percent(job.keysWritten(), job.keys()))
                .add("current_save_keys_processed", job.keysWritten())
                .add("current_save_keys_total", job.keys());
    }

    private void loading(InfoLines lines, SnapshotLoad load) {
        long loaded = load.bytesLoaded();
        long memory = Math.max(0, load.metadata().memoryBytes());
        boolean sizeIsKnown = load.mode().expectedBytes() != SnapshotLoad.Mode.UNKNOWN_SIZE;
        // In a diskless sync the RDB's size is unknown, so estimate it from the master's used memory.
        long total = sizeIsKnown ? load.mode().expectedBytes() : memory;
        double percent = total == 0 ? 0 : Math.min(ALMOST_ALL_PERCENT, loaded * 100.0 / total);
        long elapsedSeconds = (clock.unixMillis() - load.startedMillis()) / 1000;
        long left = Math.max(1, total - loaded);
        lines.add("loading_start_time", load.startedMillis() / 1000)
                .add("loading_total_bytes", sizeIsKnown ? total : 0)
                .add("loading_rdb_used_mem", memory)
                .add("loading_loaded_bytes", loaded)
                .add("loading_loaded_perc", String.format(Locale.ROOT, "%.2f", percent))
                .add("loading_eta_seconds", elapsedSeconds == 0 ? 1 : elapsedSeconds * left / (loaded + 1));
    }

    private static String percent(long part, long whole) {
        return String.format(Locale.ROOT, "%.2f", whole == 0 ? 0 : part * 100.0 / whole);
    }
}
