package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.persistence.aof.CommandReader;
import io.redisreplicaset.datanode.persistence.aof.Seal;
import io.redisreplicaset.datanode.persistence.aof.UnsoundEnd;
import io.redisreplicaset.datanode.persistence.disk.AofFolder;
import io.redisreplicaset.datanode.persistence.disk.AofPart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Drops the data and loads all parts of the append-only file, in slices between the turns of the loop.
///
/// The end of the last part may be torn, since the process or the power went in the middle of a write. With
/// `aof-load-truncated` that end is cut off. A member also cuts off an end in which a power cut has left holes. Any
/// other damage is refused, and the files stay as they are.
final class AofReplay {
    /// The file can't be loaded.
    static final class Failure extends Exception {
        private static final long serialVersionUID = 1L;

        /// Nothing is wrong with the file.
        final boolean lacksMemory;

        Failure(String why, boolean lacksMemory) {
            super(why, null, false, false);
            this.lacksMemory = lacksMemory;
        }
    }

    private final AppendOnlyFile file;
    private final EngineCore core;
    private List<AofPart> parts;
    private int index;
    private long bytesBefore;
    private @Nullable PartReplay present;

    /// Where the data stand behind the parts that were loaded.
    private Optional<Seal> seal = Optional.empty();

    private boolean hasPassedOver;

    /// Commands hear LOADING from here on, until the caller ends that.
    AofReplay(AppendOnlyFile file, List<AofPart> parts) {
        this.file = file;
        this.core = file.core;
        this.parts = parts;
        core.loading(true);
        core.journal().replaying(true);
        dropData();
    }

    static List<AofPart> survey(AppendOnlyFile file) throws IOException {
        List<AofPart> found = new ArrayList<>();
        AofFolder folder = file.writer.folder();
        file.ports.worker().await(() -> found.addAll(folder.survey()));
        return found;
    }

    void dropData() {
        core.dropData();
        core.keyspace().endCommand();
    }

    /// Where the loaded data stand in their history; empty where the file does not say, or a command of it has failed.
    Optional<Seal> seal() {
        return hasPassedOver ? Optional.empty() : seal;
    }

    /// Loads for as long as one turn may take.
    ///
    /// @return whether all is loaded
    boolean turn() throws IOException, Failure {
        if (index == parts.size()) {
            core.stats().dirty = 0;
            return true;
        }
        AofPart part = parts.get(index);
        PartReplay replay = present == null ? new PartReplay(core, file.ports, part) : present;
        present = replay;
        CommandReader read;
        try {
            read = replay.turn();
        } catch (Failure failure) {
            if (failure.lacksMemory || !endsInPowerCut(part, replay.reader())) {
                throw failure;
            }
            closePart();
            index++;
            cut(part, replay.reader().sealedOffset());
            beginAgain();
            return false;
        }
        long all = parts.stream().mapToLong(AofPart::bytes).sum();
        core.loadProgress().reached((int) ((bytesBefore + replay.offset()) * 100 / (all + 1)));
        if (read != null) {
            closePart();
            index++;
            bytesBefore += part.bytes();
            hasPassedOver |= replay.hasPassedOver();
            ended(part, read, read.lastSeal().or(replay::sealOfSnapshot).or(() -> seal));
        }
        return false;
    }

    private void ended(AofPart part, CommandReader read, Optional<Seal> last) throws IOException, Failure {
        seal = read.hasUnsealedCommands() ? Optional.empty() : last;
        boolean isOfSet = file.ports.isMember()
                && last.filter(known -> !known.marker().isEmpty()).isPresent();
        // A member must know where it stands, so half a batch is as torn as half a command.
        long soundBytes = isOfSet ? read.sealedOffset() : read.wholeOffset();
        if (soundBytes == part.bytes()) {
            return;
        }
        cut(part, soundBytes);
        if (isOfSet && read.hasUnsealedCommands()) {
            beginAgain();
        }
    }

    /// Only a member seals every write, so only there the end is known to begin with a header.
    private boolean endsInPowerCut(AofPart part, CommandReader read) throws IOException {
        UnsoundEnd end = read.unsoundEnd().orElse(null);
        if (end == null || !file.ports.isMember() || index < parts.size() - 1) {
            return false;
        }
        // A member loads only at its start, when nobody is served.
        part.readFrom(read.sealedOffset(), end::feed);
        return end.isOfPowerCut();
    }

    private void beginAgain() throws IOException {
        core.log().notice("Commands of that end may have run already: the file is loaded once more");
        parts = survey(file);
        index = 0;
        bytesBefore = 0;
        dropData();
    }

    private void cut(AofPart part, long soundBytes) throws IOException, Failure {
        String what = "Unexpected end of file reading the append only file " + part.name() + " at offset " + soundBytes
                + ": wanted a whole write, got " + (part.bytes() - soundBytes) + " bytes of one";
        if (index < parts.size()) {
            throw new Failure(what + ", and other parts follow it", false);
        }
        if (!core.settings().isOn(Directives.AOF_LOAD_TRUNCATED)) {
            throw new Failure(what + "; with aof-load-truncated yes they are cut off", false);
        }
        AofFolder folder = file.writer.folder();
        file.ports.worker().await(() -> folder.cut(part, soundBytes));
        core.log()
                .warning("The append-only file " + part.name() + " ended in the middle of a write, and was cut from "
                        + part.bytes() + " to " + soundBytes + " bytes");
    }

    long wantsTurnWithinNanos(long nowNanos) {
        return present == null ? 0 : present.wantsTurnWithinNanos(nowNanos);
    }

    private void closePart() {
        if (present != null) {
            present.close();
            present = null;
        }
    }

    void close() {
        closePart();
        core.journal().replaying(false);
        core.loadProgress().over();
    }
}
