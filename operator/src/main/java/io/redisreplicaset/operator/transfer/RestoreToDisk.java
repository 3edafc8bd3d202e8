package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.backup.TransferResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Restores a backup to the disk of a data node that has never run. See `docs/development/node-protocol.md` for how the
/// node loads it.
public final class RestoreToDisk {
    static final String SNAPSHOT = "dump.rdb";

    /// A marker file that lets the data node load another replica set's RDB. It says what was restored.
    public static final String MARKER_FILE = "restored";

    public static final String AOF_DIRECTORY = "appendonlydir";

    private static final String PARTIAL = "restore.partial";
    private static final List<String> SIGNS_OF_DATA = List.of(SNAPSHOT, AOF_DIRECTORY, "node.meta");

    private RestoreToDisk() {}

    /// Fetches the backup into the node's data directory, and returns a result message for the user.
    static String seed(BackupFiles backups, String path, Optional<String> sha256, Path directory) throws IOException {
        requireUnused(directory);
        Path partial = directory.resolve(PARTIAL);
        try {
            TransferResult receipt = backups.fetch(path, sha256, partial);
            mark(directory, path);
            Files.move(partial, directory.resolve(SNAPSHOT));
            DirectoryStore.fsyncDirectory(directory);
            return path + " is restored: " + receipt.line();
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /// Like [#seed], for one shard of the backup whose manifest is at `path`. A shard that the manifest does not
    /// list had no slots, and starts empty.
    static String seedShard(BackupFiles backups, String path, Optional<String> sha256, int shard, Path directory)
            throws IOException {
        BackupManifest.Entry entry =
                backups.manifest(path, sha256).ofShard(shard).orElse(null);
        if (entry != null) {
            return seed(
                    backups, entry.pathBeside(path), Optional.of(entry.content().sha256()), directory);
        }
        requireUnused(directory);
        mark(directory, path);
        return path + " has no shard " + shard + ", which starts without slots";
    }

    public static void requireUnused(Path directory) throws IOException {
        if (holdsData(directory)) {
            throw new IOException("the node's volume already holds data, which a restore never overwrites");
        }
    }

    /// Writes the marker file, with a note of what was restored.
    public static void mark(Path directory, String origin) throws IOException {
        byte[] note = origin.getBytes(StandardCharsets.UTF_8);
        DirectoryStore.writeDurably(directory.resolve(MARKER_FILE), new ByteArrayInputStream(note), note.length);
        DirectoryStore.fsyncDirectory(directory);
    }

    /// Whether the restore has already completed. The kubelet reruns init containers whenever it re-creates the pod
    /// sandbox.
    public static boolean isDone(Path directory) {
        return Files.exists(directory.resolve(MARKER_FILE)) && holdsData(directory);
    }

    private static boolean holdsData(Path directory) {
        return SIGNS_OF_DATA.stream().map(directory::resolve).anyMatch(Files::exists);
    }
}
