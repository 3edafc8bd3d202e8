package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.node.RespReply;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// Runs the steps of a production [Archiver] when it is called, in place of its threads and sockets.
public final class SimulatedArchiver {
    static final Duration INTERVAL = Duration.ofSeconds(10);
    static final Duration RETENTION = Duration.ofHours(1);

    private static final Duration RETENTION_INTERVAL = Duration.ofHours(1);
    private static final Duration INDEX_POLL = Duration.ofSeconds(15);

    private final Archiver archiver;
    private final ArchivedStream stream;
    private final int shard;
    private final String setId;
    private final SegmentWriter writer;
    private final SegmentUploader uploader;
    private final StreamUpkeep upkeep;
    private long retentionDueMillis;
    private long indexDueMillis;

    SimulatedArchiver(ArchiveDirectory directory, String setId, Path spool, Supplier<ArchiveClock.Now> clocks)
            throws IOException, InterruptedException {
        this(load(directory, 0, spool, clocks), 0, setId);
    }

    /// Runs the steps of one shard.
    SimulatedArchiver(Archiver archiver, int shard, String setId) throws IOException {
        this.archiver = archiver;
        this.shard = shard;
        this.setId = setId;
        archiver.owner().claim(shard, setId);
        stream = archiver.stream(shard);
        writer = new SegmentWriter(stream.spool(), stream.read(Timeline::lastSegment), stream);
        uploader = new SegmentUploader(stream, new Semaphore(SegmentUploader.HEAP_KIBIBYTES));
        upkeep = new StreamUpkeep(stream, new Semaphore(1));
    }

    /// Creates an archiver that has listed the store.
    ///
    /// @param shards 0 for a replica set
    static Archiver load(ArchiveDirectory directory, int shards, Path spool, Supplier<ArchiveClock.Now> clocks)
            throws IOException, InterruptedException {
        Map<Integer, SetNodes> unused = new TreeMap<>();
        for (int shard = 0; shard < Math.max(1, shards); shard++) {
            unused.put(shard, new SetNodes(List.of(), spool, Optional.empty()));
        }
        Archiver archiver = new Archiver(
                directory, new Archiver.Settings(unused, shards > 0, spool, INTERVAL, RETENTION, false), clocks);
        archiver.open();
        archiver.complete();
        return archiver;
    }

    public ArchiveReport report() {
        return archiver.report();
    }

    /// Begins a connection to the master, and returns the position after which its stream should begin.
    Optional<StreamPosition> connect() {
        stream.clock().connecting(stream.now());
        return writer.position();
    }

    /// Like [#connect], but returns the `PSYNC` command.
    public List<String> requestStream() {
        return StreamStart.psync(connect());
    }

    void begin(StreamPosition start, boolean isGap) throws IOException {
        stream.began(start.id());
        writer.begin(start, isGap);
    }

    /// Takes the master's reply to [#requestStream].
    public void begin(RespReply reply) throws IOException {
        StreamStart start = StreamStart.parse(reply);
        begin(start.position(), start.gap().isPresent());
    }

    /// Archives the whole commands at the beginning of `bytes`, and returns their size.
    public int take(byte[] bytes) throws IOException {
        int whole = wholeCommandBytes(bytes);
        CommandScanner scanner = new CommandScanner(new ByteArrayInputStream(bytes, 0, whole));
        for (CommandScanner.Kind kind = scanner.next(); kind != CommandScanner.Kind.END; kind = scanner.next()) {
            writer.take(kind, scanner, setId);
        }
        return whole;
    }

    private static int wholeCommandBytes(byte[] bytes) throws IOException {
        CommandScanner scanner = new CommandScanner(new ByteArrayInputStream(bytes));
        long whole = 0;
        try {
            while (scanner.next() != CommandScanner.Kind.END) {
                whole += scanner.skip();
            }
        } catch (EOFException _) {
            // The rest of the last command is still on its way.
        }
        return Math.toIntExact(whole);
    }

    /// Breaks the connection to the master.
    public void disconnect() throws IOException {
        writer.end();
    }

    /// Uploads the finished segments, and checks and expires files if that is due.
    ///
    /// @return whether a base is due
    /// @throws IOException if the store has failed. The next call tries again
    public boolean maintain() throws IOException, InterruptedException {
        while (!stream.spool().isEmpty()) {
            uploader.uploadNext();
        }
        archiver.probe().runIfDue();
        boolean _ = archiver.audit(shard).checkIfDue();
        if (stream.now().steadyMillis() >= retentionDueMillis) {
            archiver.stored().expireIndexes();
            if (archiver.stored().cuts().isPresent()) {
                boolean _ = archiver.stored().cuts().get().expire(archiver.floorMillis());
            }
            boolean isDone = archiver.audit(shard).expire(archiver.stored().floorOfStreams(archiver.floorMillis()));
            retentionDueMillis = stream.now().steadyMillis() + (isDone ? RETENTION_INTERVAL.toMillis() : 0);
        }
        if (stream.now().steadyMillis() >= indexDueMillis) {
            indexDueMillis = stream.now().steadyMillis() + INDEX_POLL.toMillis();
            archiver.stored().writeIndexIfDue();
        }
        return upkeep.isBaseDue();
    }

    /// @throws IOException if the store has failed, or the stream has no mark at or after the position
    public void saveBase(StreamPosition position, byte[] rdb) throws IOException, InterruptedException {
        long _ = stream.awaitMark(position, Duration.ZERO);
        var _ = upkeep.take((files, naming) ->
                files.save(naming.path(position.id(), position.offset()), new ByteArrayInputStream(rdb), rdb.length));
    }
}
