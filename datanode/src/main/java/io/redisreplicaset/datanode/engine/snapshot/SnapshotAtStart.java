package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EnginePart;
import io.redisreplicaset.datanode.engine.ProcessExit;
import io.redisreplicaset.datanode.persistence.disk.BackgroundSnapshotReader;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Loads the snapshot that is on disk when the node starts, in slices: clients that connect meanwhile hear LOADING.
///
/// ```
///   begin --no file--------------------------> loaded (nothing)
///     '--> READING --end of the snapshot-----> loaded (its facts)
///           ^ |'----cut, damaged, unreadable--> one line in the log, exit 1; the file stays as it is
///     pause | '--no memory for it----.
///           '------------------------'
/// ```
/// A node that can't read its data must not start empty: it would be taken for one that has none. Where only the
/// memory is missing it stays, says so, and tries again: a pod can be given more while it runs.
public final class SnapshotAtStart implements EnginePart {
    /// Hears what is loaded.
    public interface Listener extends SnapshotLoad.Listener {
        /// The data is there, or there was none: [LoadedFacts#NONE].
        void loaded(LoadedFacts facts);
    }

    private final EngineCore core;
    private final SnapshotLoads loads;
    private final SnapshotDisk disk;
    private final ProcessExit exit;
    private @Nullable Run run;
    private @Nullable Attempt next;
    private final RetryPause pauses = new RetryPause();

    /// @param load takes its blocks from `reader`
    private record Run(Attempt attempt, BackgroundSnapshotReader reader, SnapshotLoad load, long startedNanos) {}

    /// @param atNanos when it is due
    private record Attempt(boolean dropsExpired, Listener listener, long atNanos) {}

    public SnapshotAtStart(EngineCore core, SnapshotLoads loads, SnapshotDisk disk, ProcessExit exit) {
        this.core = core;
        this.loads = loads;
        this.disk = disk;
        this.exit = exit;
    }

    /// Removes what an earlier process left half-written, and begins to load what is there. Where nothing is there,
    /// the listener hears so before this returns.
    ///
    /// @param dropsExpired as a master must: see [SnapshotLoad.Mode]
    public void begin(boolean dropsExpired, Listener listener) {
        try {
            List<String> removed = disk.removeLeftovers(core.settings().get(Directives.DIR));
            if (!removed.isEmpty()) {
                core.log().notice("Removed snapshots that were never finished: " + String.join(", ", removed));
            }
            read(new Attempt(dropsExpired, listener, core.clock().nanos()));
        } catch (IOException refused) {
            giveUp("Fatal error loading the DB: " + refused.getMessage() + ". Exiting.");
        }
    }

    private void giveUp(String why) {
        core.log().warning(why);
        exit.exit(1);
    }

    private void read(Attempt attempt) throws IOException {
        Optional<BackgroundSnapshotReader> found =
                disk.read(core.settings().get(Directives.DIR), core.settings().get(Directives.DB_FILENAME), () -> {});
        if (found.isEmpty()) {
            core.loading(false);
            attempt.listener.loaded(LoadedFacts.NONE);
            return;
        }
        BackgroundSnapshotReader reader = found.get();
        SnapshotLoad.Mode mode = SnapshotLoad.Mode.inPlace(reader.size()).droppingExpired(attempt.dropsExpired);
        SnapshotLoad load = loads.load(mode, reader, attempt.listener);
        run = new Run(attempt, reader, load, core.clock().nanos());
    }

    @Override
    public void endOfTurn(long nowNanos) {
        Run present = run;
        if (present != null) {
            settle(present, present.load.turn());
            return;
        }
        Attempt due = next;
        if (due != null && nowNanos - due.atNanos >= 0) {
            next = null;
            try {
                read(due);
            } catch (IOException refused) {
                giveUp("Fatal error loading the DB: " + refused.getMessage() + ". Exiting.");
            }
        }
    }

    private void settle(Run present, SnapshotLoad.State state) {
        switch (state) {
            case LOADING -> {}
            case LOADED -> {
                run = null;
                double seconds = (core.clock().nanos() - present.startedNanos) / 1e9;
                core.log().notice(String.format(Locale.ROOT, "DB loaded from disk: %.3f seconds", seconds));
                present.attempt.listener.loaded(present.load.facts());
            }
            case FAILED -> {
                run = null;
                if (present.load.lacksMemory()) {
                    tryAgainLater(present);
                } else if (present.reader.failure() != null) {
                    giveUp("Fatal error loading the DB: " + present.load.failure() + ". Exiting.");
                } else {
                    giveUp("Internal error in RDB " + present.reader.path() + ", " + present.load.failure()
                            + ". Terminating server after rdb file reading failure.");
                }
            }
        }
    }

    /// The part that was loaded is let go meanwhile, and nobody sees any data.
    private void tryAgainLater(Run failed) {
        core.loading(true);
        core.loadProgress().waits(failed.load.failure());
        core.keyspace().clear();
        core.functions().libraries().clear();
        Duration pause = pauses.next();
        next = new Attempt(
                failed.attempt.dropsExpired,
                failed.attempt.listener,
                core.clock().nanos() + pause.toNanos());
        core.log()
                .warning("Can't load " + failed.reader.path() + ": " + failed.load.failure()
                        + ". It stays as it is, and is tried again in " + pause.toSeconds() + " s");
    }

    @Override
    public long wantsTurnWithinNanos(long nowNanos) {
        Run present = run;
        Attempt due = next;
        if (present != null) {
            // Where nothing is there to be taken, the reader brings a turn with what it reads.
            return present.load.wantsTurnWithinNanos(nowNanos);
        }
        return due == null ? Long.MAX_VALUE : Math.max(0, due.atNanos - nowNanos);
    }
}
