package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.persistence.aof.AofCommitRecord;
import io.redisreplicaset.datanode.persistence.aof.CommandReader;
import io.redisreplicaset.datanode.persistence.aof.TornTailDetector;
import io.redisreplicaset.datanode.persistence.disk.AofDirectory;
import io.redisreplicaset.datanode.persistence.disk.AofPart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Drops the data set and replays all AOF files, in time slices between event-loop iterations.
///
/// A crash can leave an incomplete write at the end of the last file. It is cut off if `aof-load-truncated` is on. In a
/// replica set, the same applies to final disk blocks that a power loss left unwritten. Any other corruption fails the
/// load and leaves the files unchanged. So does a gap between two files ([AofContinuity]) on a member; a standalone
/// server loads such files as Redis does, but takes no replication position from them.
final class AofReplay {
    /// Thrown if the AOF cannot be loaded.
    static final class Failure extends Exception {
        private static final long serialVersionUID = 1L;

        /// True if the load ran out of memory and the file is not at fault.
        final boolean lacksMemory;

        Failure(String why, boolean lacksMemory) {
            super(why, null, false, false);
            this.lacksMemory = lacksMemory;
        }
    }

    private final AppendOnlyFile file;
    private final Environment env;
    private final NodeStats stats;
    private final Dataset dataset;
    private final AofBuffer aofBuffer;
    private final MemoryLimits memoryLimits;
    private final MemoryPeak peak;
    private List<AofPart> parts;
    private int index;
    private long bytesBefore;
    private @Nullable PartReplay present;
    private AofContinuity continuity = new AofContinuity();
    private boolean hasSkippedCommands;

    /// Starts the replay. Clients get -LOADING until the caller clears the loading state.
    AofReplay(
            Environment env,
            NodeStats stats,
            Dataset dataset,
            AofBuffer aofBuffer,
            MemoryLimits memoryLimits,
            AppendOnlyFile file,
            List<AofPart> parts,
            MemoryPeak peak) {
        this.file = file;
        this.env = env;
        this.stats = stats;
        this.dataset = dataset;
        this.aofBuffer = aofBuffer;
        this.memoryLimits = memoryLimits;
        this.parts = parts;
        this.peak = peak;
        peak.begin();
        dataset.state().beginLoading();
        aofBuffer.replaying(true);
        dropData();
    }

    static List<AofPart> listParts(AppendOnlyFile file) throws IOException {
        List<AofPart> found = new ArrayList<>();
        AofDirectory directory = file.writer.directory();
        file.ports.worker().await(() -> found.addAll(directory.findParts()));
        return found;
    }

    void dropData() {
        dataset.dropData();
        dataset.keyspace().endCommand();
    }

    /// The replication position of the loaded data; empty if the AOF has none, or if writes before it are missing.
    Optional<AofCommitRecord> commitRecord() {
        return hasSkippedCommands ? Optional.empty() : continuity.position();
    }

    /// See [AofContinuity#isOfSet].
    boolean isOfSet() {
        return continuity.isOfSet();
    }

    /// See [AofContinuity#unprovenBase].
    Optional<String> unprovenBase() {
        return continuity.unprovenBase();
    }

    /// Loads for one time slice.
    ///
    /// @return whether the load is complete
    boolean runSlice() throws IOException, Failure {
        if (index == parts.size()) {
            if (peak.hasDiscarded()) {
                peak.finish();
                throw new Failure(memoryLimits.use().loadBudget().refusal(peak.bytes()), true);
            }
            stats.dirty = 0;
            return true;
        }
        AofPart part = parts.get(index);
        PartReplay replay = present == null
                ? new PartReplay(env, dataset, memoryLimits.use(), memoryLimits.reservations(), file.ports, part, peak)
                : present;
        present = replay;
        CommandReader read;
        try {
            read = replay.runSlice();
        } catch (Failure failure) {
            if (failure.lacksMemory || !endsInPowerCut(part, replay.reader())) {
                throw failure;
            }
            closePart();
            index++;
            cut(part, replay.reader().committedOffset());
            beginAgain();
            return false;
        }
        long all = parts.stream().mapToLong(AofPart::bytes).sum();
        dataset.loadProgress().reached((int) ((bytesBefore + replay.offset()) * 100 / (all + 1)));
        if (read != null) {
            closePart();
            index++;
            bytesBefore += part.bytes();
        }
        if (read != null && !peak.hasDiscarded()) {
            hasSkippedCommands |= replay.hasSkippedCommands();
            Optional<String> gap = continuity.add(part, replay.preambleCommitRecord(), read);
            if (gap.isPresent()) {
                handleGap(part, gap.get());
            }
            ended(part, read);
        }
        return false;
    }

    private void handleGap(AofPart part, String why) throws Failure {
        String what = "The append only file " + part.name() + " does not continue the files before it: " + why;
        if (file.ports.isMember()) {
            throw new Failure(
                    what
                            + ". If the set has a master, replace this data node's volume. Otherwise keep a copy of the files, and restore a backup",
                    false);
        }
        env.log().warning(what + ". Keys may be missing, and replication needs a full sync");
    }

    private void ended(AofPart part, CommandReader read) throws IOException, Failure {
        boolean isOfSet = file.ports.isMember() && continuity.isOfSet();
        // A node in a replica set must know its exact replication offset. The AOF stores the offset only once per batch
        // of commands, so such a node discards the whole incomplete batch.
        long validBytes = isOfSet ? read.committedOffset() : read.completeOffset();
        if (validBytes == part.bytes()) {
            return;
        }
        cut(part, validBytes);
        if (isOfSet && read.hasUncommittedCommands()) {
            beginAgain();
        }
    }

    /// Whether the damage is only an unfinished last write, left by a power loss. This can be detected only on a
    /// node in a replica set, where every AOF write starts with a known header.
    private boolean endsInPowerCut(AofPart part, CommandReader read) throws IOException {
        TornTailDetector end = read.tornTailDetector().orElse(null);
        if (end == null || !file.ports.isMember() || index < parts.size() - 1) {
            return false;
        }
        // This blocking read delays no client: a node in a replica set loads its AOF only at startup.
        part.readFrom(read.committedOffset(), end::feed);
        return end.isTorn();
    }

    private void beginAgain() throws IOException {
        env.log()
                .notice("Reloading the AOF, because commands from its truncated tail may already have "
                        + "been applied");
        parts = listParts(file);
        index = 0;
        bytesBefore = 0;
        continuity = new AofContinuity();
        peak.begin();
        dropData();
    }

    private void cut(AofPart part, long validBytes) throws IOException, Failure {
        String what = "Unexpected end of file reading the append only file " + part.name() + " at offset " + validBytes
                + ": expected a complete write, got " + (part.bytes() - validBytes) + " bytes of one";
        if (index < parts.size()) {
            throw new Failure(what + ", and it is not the last AOF file", false);
        }
        if (!env.settings().isOn(Directives.AOF_LOAD_TRUNCATED)) {
            throw new Failure(what + "; set aof-load-truncated yes to truncate them", false);
        }
        AofDirectory directory = file.writer.directory();
        file.ports.worker().await(() -> directory.truncatePart(part, validBytes));
        env.log()
                .warning("The append-only file " + part.name()
                        + " ended in the middle of a write, and was truncated from " + part.bytes() + " to "
                        + validBytes + " bytes");
    }

    long nanosUntilNextRun(long nowNanos) {
        return present == null ? 0 : present.nanosUntilNextRun(nowNanos);
    }

    private void closePart() {
        if (present != null) {
            present.close();
            present = null;
        }
    }

    void close() {
        closePart();
        aofBuffer.replaying(false);
        dataset.loadProgress().finish();
    }
}
