package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.ProcessExit;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.persistence.disk.BackgroundSnapshotReader;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Loads the RDB file at startup, in time slices. Clients get -LOADING meanwhile.
///
/// ```
///   begin --no file---------------------------------> loaded (empty)
///     '--> READING --end of the RDB-----------------> loaded (with metadata)
///           ^ |'----truncated, corrupt, unreadable--> log one line, exit 1; the file is untouched
///   backoff | '--out of memory-------.
///           '------------------------'
/// ```
/// A node that cannot read its data must not start empty: it would be mistaken for a node without data. If it only
/// lacks memory, it reports that and retries, because a running pod can be resized.
public final class RdbStartupLoader implements EventLoopTask {
    /// Receives the progress and result of the startup load.
    public interface Listener extends SnapshotLoad.Listener {
        /// Called when loading is complete; with [RdbMetadata#NONE] if there was no file.
        void loaded(RdbMetadata facts);
    }

    private final Environment env;
    private final Dataset dataset;
    private final SnapshotLoads loads;
    private final SnapshotDisk disk;
    private final ProcessExit exit;
    private @Nullable Run run;
    private @Nullable Attempt next;
    private final LoadBackoff backoff = new LoadBackoff();

    /// An RDB load in progress.
    ///
    /// @param load parses the bytes that `reader` reads from the file
    private record Run(Attempt attempt, BackgroundSnapshotReader reader, SnapshotLoad load, long startedNanos) {}

    /// A scheduled attempt to load the RDB file.
    ///
    /// @param atNanos when this load attempt is due
    private record Attempt(boolean dropsExpired, Listener listener, long atNanos) {}

    public RdbStartupLoader(
            Environment env, Dataset dataset, SnapshotLoads loads, SnapshotDisk disk, ProcessExit exit) {
        this.env = env;
        this.dataset = dataset;
        this.loads = loads;
        this.disk = disk;
        this.exit = exit;
    }

    /// Removes unfinished snapshot files of an earlier process and starts loading the RDB. If there is no RDB, the
    /// listener is called before this returns.
    ///
    /// @param dropsExpired whether to skip expired keys, as a master must: see [SnapshotLoad.Mode]
    public void begin(boolean dropsExpired, Listener listener) {
        try {
            List<String> removed = disk.removeLeftovers(env.settings().get(Directives.DIR));
            if (!removed.isEmpty()) {
                env.log().notice("Removed snapshots that were never finished: " + String.join(", ", removed));
            }
            read(new Attempt(dropsExpired, listener, env.clock().nanos()));
        } catch (IOException refused) {
            exitWithError("Fatal error loading the DB: " + refused.getMessage() + ". Exiting.");
        }
    }

    private void exitWithError(String why) {
        // The event loop runs once more before the exit. A SAVE must not replace the file with the partial data.
        dataset.state().beginLoading();
        env.log().warning(why);
        exit.exit(1);
    }

    private void read(Attempt attempt) throws IOException {
        Optional<BackgroundSnapshotReader> found =
                disk.read(env.settings().get(Directives.DIR), env.settings().get(Directives.DB_FILENAME), () -> {});
        if (found.isEmpty()) {
            dataset.state().endLoading();
            attempt.listener.loaded(RdbMetadata.NONE);
            return;
        }
        BackgroundSnapshotReader reader = found.get();
        SnapshotLoad.Mode mode = SnapshotLoad.Mode.inPlace(reader.size()).droppingExpired(attempt.dropsExpired);
        SnapshotLoad load = loads.load(mode, reader, attempt.listener);
        run = new Run(attempt, reader, load, env.clock().nanos());
    }

    @Override
    public void endOfIteration(long nowNanos) {
        Run present = run;
        if (present != null) {
            handleLoadState(present, present.load.runSlice());
            return;
        }
        Attempt due = next;
        if (due != null && nowNanos - due.atNanos >= 0) {
            next = null;
            try {
                read(due);
            } catch (IOException refused) {
                exitWithError("Fatal error loading the DB: " + refused.getMessage() + ". Exiting.");
            }
        }
    }

    private void handleLoadState(Run present, SnapshotLoad.State state) {
        switch (state) {
            case LOADING -> {}
            case LOADED -> {
                run = null;
                dataset.loadProgress().unblock();
                double seconds = (env.clock().nanos() - present.startedNanos) / 1e9;
                env.log().notice(String.format(Locale.ROOT, "DB loaded from disk: %.3f seconds", seconds));
                present.attempt.listener.loaded(present.load.metadata());
            }
            case FAILED -> {
                run = null;
                if (present.load.lacksMemory()) {
                    tryAgainLater(present);
                } else if (present.reader.failure() != null) {
                    exitWithError("Fatal error loading the DB: " + present.load.failure() + ". Exiting.");
                } else {
                    exitWithError("Internal error in RDB " + present.reader.path() + ", " + present.load.failure()
                            + ". Restore a truncated or damaged file from a backup; `rrs-node --check` lists unsupported keys"
                            + ". Terminating server after rdb file reading failure.");
                }
            }
        }
    }

    /// Discards the partly loaded data and schedules a retry. Clients keep getting -LOADING.
    private void tryAgainLater(Run failed) {
        dataset.state().beginLoading();
        dataset.loadProgress().blockedBy(failed.load.failure());
        dataset.keyspace().clear();
        dataset.functions().libraries().clear();
        Duration pause = backoff.next();
        next = new Attempt(
                failed.attempt.dropsExpired,
                failed.attempt.listener,
                env.clock().nanos() + pause.toNanos());
        env.log()
                .warning("Can't load " + failed.reader.path() + ": " + failed.load.failure()
                        + ". The file is unchanged. Retrying the load in " + pause.toSeconds() + " s");
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        Run present = run;
        Attempt due = next;
        if (present != null) {
            // If no block is ready, the reader thread wakes the event loop once it has read one.
            return present.load.nanosUntilNextRun(nowNanos);
        }
        return due == null ? Long.MAX_VALUE : Math.max(0, due.atNanos - nowNanos);
    }
}
