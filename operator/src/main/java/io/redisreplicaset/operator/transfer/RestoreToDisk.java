package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.backup.RestoreRecord;
import io.redisreplicaset.operator.backup.RestoreRecord.Request;
import io.redisreplicaset.operator.backup.TransferResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Restores a backup to the disk of a data node that has never served. See `docs/development/node-protocol.md` for how
/// the node loads it.
public final class RestoreToDisk {
    static final String SNAPSHOT = "dump.rdb";

    /// A marker file that lets the data node load another replica set's RDB. It holds the [RestoreRecord].
    public static final String MARKER_FILE = "restored";

    public static final String AOF_DIRECTORY = "appendonlydir";

    /// The name of the AOF directory while its files are being deleted.
    static final String DISCARDED_AOF = "restore.discarded";

    static final String NODE_META = "node.meta";

    private static final String PARTIAL = "restore.partial";
    private static final List<String> SIGNS_OF_DATA = List.of(SNAPSHOT, AOF_DIRECTORY, NODE_META);

    /// Separates the two copies in `node.meta`, each of which is padded with zeros.
    private static final Pattern PADDING = Pattern.compile("\0+");

    private RestoreToDisk() {}

    /// Fetches the backup into the node's data directory.
    static RestoreRecord seed(
            BackupFiles backups, String path, Optional<String> sha256, Request request, Path directory)
            throws IOException {
        return seed(backups, path, path, sha256, request, directory);
    }

    /// @param path the backup, which is either `file` or the manifest that lists it
    private static RestoreRecord seed(
            BackupFiles backups, String path, String file, Optional<String> sha256, Request request, Path directory)
            throws IOException {
        if (holdsData(directory)) {
            requireStored(backups, file);
            if (sha256.isEmpty()) {
                requireStored(backups, file + BackupFiles.CHECKSUM_SUFFIX);
            }
        }
        vacate(directory, request);
        Path partial = directory.resolve(PARTIAL);
        try {
            TransferResult receipt = backups.fetch(file, sha256, partial);
            RdbHeader header = RdbHeader.read(partial);
            RestoreRecord record = new RestoreRecord(
                    path + " is restored: " + receipt.line(), header.time(), header.position(), "", request);
            mark(directory, record);
            Files.move(partial, directory.resolve(SNAPSHOT));
            DirectoryStore.fsyncDirectory(directory);
            return record;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /// Like [#seed], for one shard of the backup whose manifest is at `path`. A shard that the manifest does not
    /// list had no slots, and starts empty.
    static RestoreRecord seedShard(
            BackupFiles backups, String path, Optional<String> sha256, int shard, Request request, Path directory)
            throws IOException {
        BackupManifest.Entry entry =
                backups.manifest(path, sha256).ofShard(shard).orElse(null);
        if (entry != null) {
            return seed(
                    backups,
                    path,
                    entry.pathBeside(path),
                    Optional.of(entry.content().sha256()),
                    request,
                    directory);
        }
        vacate(directory, request);
        RestoreRecord record = new RestoreRecord(
                path + " has no shard " + shard + ", which starts without slots", Optional.empty(), "", "", request);
        mark(directory, record);
        return record;
    }

    private static void requireStored(BackupFiles backups, String file) throws IOException {
        backups.store()
                .read(file)
                .orElseThrow(() -> new IOException("the store has no " + file))
                .close();
    }

    /// Writes the marker file.
    public static void mark(Path directory, RestoreRecord record) throws IOException {
        byte[] note = record.text().getBytes(StandardCharsets.UTF_8);
        DirectoryStore.writeDurably(directory.resolve(MARKER_FILE), new ByteArrayInputStream(note), note.length);
        DirectoryStore.fsyncDirectory(directory);
    }

    /// Returns the record of a completed restore that stays in the directory. The kubelet reruns init containers
    /// whenever it re-creates the pod sandbox, and a PVC outlives its pod.
    ///
    /// A restore with another id stays only if its data may have been served.
    public static Optional<RestoreRecord> kept(Path directory, Request request) throws IOException {
        if (!isRestored(directory)) {
            return Optional.empty();
        }
        RestoreRecord earlier = RestoreRecord.parse(Files.readString(directory.resolve(MARKER_FILE)));
        boolean stays =
                request.id().isEmpty() || request.id().equals(earlier.request().id()) || hasVoted(directory);
        return stays ? Optional.of(earlier) : Optional.empty();
    }

    /// Deletes an earlier restore that is not [#kept]. It may be the last copy of its backup, so the caller must first
    /// have found the replacement in the store.
    ///
    /// @throws IOException if the directory holds data that stays
    public static void vacate(Path directory, Request request) throws IOException {
        deleteTree(directory.resolve(DISCARDED_AOF));
        if (isRestored(directory) && kept(directory, request).isEmpty()) {
            discard(directory);
        }
        if (holdsData(directory)) {
            throw new IOException("the node's volume already holds data, which a restore never overwrites");
        }
    }

    /// Each step is atomic, and leaves either the whole earlier restore with its marker or no data. After a kill the
    /// user may remove `spec.bootstrap`, and the data node then loads whatever is left.
    private static void discard(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(NODE_META));
        DirectoryStore.fsyncDirectory(directory);
        Path aof = directory.resolve(AOF_DIRECTORY);
        if (Files.exists(aof)) {
            Files.move(aof, directory.resolve(DISCARDED_AOF), StandardCopyOption.ATOMIC_MOVE);
            DirectoryStore.fsyncDirectory(directory);
        }
        Files.deleteIfExists(directory.resolve(SNAPSHOT));
        DirectoryStore.fsyncDirectory(directory);
        Files.delete(directory.resolve(MARKER_FILE));
        deleteTree(directory.resolve(DISCARDED_AOF));
        DirectoryStore.fsyncDirectory(directory);
    }

    /// A member stores an epoch before it serves as master or acknowledges a write as replica. Anything unreadable in
    /// `node.meta` counts as an epoch.
    private static boolean hasVoted(Path directory) throws IOException {
        Path meta = directory.resolve(NODE_META);
        return Files.exists(meta)
                && PADDING.splitAsStream(Files.readString(meta, StandardCharsets.ISO_8859_1))
                        .anyMatch(copy -> !copy.isEmpty() && !copy.contains("\npromised-epoch=0\n"));
    }

    private static void deleteTree(Path root) throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(root)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    private static boolean isRestored(Path directory) {
        return Files.exists(directory.resolve(MARKER_FILE)) && holdsData(directory);
    }

    private static boolean holdsData(Path directory) {
        return SIGNS_OF_DATA.stream().map(directory::resolve).anyMatch(Files::exists);
    }
}
