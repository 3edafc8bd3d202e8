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
    private final SnapshotDisk disk;
    private final Path directory;
    private final Path snapshot;
    private final Path aofDirectory;
    private final Path manifest;
    private final boolean usesAof;
    private final long maxDirectoryBytes;
    private final DisplacedFiles displaced;
    private final DirectoryUsage usage = new DirectoryUsage();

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
        byte[] bytes = disk.readHead(snapshot, RdbHead.MAX_BYTES);
        RdbHead head = new RdbHead();
        boolean _ = head.take(bytes, 0, bytes.length);
        RdbMetadata facts = head.metadata();
        try {
            return facts.marker()
                    .map(HistoryMarker::parse)
                    .flatMap(marker -> facts.position().map(at -> DataPosition.of(marker, at.offset())));
        } catch (IllegalArgumentException malformedMarker) {
            return Optional.empty();
        }
    }

    /// Keeps the files, which are at `position`, beyond the next save or AOF rewrite.
    DisplacedFiles.Copy keep(DataPosition position) throws IOException {
        return usesAof
                ? displaced.keepAof(manifest, position.epoch(), position.offset())
                : displaced.keepSnapshot(snapshot, position.epoch(), position.offset());
    }

    /// Whether a snapshot of this size, which may have begun, fits on the volume and within `dir-max-size`.
    boolean hasSpaceFor(long snapshotBytes) {
        return measure().fits(snapshotBytes, maxDirectoryBytes);
    }

    /// Whether files here count against the memory limit.
    boolean isInMemory() {
        return measure().isMemory();
    }

    private DiskSpace measure() {
        return usage.measure(directory, aofDirectory);
    }
}
