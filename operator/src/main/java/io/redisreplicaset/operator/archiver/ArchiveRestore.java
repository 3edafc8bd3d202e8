package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Replay;
import io.redisreplicaset.operator.archive.RestoredPoint;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StoredSegment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.backup.RestoreRecord;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import io.redisreplicaset.operator.transfer.MissingKeyException;
import io.redisreplicaset.operator.transfer.RdbHeader;
import io.redisreplicaset.operator.transfer.RestoreToDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/// Restores a point of an archive to the disk of a data node that has never run, as an AOF directory. The data node
/// replays that at its first start, and replaces it with an RDB unless `appendonly` is on.
final class ArchiveRestore {
    private static final String PARTIAL = "restore.partial.d";
    private static final String LOCK_FILE = "restore.lock";
    private static final String BASE_FILE = "appendonly.aof.1.base.rdb";
    private static final String LOG_FILE = "appendonly.aof.1.incr.aof";
    private static final String MANIFEST_FILE = "appendonly.aof.manifest";

    /// Bounds the requests of a restore, since each plan around a damaged file lists and downloads again.
    static final int MAX_PLANS = 8;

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
        RestoreTarget.Plan plan = target.plan(archive, damaged);
        List<String> warnings = new ArrayList<>(plan.warnings());
        RestoreToDisk.vacate(directory, request);
        // `latest` must not move to before a damaged file.
        long millis = plan.millis();
        String firstDamage = "";
        for (int plans = 1; ; plans++) {
            try {
                return restore(plan, warnings);
            } catch (MissingKeyException missing) {
                throw plans == 1
                        ? missing
                        : new IOException(firstDamage + ". Without it, " + missing.getMessage(), missing);
            } catch (DamagedFileException damage) {
                firstDamage = plans == 1 ? String.valueOf(damage.getMessage()) : firstDamage;
                if (plans == MAX_PLANS) {
                    throw new IOException(
                            damage.getMessage() + ". The restore stops after " + MAX_PLANS + " damaged files. Run"
                                    + " `rrs archive verify --mark-damaged`, so that it leaves them all out",
                            damage);
                }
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

    private RestoreRecord restore(RestoreTarget.Plan plan, List<String> warnings) throws IOException {
        if (plan.replay().isEmpty()) {
            return mark(plan, "", warnings);
        }
        Replay replay = plan.replay().get();
        long logBytes = plan.segments().stream()
                .mapToLong(stored -> bytes(stored.segment()))
                .sum();
        doneBytes.set(0);
        totalBytes = replay.base().bytes() + logBytes;
        deletePartial();
        List<String> allWarnings = new ArrayList<>(warnings);
        new RestoreSpace(replay.base().bytes(), logBytes)
                .check(directory.toFile().getUsableSpace())
                .ifPresent(allWarnings::add);

        Path partial = Files.createDirectory(directory.resolve(PARTIAL));
        fetchBase(plan.stream(), replay.base(), partial.resolve(BASE_FILE));
        StreamPosition end = writeLog(plan.stream(), replay, plan.segments(), partial);
        byte[] manifest = ("file " + BASE_FILE + " seq 1 type b\nfile " + LOG_FILE + " seq 1 type i\n")
                .getBytes(StandardCharsets.US_ASCII);
        DirectoryStore.writeDurably(
                partial.resolve(MANIFEST_FILE), new ByteArrayInputStream(manifest), manifest.length);
        DirectoryStore.fsyncDirectory(partial);
        RestoreRecord record = mark(plan, end.id() + ":" + end.offset(), allWarnings);
        Files.move(partial, directory.resolve(RestoreToDisk.AOF_DIRECTORY));
        DirectoryStore.fsyncDirectory(directory);
        return record;
    }

    private RestoreRecord mark(RestoreTarget.Plan plan, String position, List<String> warnings) throws IOException {
        String result = RestoredPoint.line(
                Instant.ofEpochMilli(plan.millis()), plan.stream().path());
        RestoreRecord record =
                new RestoreRecord(result, Optional.empty(), position, String.join(" ", warnings), request);
        RestoreToDisk.mark(directory, record);
        return record;
    }

    private static long bytes(Segment segment) {
        return segment.lastOffset() - segment.firstOffset() + 1;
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

    private StreamPosition writeLog(StreamDirectory stream, Replay replay, List<StoredSegment> segments, Path partial)
            throws IOException {
        int database = RdbHeader.read(partial.resolve(BASE_FILE))
                .streamDatabase()
                .orElseThrow(() -> new IOException("the base has no field repl-stream-db"));
        try (AofAssembler aof = new AofAssembler(
                        partial.resolve(LOG_FILE), replay.base().position(), database);
                FetchAhead files = new FetchAhead(stream)) {
            for (int i = 0; i < replay.parts().size(); i++) {
                Replay.Part part = replay.parts().get(i);
                Optional<Long> until = i == replay.parts().size() - 1 ? replay.untilMillis() : Optional.empty();
                for (StoredSegment stored : segments) {
                    Segment segment = stored.segment();
                    if (part.overlaps(segment)) {
                        files.add(segment.path(), stored.bytes(), file -> {
                            // Two archivers may have written the same bytes.
                            if (segment.lastOffset() > aof.offset() && !aof.hasPassedTarget()) {
                                requireNoGap(stream, aof.offset(), segment.firstOffset() - 1);
                                append(stream, segment, file, in -> aof.append(segment, in, part.lastOffset(), until));
                            }
                        });
                    }
                }
                files.finish();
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

    private void append(StreamDirectory stream, Segment segment, FetchAhead.Source file, CheckedFile.Reader reader)
            throws IOException {
        try {
            CheckedFile.readSegment(stream, segment, file, reader);
        } catch (DamagedFileException damage) {
            damaged.add(stream.path() + segment.path());
            throw damage;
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
