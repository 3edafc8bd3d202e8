package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.NullConnection;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.StreamApplier;
import io.redisreplicaset.datanode.engine.aof.AofReplay.Failure;
import io.redisreplicaset.datanode.engine.limits.LoadMemoryBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.limits.Reservations;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.UnappliedCommand;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.persistence.aof.AofCommitRecord;
import io.redisreplicaset.datanode.persistence.aof.AofFormatException;
import io.redisreplicaset.datanode.persistence.aof.CommandReader;
import io.redisreplicaset.datanode.persistence.disk.AofPart;
import io.redisreplicaset.datanode.persistence.disk.SnapshotBlocks;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Replays one AOF file: its RDB preamble, if any, then its commands. Like replicated commands, they skip permission
/// checks and see expired keys.
final class PartReplay {
    private static final long SLICE_NANOS = 5_000_000;
    private static final int FAILURES_LOGGED = 10;

    private final Environment env;
    private final Dataset dataset;
    private final Reservations reservations;
    private final StreamApplier applier;
    private final AofPart part;
    private final SnapshotBlocks blocks;
    private final Client client;
    private final RespWriter discarded = RespWriter.discarding();
    private final LoadMemoryBudget loadBudget;
    private final MemoryPeak peak;
    private final boolean stopsAtFailure;

    private @Nullable SnapshotLoad snapshot;
    private RdbMetadata metadata = RdbMetadata.NONE;
    private CommandReader reader;
    private long failures;

    /// Whether the RDB preamble did not fit, so that the start of the commands is unknown.
    private boolean isAbandoned;

    // The last block passed to the RDB loader. It may also contain the first commands.
    private byte[] lastBlock = {};
    private long bytesGiven;

    PartReplay(
            Environment env,
            Dataset dataset,
            MemoryUse memoryUse,
            Reservations reservations,
            AppendOnlyFile.Ports ports,
            AofPart part,
            MemoryPeak peak)
            throws IOException {
        this.env = env;
        this.dataset = dataset;
        this.reservations = reservations;
        this.applier = ports.applier().get();
        this.part = part;
        this.blocks = ports.disk()
                .read(part.directory().toString(), part.name(), () -> {})
                .orElseThrow(() -> new IOException(part.name() + " no longer exists"));
        this.client = new Client(0, new NullConnection("aof"), env.clock().unixMillis());
        this.loadBudget = memoryUse.loadBudget();
        this.peak = peak;
        dataset.loadProgress().limitedTo(loadBudget.hardLimitBytes());
        this.stopsAtFailure = ports.isMember()
                || env.settings().get(Directives.PROPAGATION_ERROR_BEHAVIOR).equals("panic");
        this.reader = readerFrom(0);
        client.kind(Client.Kind.UPSTREAM);
        if (part.beginsWithSnapshot()) {
            SnapshotLoad.Mode mode = SnapshotLoad.Mode.inPlace(part.bytes());
            snapshot = ports.loads().load(mode, new Preamble(), new SnapshotLoad.Listener() {});
        }
    }

    private CommandReader readerFrom(long offset) {
        return new CommandReader(
                offset,
                part.writtenBytes(),
                HeapSize.MAX_BYTES / 3 * 2,
                reservations::allocateForStream,
                applier.prefetcher().hookFor(client));
    }

    long offset() {
        return snapshot == null ? reader.offset() : snapshot.bytesLoaded();
    }

    CommandReader reader() {
        return reader;
    }

    Optional<AofCommitRecord> preambleCommitRecord() {
        return metadata.position()
                .map(streamPosition -> new AofCommitRecord(
                        streamPosition.replicationId().hex(),
                        streamPosition.offset(),
                        streamPosition.streamDatabase(),
                        metadata.marker().orElse(""),
                        false));
    }

    /// Replays the file for one time slice.
    ///
    /// @return the reader once it has reached the end of the file; null until then
    @Nullable
    CommandReader runSlice() throws IOException, Failure {
        try {
            if (snapshot != null) {
                loadSnapshot(snapshot);
                return null;
            }
            return isAbandoned || runBlocks() ? reader : null;
        } catch (AofFormatException damaged) {
            throw new Failure(
                    "Bad file format reading the append only file " + part.name() + " " + damaged.getMessage(), false);
        }
    }

    private void loadSnapshot(SnapshotLoad load) throws AofFormatException, Failure {
        SnapshotLoad.State state = load.runSlice();
        // Stay in the loading state: commands may follow the RDB preamble.
        dataset.state().beginLoading();
        switch (state) {
            case LOADING -> {}
            case FAILED -> {
                if (!load.lacksMemory()) {
                    throw new Failure("Can't load the snapshot in " + part.name() + ": " + load.failure(), false);
                }
                snapshot = null;
                isAbandoned = true;
                discardData(load.neededBytes());
            }
            case LOADED -> {
                snapshot = null;
                metadata = load.metadata();
                reader = readerFrom(load.bytesLoaded());
                int unread = (int) (bytesGiven - load.bytesLoaded());
                runBlock(Arrays.copyOfRange(lastBlock, lastBlock.length - unread, lastBlock.length));
            }
        }
    }

    /// Replays commands for one time slice, and returns whether the end of the file was reached.
    private boolean runBlocks() throws IOException, AofFormatException, Failure {
        long deadline = env.clock().nanos() + SLICE_NANOS;
        for (byte[] block = blocks.next(); block != null; block = blocks.next()) {
            runBlock(block);
            if (env.clock().nanos() - deadline >= 0) {
                return false;
            }
        }
        if (!blocks.isOver()) {
            return false;
        }
        if (blocks.failure() != null) {
            throw new IOException(blocks.failure());
        }
        reader.endOfBytes();
        return true;
    }

    private void runBlock(byte[] block) throws AofFormatException, Failure {
        reader.feed(block);
        applier.beginBurst();
        for (Request request = reader.next(); request != null; request = reader.next()) {
            discarded.clear();
            boolean isFlush = request.is(0, "flushall");
            if (isFlush) {
                peak.used(usedBytes());
                peak.flushed();
            }
            UnappliedCommand failed = applier.apply(client, request, discarded);
            if (isFlush && peak.hasDiscarded()) {
                freeDroppedData();
            }
            // Ignore a failed SCRIPT command. Redis before 7.0 wrote those to the AOF, but replay does not need them,
            // because each script call was logged with its full source.
            if (failed != null
                    && (request.isTruncated()
                            || (!failed.isMessage() && !failed.name().startsWith("script|")))) {
                handleFailure(failed, request);
            }
        }
        requireMemory();
    }

    private void requireMemory() throws Failure {
        if (dataset.keyspace().freeDownTo(loadBudget.hardLimitBytes())) {
            peak.used(usedBytes());
        } else {
            discardData(usedBytes());
        }
    }

    /// Makes space, so that the rest of the replay can measure the [MemoryPeak].
    ///
    /// @param bytes the memory that the data so far needs
    private void discardData(long bytes) throws Failure {
        if (peak.isKnown()) {
            throw new Failure(loadBudget.refusal(peak.bytes()), true);
        }
        peak.discarded(bytes);
        dataset.dropData();
        freeDroppedData();
    }

    private void freeDroppedData() {
        dataset.keyspace().endCommand();
        boolean _ = dataset.keyspace().freeDownTo(0);
    }

    private long usedBytes() {
        return dataset.keyspace().memory().usedBytes();
    }

    /// Handles a command that failed during AOF replay. It is normally skipped, as in Redis, because it may depend
    /// on writes that a script kept out of the AOF.
    ///
    /// @throws Failure this node cannot execute the command, or is not allowed to skip commands
    private void handleFailure(UnappliedCommand failed, Request request) throws Failure {
        if (failed.lackedMemory() && !request.isTruncated()) {
            discardData(usedBytes() + request.wireLength());
        }
        // A command may need a key that was discarded.
        if (peak.hasDiscarded()) {
            return;
        }
        long offset = reader.offset() - request.wireLength();
        String what =
                " command '" + failed.name() + "' reading the append only file " + part.name() + " at offset " + offset;
        if (failed.error().startsWith("ERR unknown command")) {
            throw new Failure(
                    "Unknown" + what + ". On the server that wrote it, delete unsupported keys and run BGREWRITEAOF",
                    false);
        }
        String message = "Failed" + what + ": " + failed.error();
        if (stopsAtFailure || !failed.isDivergence()) {
            throw new Failure(message, failed.lackedMemory());
        }
        if (failures++ < FAILURES_LOGGED) {
            env.log().warning(message + ". Skipping the command");
        }
    }

    boolean hasSkippedCommands() {
        return failures > 0;
    }

    long nanosUntilNextRun(long nowNanos) {
        if (snapshot != null) {
            return snapshot.nanosUntilNextRun(nowNanos);
        }
        return blocks.hasBlock() || blocks.isOver() ? 0 : Long.MAX_VALUE;
    }

    void close() {
        if (snapshot != null) {
            snapshot.cancel();
        }
        client.transaction(null);
        reader.close();
        blocks.close();
    }

    /// Feeds the file's blocks to the loader of its RDB preamble.
    private final class Preamble implements SnapshotBlocks {
        @Override
        public byte @Nullable [] next() {
            byte[] block = blocks.next();
            if (block != null) {
                lastBlock = block;
                bytesGiven += block.length;
            }
            return block;
        }

        @Override
        public boolean hasBlock() {
            return blocks.hasBlock();
        }

        @Override
        public boolean isOver() {
            return blocks.isOver();
        }

        @Override
        public @Nullable String failure() {
            return blocks.failure();
        }

        @Override
        public void close() {
            // Keep the file open: commands may follow the preamble.
        }
    }
}
