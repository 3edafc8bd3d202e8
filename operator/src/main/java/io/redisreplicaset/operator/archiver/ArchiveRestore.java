package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Replay;
import io.redisreplicaset.operator.archive.RestoredPoint;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.backup.RestoreRecord;
import io.redisreplicaset.operator.text.Digests;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import io.redisreplicaset.operator.transfer.RdbHeader;
import io.redisreplicaset.operator.transfer.RestoreToDisk;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Restores a point of an archive to the disk of a data node that has never run, as an AOF directory. The data node
/// replays that at its first start, and replaces it with an RDB unless `appendonly` is on.
final class ArchiveRestore {
    private static final String PARTIAL = "restore.partial.d";
    private static final String LOCK_FILE = "restore.lock";
    private static final String BASE_FILE = "appendonly.aof.1.base.rdb";
    private static final String LOG_FILE = "appendonly.aof.1.incr.aof";
    private static final String MANIFEST_FILE = "appendonly.aof.manifest";
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final long MEBIBYTE = 1 << 20;

    private final ArchiveDirectory archive;
    private final RestoreTarget target;
    private final RestoreRecord.Request request;
    private final Path directory;
    private final Set<String> damaged = new HashSet<>();
    private final AtomicLong doneBytes = new AtomicLong();
    private volatile long totalBytes;

    ArchiveRestore(ArchiveDirectory archive, RestoreTarget target, RestoreRecord.Request request, Path directory) {
        this.archive = archive;
        this.target = target;
        this.request = request;
        this.directory = directory;
    }

    /// The progress of the download. Thread-safe.
    int percent() {
        return Math.clamp(doneBytes.get() * 100 / Math.max(1, totalBytes), 0, 99);
    }

    /// A damaged file is worked around if other files give the same data, as an earlier base
    /// does.
    RestoreRecord run() throws IOException {
        Path lockFile = directory.resolve(LOCK_FILE);
        try (FileChannel lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!tryLock(lock)) {
                throw new IOException("another restore is writing to " + directory);
            }
            try {
                return restoreTarget();
            } finally {
                Files.deleteIfExists(lockFile);
            }
        }
    }

    private static boolean tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    private RestoreRecord restoreTarget() throws IOException {
        // Listed before the plan, so that what is archived in between does not count as left out.
        StaleCuts staleCuts = target.point() instanceof RestoreTarget.Point.Latest
                        && target.shard().isPresent()
                ? StaleCuts.in(archive)
                : StaleCuts.NONE;
        RestoreTarget.Plan plan = target.plan(archive, damaged);
        List<String> warnings = new ArrayList<>(plan.warnings());
        staleCuts.warning(plan.stream()).ifPresent(warnings::add);
        RestoreToDisk.vacate(directory, request);
        // `latest` must not move to before a damaged file.
        long millis = plan.millis();
        while (true) {
            try {
                return restore(plan, String.join(" ", warnings));
            } catch (DamagedFileException damage) {
                plan = planAround(damage, millis);
            } finally {
                deletePartial();
            }
        }
    }

    private RestoreTarget.Plan planAround(DamagedFileException damage, long millis) throws IOException {
        RestoreTarget same = target.point() instanceof RestoreTarget.Point.Latest
                ? new RestoreTarget(new RestoreTarget.Point.At(Instant.ofEpochMilli(millis)), target.shard())
                : target;
        try {
            return same.plan(archive, damaged);
        } catch (RestoreTarget.Blocked blocked) {
            throw new IOException(damage.getMessage() + ". Without it, " + blocked.getMessage(), blocked);
        }
    }

    private RestoreRecord restore(RestoreTarget.Plan plan, String warning) throws IOException {
        if (plan.replay().isEmpty()) {
            return mark(plan, "", warning);
        }
        Replay replay = plan.replay().get();
        List<Segment> segments = segments(plan.stream(), replay);
        for (Segment segment : segments) {
            replay = replay.before(segment);
        }
        segments.removeIf(Predicate.not(replay::needs));
        long logBytes = segments.stream().mapToLong(ArchiveRestore::bytes).sum();
        doneBytes.set(0);
        totalBytes = replay.base().bytes() + logBytes;
        deletePartial();
        requireSpace(replay.base().bytes(), logBytes);

        Path partial = Files.createDirectory(directory.resolve(PARTIAL));
        fetchBase(plan.stream(), replay.base(), partial.resolve(BASE_FILE));
        StreamPosition end = writeLog(plan.stream(), replay, segments, partial);
        byte[] manifest = ("file " + BASE_FILE + " seq 1 type b\nfile " + LOG_FILE + " seq 1 type i\n")
                .getBytes(StandardCharsets.US_ASCII);
        DirectoryStore.writeDurably(
                partial.resolve(MANIFEST_FILE), new ByteArrayInputStream(manifest), manifest.length);
        DirectoryStore.fsyncDirectory(partial);
        RestoreRecord record = mark(plan, end.id() + ":" + end.offset(), warning);
        Files.move(partial, directory.resolve(RestoreToDisk.AOF_DIRECTORY));
        DirectoryStore.fsyncDirectory(directory);
        return record;
    }

    private RestoreRecord mark(RestoreTarget.Plan plan, String position, String warning) throws IOException {
        String result = RestoredPoint.line(
                Instant.ofEpochMilli(plan.millis()), plan.stream().path());
        RestoreRecord record = new RestoreRecord(result, Optional.empty(), position, warning, request);
        RestoreToDisk.mark(directory, record);
        return record;
    }

    private static long bytes(Segment segment) {
        return segment.lastOffset() - segment.firstOffset() + 1;
    }

    /// Lists the segments of a replay in the order of their offsets.
    private List<Segment> segments(StreamDirectory stream, Replay replay) throws IOException {
        List<Segment> segments = new ArrayList<>();
        stream.forEachSegment(segment -> {
            if (replay.needs(segment) && !damaged.contains(stream.path() + segment.path())) {
                segments.add(segment);
            }
        });
        segments.sort(Comparator.comparingLong(Segment::firstOffset));
        return segments;
    }

    /// The data node also needs space for the RDB that it saves after the replay.
    private void requireSpace(long baseBytes, long logBytes) throws IOException {
        long needed = 2 * baseBytes + logBytes;
        long free = directory.toFile().getUsableSpace();
        if (free < needed) {
            throw new IOException("the volume needs " + Math.ceilDiv(needed, MEBIBYTE)
                    + " MiB for the base, the log since then and a snapshot, and has " + free / MEBIBYTE
                    + " MiB free. Restore into a set with a larger spec.persistence.size");
        }
    }

    private void fetchBase(StreamDirectory stream, Base base, Path to) throws IOException {
        String path = stream.path() + base.path();
        try {
            stream.backupFiles().fetch(path, Optional.empty(), to, doneBytes::addAndGet);
        } catch (DamagedFileException damage) {
            damaged.add(path);
            throw damage;
        }
    }

    private StreamPosition writeLog(StreamDirectory stream, Replay replay, List<Segment> segments, Path partial)
            throws IOException {
        int database = RdbHeader.read(partial.resolve(BASE_FILE))
                .streamDatabase()
                .orElseThrow(() -> new IOException("the base has no field repl-stream-db"));
        try (AofAssembler aof =
                new AofAssembler(partial.resolve(LOG_FILE), replay.base().position(), database)) {
            for (int i = 0; i < replay.parts().size(); i++) {
                Replay.Part part = replay.parts().get(i);
                Optional<Long> until = i == replay.parts().size() - 1 ? replay.untilMillis() : Optional.empty();
                for (Segment segment : segments) {
                    if (part.overlaps(segment) && segment.lastOffset() > aof.offset() && !aof.hasPassedTarget()) {
                        requireNoGap(stream, aof.offset(), segment.firstOffset() - 1);
                        append(stream, segment, content -> aof.append(segment, content, part.lastOffset(), until));
                    }
                }
                if (!aof.hasPassedTarget()) {
                    requireNoGap(stream, aof.offset(), part.lastOffset());
                }
            }
            return aof.finish();
        }
    }

    private static void requireNoGap(StreamDirectory stream, long reachedOffset, long wantedOffset) throws IOException {
        if (reachedOffset < wantedOffset) {
            throw new IOException("the segment after offset " + reachedOffset + " in " + stream.path()
                    + " was deleted during the restore");
        }
    }

    private interface Reader {
        void read(InputStream content) throws IOException;
    }

    private void append(StreamDirectory stream, Segment segment, Reader reader) throws IOException {
        String path = stream.path() + segment.path();
        MessageDigest digest = Digests.create("SHA-256");
        try (InputStream stored = new DigestInputStream(stream.read(segment.path()), digest);
                InputStream content = new GZIPInputStream(stream.keys().decrypt(path, stored), BUFFER_BYTES)) {
            reader.read(content);
            stored.transferTo(OutputStream.nullOutputStream());
            if (!HexFormat.of().formatHex(digest.digest()).startsWith(segment.checksum())) {
                throw new ProtocolException("its checksum differs from that in its name");
            }
        } catch (ZipException | EOFException | ProtocolException corrupt) {
            damaged.add(path);
            throw new DamagedFileException(
                    path + " is damaged: " + Objects.toString(corrupt.getMessage(), "it is truncated"));
        } catch (DamagedFileException missing) {
            damaged.add(path);
            throw missing;
        }
        doneBytes.addAndGet(bytes(segment));
    }

    private void deletePartial() throws IOException {
        Path partial = directory.resolve(PARTIAL);
        for (String name : List.of(BASE_FILE, LOG_FILE, MANIFEST_FILE)) {
            Files.deleteIfExists(partial.resolve(name));
        }
        Files.deleteIfExists(partial);
    }
}
