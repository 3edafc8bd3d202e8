package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EnginePart;
import io.redisreplicaset.datanode.engine.HistoryPlace;
import io.redisreplicaset.datanode.engine.ProcessExit;
import io.redisreplicaset.datanode.engine.snapshot.LoadedFacts;
import io.redisreplicaset.datanode.engine.snapshot.RetryPause;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotAtStart;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFailure;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotWalks;
import io.redisreplicaset.datanode.persistence.aof.Seal;
import io.redisreplicaset.datanode.persistence.disk.AofFolder;
import io.redisreplicaset.datanode.persistence.disk.AofPart;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What a node loads when it starts, and what it writes before it serves. Clients hear LOADING until both are done.
///
/// ```
///   appendonly   the file     loads           then
///   yes          is there     the file        goes on with it
///   yes          is not       the snapshot    writes the first base (Redis would start empty)
///   no           is not       the snapshot
///   no           is there     the snapshot    but a member loads the file, saves a snapshot and removes the file
/// ```
/// So a member's file, if it has one, is never older than its snapshot, whatever its settings have been. What can't be
/// read ends the process; where only memory is missing the node stays, and tries again.
public final class AofAtStart implements EnginePart {
    private final AppendOnlyFile file;
    private final EngineCore core;
    private final SnapshotAtStart snapshot;
    private final ProcessExit exit;
    private final AofHistory history;

    private SnapshotAtStart.Listener listener = _ -> {};
    private LoadedFacts facts = LoadedFacts.NONE;
    private boolean wasDamaged;
    private boolean isVouchedFor;
    private long beganNanos;
    private final RetryPause pauses = new RetryPause();
    private @Nullable AofReplay replay;

    /// What is done in each turn; null where nothing is.
    private @Nullable Step step;

    private interface Step {
        void run() throws IOException;
    }

    public AofAtStart(AppendOnlyFile file, SnapshotAtStart snapshot, ProcessExit exit) {
        this.file = file;
        this.core = file.core;
        this.snapshot = snapshot;
        this.exit = exit;
        this.history = file.writer.history();
    }

    /// Whether what was loaded is all that this node ever acked, by the word of the file.
    public boolean isVouchedFor() {
        return isVouchedFor;
    }

    /// As [SnapshotAtStart#begin].
    public void begin(boolean dropsExpired, SnapshotAtStart.Listener hearer) {
        listener = hearer;
        beganNanos = core.clock().nanos();
        run(() -> {
            // Nothing was handed to the disk's thread yet, and nobody is served.
            AofFolder folder = file.writer.folder();
            List<AofPart> parts = isOn() || file.ports.isMember() ? folder.survey() : List.of();
            if (parts.isEmpty() && !isOn()) {
                snapshot.begin(dropsExpired, hearer);
                return;
            }
            folder.removeLeftovers();
            wasDamaged = folder.wasDamaged();
            file.writer.history(new AsLoaded());
            if (parts.isEmpty()) {
                snapshot.begin(dropsExpired, new BeforeFirstBase());
            } else {
                List<String> _ =
                        file.ports.disk().removeLeftovers(core.settings().get(Directives.DIR));
                load(parts);
            }
        });
    }

    private boolean isOn() {
        return core.settings().isOn(Directives.APPEND_ONLY);
    }

    private void run(Step work) {
        try {
            work.run();
        } catch (IOException refused) {
            giveUp("Can't start with the append-only file: " + refused.getMessage());
        }
    }

    private void giveUp(String why) {
        step = null;
        core.loading(true);
        core.log().warning(why + ". Exiting.");
        exit.exit(1);
    }

    // ------------------------------------------------------------------ from the file

    private void load(List<AofPart> parts) {
        AofReplay begun = new AofReplay(file, parts);
        replay = begun;
        step = () -> {
            try {
                if (begun.turn()) {
                    close(begun);
                    loaded(begun.seal());
                }
            } catch (AofReplay.Failure failure) {
                close(begun);
                begun.dropData();
                failed(failure);
            }
        };
    }

    private void close(AofReplay over) {
        over.close();
        core.loading(true);
        replay = null;
        step = null;
    }

    private void failed(AofReplay.Failure failure) throws IOException {
        String why = String.valueOf(failure.getMessage());
        if (!failure.lacksMemory) {
            giveUp(why);
            if (file.ports.isMember()) {
                file.ports.worker().await(file.writer.folder()::noteDamage);
            }
            return;
        }
        Duration pause = pauses.next();
        long dueNanos = core.clock().nanos() + pause.toNanos();
        core.loadProgress().waits(why);
        core.log().warning(why + ". The file is tried again in " + pause.toSeconds() + " s");
        step = () -> {
            if (core.clock().nanos() - dueNanos >= 0) {
                load(AofReplay.survey(file));
            }
        };
    }

    private void loaded(Optional<Seal> seal) throws IOException {
        double seconds = (core.clock().nanos() - beganNanos) / 1e9;
        core.log().notice(String.format(Locale.ROOT, "DB loaded from append only file: %.3f seconds", seconds));
        boolean saysSo = seal.filter(Seal::vouches).isPresent();
        isVouchedFor = saysSo && !wasDamaged;
        facts = LoadedFacts.NONE.at(
                seal.map(at -> new HistoryPlace(new ReplicationId(at.replicationId()), at.offset(), at.database())),
                seal.map(Seal::marker).filter(marker -> !marker.isEmpty()));
        listener.began(facts);
        if (!isOn()) {
            file.ports.walks().serve(new InPlaceOfFile());
            file.ports.walks().begin(file.writer.history());
            return;
        }
        file.ports.worker().await(file.writer.folder()::resume);
        file.writer.resume();
        file.rewrites.resumed();
        // The last seal says that the file holds every acked write. If this process will ack writes before they are
        // fsynced, the file needs a seal without that promise first: after a crash the old one would be believed.
        if (saysSo && !file.writer.history().vouches() && !file.writer.flush()) {
            throw new IOException("it can't be told that it will not hold all that is acked: "
                    + core.journal().trouble());
        }
        file.rewrites.removeReplaced(() -> {});
        serve();
    }

    private void serve() throws IOException {
        if (wasDamaged) {
            file.ports.worker().await(file.writer.folder()::forgetDamage);
        }
        step = null;
        core.loading(false);
        listener.loaded(facts);
        file.writer.history(history);
    }

    /// The history until the node takes part in its set, which knows the marker only then.
    private final class AsLoaded implements AofHistory {
        @Override
        public Optional<HistoryPlace> place() {
            return history.place();
        }

        @Override
        public Optional<String> marker() {
            return file.ports.isMember() ? facts.marker() : Optional.empty();
        }

        @Override
        public boolean vouches() {
            return isVouchedFor && history.vouches();
        }

        @Override
        public void stored(Seal seal) {
            // It is told again when the node takes part.
        }
    }

    /// The snapshot of a member that is to have no append-only file any more.
    private final class InPlaceOfFile implements SnapshotWalks.User {
        private boolean hasJoined;

        @Override
        public boolean joins(SharedSnapshotFile shared) {
            if (hasJoined) {
                return false;
            }
            hasJoined = true;
            shared.keepAs(core.settings().get(Directives.DB_FILENAME));
            return true;
        }

        @Override
        public void written() {
            step = () -> {
                file.ports.worker().await(file.writer.folder()::removeAll);
                core.log().notice("appendonly is off: a snapshot has taken the place of the append-only file");
                serve();
            };
        }

        @Override
        public void failed(SnapshotFailure why) {
            giveUp("No snapshot can take the place of the append-only file: " + why.what());
        }
    }

    // ------------------------------------------------------------------ from the snapshot

    private final class BeforeFirstBase implements SnapshotAtStart.Listener {
        @Override
        public void began(LoadedFacts found) {
            listener.began(found);
        }

        @Override
        public void expired(int database, byte[] key) {
            listener.expired(database, key);
        }

        @Override
        public void loaded(LoadedFacts found) {
            facts = found;
            core.loading(true);
            file.writer.turnOn();
            file.rewrites.begin();
            if (!core.holdsData()) {
                file.rewrites.completeNow();
            }
            step = this::awaitBase;
            run(this::awaitBase);
        }

        private void awaitBase() throws IOException {
            switch (file.writer.stage()) {
                case UNLISTED -> {}
                case LISTED -> serve();
                case OFF, WITHOUT_BASE -> throw new IOException("its first base could not be written");
            }
        }
    }

    @Override
    public void endOfTurn(long nowNanos) {
        if (step != null) {
            run(step);
        }
    }

    @Override
    public long wantsTurnWithinNanos(long nowNanos) {
        return replay == null ? Long.MAX_VALUE : replay.wantsTurnWithinNanos(nowNanos);
    }
}
