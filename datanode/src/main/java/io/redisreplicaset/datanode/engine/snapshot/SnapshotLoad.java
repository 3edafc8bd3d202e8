package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.LoadMemoryBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.persistence.digest.Digest;
import io.redisreplicaset.datanode.persistence.disk.SnapshotBlocks;
import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.persistence.rdb.RdbReader;
import io.redisreplicaset.datanode.script.FunctionLibraries;
import java.util.Optional;
import java.util.function.Consumer;

/// Loads one RDB, from a file or a master, one time slice per event-loop iteration.
///
/// ```
///   CLEARING --old data freed--> LOADING --end of the RDB-----------> LOADED    the target holds all keys
///                                   '-----corrupt, out of memory----> FAILED    the target is partial: discard it
/// ```
/// Loading *aside* fills a temporary keyspace, which [#adopt] swaps in once complete. Loading in place fills the live
/// keyspace, which the caller has emptied, while commands get -LOADING. The old data is freed before the first key is
/// read, so that memory never holds both. Main thread only.
public final class SnapshotLoad {
    /// A load that is slowed by `key-load-delay` skips delays to make up for lost time, but for no more than this much.
    private static final long MAX_CATCH_UP_NANOS = 200_000_000;

    /// Receives events while an RDB is loaded.
    public interface Listener {
        /// Called after the aux fields are read, before the first key.
        default void began(RdbMetadata metadata) {}

        /// Called for each key that is skipped because it has expired.
        default void expired(int database, byte[] key) {}
    }

    /// Options for loading an RDB.
    ///
    /// @param isAside load into a temporary keyspace; see [#adopt]
    /// @param dropsExpired skip expired keys, as a master must; a replica waits for the master's DEL
    /// @param replacesKeys overwrite existing keys; otherwise a duplicate counts as corruption
    /// @param expectedBytes the size of the RDB, or [#UNKNOWN_SIZE]
    public record Mode(boolean isAside, boolean dropsExpired, boolean replacesKeys, long expectedBytes) {
        public static final long UNKNOWN_SIZE = -1;

        /// Loads all keys, including expired ones, into the live keyspace.
        public static Mode inPlace(long expectedBytes) {
            return new Mode(false, false, false, expectedBytes);
        }

        public Mode aside(boolean isSo) {
            return new Mode(isSo, dropsExpired, replacesKeys, expectedBytes);
        }

        Mode droppingExpired(boolean isSo) {
            return new Mode(isAside, isSo, replacesKeys, expectedBytes);
        }

        Mode replacingKeys(boolean isSo) {
            return new Mode(isAside, dropsExpired, isSo, expectedBytes);
        }
    }

    public enum State {
        LOADING,
        LOADED,
        FAILED
    }

    /// How long each event-loop iteration may spend loading an RDB while clients are still served from the old data.
    private static final long SLICE_NANOS = 1_000_000;

    /// How long each event-loop iteration may spend loading an RDB while clients only get -LOADING.
    private static final long SLICE_IN_PLACE_NANOS = 5_000_000;

    /// How many RDB entries are loaded between two checks of the time limit. The usual end-of-command memory
    /// cleanup runs after each such batch.
    private static final int RECORDS_PER_STEP = 32;

    private static final int ALMOST_ALL_PERCENT = 99;

    private final Environment env;
    private final Dataset dataset;
    private final ClientState clientState;
    private final Settings settings;
    private final Mode mode;
    private final SnapshotBlocks blocks;
    private final Consumer<SnapshotLoad> onEnd;
    private final LoadMemoryBudget budget;
    private final RdbKeyspaceLoader filler;
    private final RdbReader reader;
    private final long startedMillis;
    private final FunctionLibraries libraries;
    private Keyspace target;
    private State state = State.LOADING;
    private boolean isClearing;
    private boolean isRead;
    private boolean needsInput = true;
    private String failure = "";
    private boolean lacksMemory;
    private long neededBytes;
    private long lastKeyNanos;

    /// @param onEnd called when the load succeeds or fails
    SnapshotLoad(
            Environment env,
            Dataset dataset,
            MemoryUse memoryUse,
            ClientState clientState,
            Mode mode,
            SnapshotBlocks blocks,
            Listener listener,
            Consumer<SnapshotLoad> onEnd) {
        this.env = env;
        this.dataset = dataset;
        this.clientState = clientState;
        this.settings = env.settings();
        this.mode = mode;
        this.blocks = blocks;
        this.onEnd = onEnd;
        this.target = mode.isAside ? dataset.keyspace().blank() : dataset.keyspace();
        this.libraries =
                mode.isAside ? dataset.functions().blank() : dataset.functions().libraries();
        this.isClearing = !mode.isAside;
        this.budget = memoryUse.loadBudget();
        this.filler = new RdbKeyspaceLoader(
                env, dataset.functions(), dataset.state(), target, libraries, mode, listener, budget);
        this.reader = filler.reader();
        this.startedMillis = env.clock().unixMillis();
        if (!mode.isAside) {
            dataset.state().beginLoading();
        }
        dataset.loadProgress().limitedTo(budget.hardLimitBytes());
        dataset.loadProgress().reached(0);
    }

    public State state() {
        return state;
    }

    public Mode mode() {
        return mode;
    }

    /// Loads more of the RDB, until this event-loop iteration's time limit is reached or no more input is
    /// available.
    ///
    /// @return whether the load is still running, has finished or has failed
    public State runSlice() {
        long deadline = env.clock().nanos() + (mode.isAside ? SLICE_NANOS : SLICE_IN_PLACE_NANOS);
        long enough = reader.offset() + settings.getLong(Directives.LOADING_EVENTS_INTERVAL_BYTES);
        try {
            while (state == State.LOADING
                    && reader.offset() < enough
                    && env.clock().nanos() - deadline < 0
                    && step()) {
                // Once the load has ended, the lower limit for commands applies, which its data may exceed.
                if (state == State.LOADING && !isClearing && !fitsInMemory()) {
                    failForMemory();
                }
            }
        } catch (RdbFormatException refused) {
            fail(String.valueOf(refused.getMessage()));
        } catch (MemoryRefusedException _) {
            failForMemory();
        }
        if (state == State.LOADING) {
            dataset.loadProgress().reached(percent());
        }
        return state;
    }

    private boolean fitsInMemory() {
        return target.freeDownTo(budget.hardLimitBytes()) && target.memory().affords(0);
    }

    /// Does the next unit of the load: frees old data, resizes a hash table, or reads RDB input.
    ///
    /// @return whether there was anything to do
    private boolean step() throws RdbFormatException {
        if (isClearing) {
            clearSome();
            return true;
        }
        if (isRead) {
            finishSome();
            return true;
        }
        if (filler.presizeStep()) {
            return true;
        }
        return needsInput ? takeBlock() : readSome();
    }

    /// Frees part of the old data before the RDB is loaded. If a running snapshot still needs that data, the load
    /// starts without waiting for it to be freed.
    private void clearSome() {
        isClearing = target.hasPendingLazyFree() && !target.memory().hasSnapshot();
        if (isClearing) {
            target.lazyFreeStep();
        }
    }

    private boolean takeBlock() throws RdbFormatException {
        byte[] block = blocks.next();
        if (block != null) {
            reader.feed(block, 0, block.length);
            needsInput = false;
            return true;
        }
        String broken = blocks.failure();
        if (broken != null) {
            fail(broken);
        } else if (blocks.isOver()) {
            reader.endOfBytes();
        }
        return false;
    }

    private boolean readSome() throws RdbFormatException {
        long delay = keyDelayNanos();
        if (delay > 0 && env.clock().nanos() - lastKeyNanos < delay) {
            return false;
        }
        long keysBefore = filler.keysLoaded();
        RdbReader.Progress progress = reader.advance();
        for (int i = 1; i < RECORDS_PER_STEP && delay == 0 && progress == RdbReader.Progress.RECORD; i++) {
            progress = reader.advance();
        }
        filler.insert();
        target.endCommand();
        if (delay > 0 && filler.keysLoaded() > keysBefore) {
            // Count `key-load-delay` from when this key was due, so that a late load can catch up. Otherwise a busy
            // node would load only one key per event-loop iteration, far slower than configured.
            long now = env.clock().nanos();
            lastKeyNanos = keysBefore == 0 ? now : Math.max(lastKeyNanos + delay, now - MAX_CATCH_UP_NANOS);
        }
        needsInput = progress == RdbReader.Progress.NEEDS_INPUT;
        if (progress == RdbReader.Progress.OVER) {
            filler.begin();
            isRead = true;
        }
        return true;
    }

    private void finishSome() {
        if (!filler.shrinkStep()) {
            target.wasFilled();
            if (!mode.isAside) {
                dataset.runtimeState().replace(filler.runtimeState());
            }
            String empty = filler.keysEmpty() == 0 ? "" : ", empty keys skipped: " + filler.keysEmpty();
            env.log()
                    .notice("Done loading RDB, keys loaded: " + keysLoaded() + ", keys expired: " + keysExpired()
                            + empty + ".");
            end(State.LOADED);
        }
    }

    /// The `key-load-delay` setting, which tests use to slow a load down.
    private long keyDelayNanos() {
        return Math.max(0, settings.getLong(Directives.KEY_LOAD_DELAY_MICROS)) * 1000;
    }

    private void failForMemory() {
        lacksMemory = true;
        neededBytes = Math.max(metadata().memoryBytes(), takenBytes());
        fail(budget.refusal(neededBytes));
    }

    /// The memory that the RDB needs if it [#lacksMemory]: the larger of its `used-mem` field and the memory used.
    public long neededBytes() {
        return neededBytes;
    }

    /// The memory that this load has used so far.
    private long takenBytes() {
        return target.memory().usedBytes() - (mode.isAside ? budget.usedBytes() : 0);
    }

    /// Nanoseconds until [#runSlice] has work; `Long.MAX_VALUE` while waiting for input.
    public long nanosUntilNextRun(long nowNanos) {
        if (state != State.LOADING) {
            return Long.MAX_VALUE;
        }
        if (isRead) {
            return 0;
        }
        if (isClearing || !needsInput) {
            return Math.max(0, lastKeyNanos + keyDelayNanos() - nowNanos);
        }
        return blocks.hasBlock() || blocks.isOver() ? 0 : Long.MAX_VALUE;
    }

    /// Stops the load. Keys loaded in place remain; a temporary keyspace that was not swapped in is freed.
    public void cancel() {
        if (state == State.LOADING) {
            fail("the load was cancelled");
        } else if (mode.isAside) {
            discardTarget();
        }
    }

    private void fail(String why) {
        failure = why;
        end(State.FAILED);
    }

    private void end(State how) {
        state = how;
        filler.discardPending();
        blocks.close();
        dataset.loadProgress().finish();
        if (!mode.isAside) {
            dataset.state().endLoading();
        } else if (how == State.FAILED) {
            discardTarget();
        }
        target.endCommand();
        onEnd.accept(this);
    }

    private void discardTarget() {
        if (target != dataset.keyspace()) {
            target.discard();
            target = dataset.keyspace();
        }
    }

    /// The keyspace that receives the keys.
    public Keyspace keyspace() {
        return target;
    }

    /// Swaps the temporary keyspace in as the live one. Transactions that WATCH a key present in either one fail.
    public void adopt() {
        if (state != State.LOADED || !mode.isAside) {
            throw new IllegalStateException("adopt() requires a completed load into a temporary keyspace");
        }
        for (Database before : dataset.keyspace().databases()) {
            clientState
                    .watches()
                    .replaced(
                            before, target.database(before.index()), env.clock().unixMillis());
        }
        clientState.invalidations().allChanged();
        dataset.keyspace().adopt(target);
        dataset.functions().adopt(libraries);
        dataset.runtimeState().replace(filler.runtimeState());
        target = dataset.keyspace();
    }

    /// Checks that a database number in the RDB is within the `databases` setting.
    ///
    /// @throws RdbFormatException the keyspace has no such database
    public static void requireDatabase(int index, Keyspace keyspace, long offset) throws RdbFormatException {
        if (index >= keyspace.databaseCount()) {
            throw new RdbFormatException(
                    offset,
                    "a database from 0 to " + (keyspace.databaseCount() - 1) + " (`databases`)",
                    "database " + index);
        }
    }

    /// Why the load failed; empty if it has not.
    public String failure() {
        return failure;
    }

    /// Whether the load failed because the data does not fit in memory.
    public boolean lacksMemory() {
        return lacksMemory;
    }

    /// The RDB metadata read so far.
    public RdbMetadata metadata() {
        return filler.metadata();
    }

    public long bytesLoaded() {
        return reader.offset();
    }

    /// The sum of the database sizes that precede the keys.
    public long keysAnnounced() {
        return filler.keysAnnounced();
    }

    /// The digest that ends the RDB of a backup.
    public Optional<Digest> digest() {
        return filler.digest();
    }

    public long keysLoaded() {
        return filler.keysLoaded();
    }

    /// The number of keys skipped because they had expired.
    public long keysExpired() {
        return filler.keysExpired();
    }

    /// When the load started, as Unix time in milliseconds.
    public long startedMillis() {
        return startedMillis;
    }

    /// Load progress in percent. If the RDB's size is unknown, it is estimated from the `used-mem` aux field.
    private int percent() {
        boolean sizeIsKnown = mode.expectedBytes != Mode.UNKNOWN_SIZE;
        long totalBytes = sizeIsKnown ? mode.expectedBytes : metadata().memoryBytes();
        long part = sizeIsKnown ? bytesLoaded() : takenBytes();
        return totalBytes <= 0 ? 0 : Math.clamp(part * 100 / totalBytes, 0, ALMOST_ALL_PERCENT);
    }
}
