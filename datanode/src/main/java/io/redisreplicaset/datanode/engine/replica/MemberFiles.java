package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.membership.DataPosition;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.persistence.disk.DirectoryUsage;
import io.redisreplicaset.datanode.persistence.disk.DisplacedFiles;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.replication.backlog.DiskSpace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// The snapshot or AOF from which a member would restart. Create it on the main thread, and use it on the disk thread.
final class MemberFiles {
    /// Shared, because a new one would read the mount table again at every check.
    private static final DirectoryUsage USAGE = new DirectoryUsage();

    private final SnapshotDisk disk;
    private final Path directory;
    private final Path snapshot;
    private final Path aofDirectory;
    private final Path manifest;
    private final boolean usesAof;
    private final long maxDirectoryBytes;
    private final DisplacedFiles displaced;

    MemberFiles(Settings settings, SnapshotDisk disk) {
        this.disk = disk;
        directory = Path.of(settings.get(Directives.DIR)).toAbsolutePath();
        snapshot = directory.resolve(settings.get(Directives.DB_FILENAME));
        aofDirectory = directory.resolve(settings.get(Directives.APPEND_DIRNAME));
        manifest = aofDirectory.resolve(settings.get(Directives.APPEND_FILENAME) + ".manifest");
        usesAof = settings.isOn(Directives.APPEND_ONLY);
        maxDirectoryBytes = settings.getLong(Directives.DIR_MAX_BYTES);
        displaced = disk.displacedFiles(directory);
    }

    DisplacedFiles displaced() {
        return displaced;
    }

    /// The position of the files; empty if they hold no data that a master of a set wrote.
    ///
    /// @param inMemory the last position of the data in memory, which stands for that of an AOF
    Optional<DataPosition> position(DataPosition inMemory) throws IOException {
        if (usesAof) {
            return Optional.of(inMemory).filter(_ -> disk.exists(manifest));
        }
        RdbMetadata facts = snapshotMetadata();
        try {
            return facts.marker()
                    .map(HistoryMarker::parse)
                    .flatMap(marker -> facts.position().map(at -> DataPosition.of(marker, at.offset())));
        } catch (IllegalArgumentException malformedMarker) {
            return Optional.empty();
        }
    }

    private RdbMetadata snapshotMetadata() throws IOException {
        byte[] bytes = disk.readHead(snapshot, RdbHead.MAX_BYTES);
        RdbHead head = new RdbHead();
        boolean _ = head.take(bytes, 0, bytes.length);
        return head.metadata();
    }

    /// Keeps the files, which are at `position`, beyond the next save or AOF rewrite.
    DisplacedFiles.Copy keep(DataPosition position) throws IOException {
        return usesAof
                ? displaced.keepAof(manifest, position.epoch(), position.offset())
                : displaced.keepSnapshot(snapshot, position.epoch(), position.offset());
    }

    /// Whether deleting the copy would free its space.
    boolean takesSpace(DisplacedFiles.Copy copy) {
        return !displaced.isLinkedTo(copy, snapshot, aofDirectory);
    }

    /// Estimates the next snapshot as the last one, plus all that the data has grown in memory since.
    long nextSnapshotBytes(long memoryBytes) {
        try {
            long savedMemoryBytes = Math.max(0, snapshotMetadata().memoryBytes());
            return Math.min(memoryBytes, disk.sizeOf(snapshot) + Math.max(0, memoryBytes - savedMemoryBytes));
        } catch (IOException unreadable) {
            return memoryBytes;
        }
    }

    /// Whether snapshots of this total size, which may have begun, fit on the volume and within `dir-max-size`.
    boolean hasSpaceFor(long snapshotBytes) {
        DiskSpace space = measure();
        return space.availableBytes(maxDirectoryBytes) + space.savingBytes() >= snapshotBytes;
    }

    /// The space that an optional file may take. Save points fire while it exists, so a snapshot must fit beside it.
    ///
    /// There is none on a tmpfs, and none without `dir-max-size`: a restarted container does not know the limit at
    /// which its pod is evicted until the operator sends it.
    long spareBytes(long nextSnapshotBytes) {
        DiskSpace space = measure();
        return maxDirectoryBytes == 0 || space.isMemory()
                ? 0
                : space.availableBytes(maxDirectoryBytes) - nextSnapshotBytes;
    }

    private DiskSpace measure() {
        return USAGE.measure(directory, aofDirectory);
    }
}
