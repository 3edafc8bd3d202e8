package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.failure.PlainReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Deletes the files of one archive, and no others. It can be interrupted and repeated, because it finishes each
/// [ArchiveFile.Kind] before it begins the next.
final class ArchiveRemoval {
    /// A summary of the files below an archive's directory.
    ///
    /// @param lastMillis the latest time in the name of any of the archive's files
    /// @param foreignFiles those that no archiver has written
    record Survey(long files, long bytes, long lastMillis, long foreignFiles) {
        Survey with(Optional<ArchiveFile> file, long size) {
            return file.map(own ->
                            new Survey(files + 1, bytes + size, Math.max(lastMillis, own.millis()), foreignFiles))
                    .orElseGet(() -> new Survey(files, bytes, lastMillis, foreignFiles + 1));
        }
    }

    private final ArchiveDirectory archive;
    private long deletedFiles;

    ArchiveRemoval(ArchiveDirectory archive) {
        this.archive = archive;
    }

    Survey survey() throws IOException {
        Survey[] sum = {new Survey(0, 0, 0, 0)};
        archive.store().list(archive.path() + "/", (name, bytes) -> {
            sum[0] = sum[0].with(ArchiveFile.parse(name), bytes);
            return true;
        });
        return sum[0];
    }

    /// Returns the number of files deleted. It stops at the first that the store refuses.
    long run() throws IOException {
        try (RequestPipeline requests = new RequestPipeline()) {
            for (ArchiveFile.Kind kind : ArchiveFile.Kind.values()) {
                for (String directory : directories(kind)) {
                    delete(requests, directory, kind);
                }
                requests.finish();
                // A store may acknowledge a deletion and keep the file, and an archiver may still be writing.
                for (String directory : directories(kind)) {
                    requireNone(directory, kind);
                }
            }
        } catch (IOException failed) {
            throw new IOException(
                    archive.path() + " is not removed: " + PlainReason.of(failed) + ". Files deleted so far: "
                            + deletedFiles + ". Fix the cause, such as a missing permission or an object lock, and"
                            + " repeat the command",
                    failed);
        }
        return deletedFiles;
    }

    /// The directories with the files of a kind, relative to the archive's. The whole log is listed only for its own.
    private List<String> directories(ArchiveFile.Kind kind) throws IOException {
        return switch (kind) {
            case INDEX -> List.of(ArchiveIndex.DIRECTORY);
            case CHECKSUM -> {
                List<String> all = new ArrayList<>(List.of(Base.DIRECTORY));
                for (int shard : archive.shards()) {
                    all.add(archive.shard(shard).path().substring(archive.path().length() + 1) + Base.DIRECTORY);
                }
                yield all;
            }
            case CUT -> List.of(Cut.DIRECTORY);
            case DATA, IDENTITY -> List.of("");
        };
    }

    private void delete(RequestPipeline requests, String directory, ArchiveFile.Kind kind) throws IOException {
        forEach(
                directory,
                kind,
                path -> requests.add(
                        0,
                        () -> {
                            archive.store().remove(path);
                            return path;
                        },
                        sent -> {
                            String _ = sent.reply();
                            deletedFiles++;
                        }));
    }

    private void requireNone(String directory, ArchiveFile.Kind kind) throws IOException {
        forEach(directory, kind, path -> {
            throw new IOException("the store has kept " + path + ", or an archiver has just written it");
        });
    }

    private interface Action {
        void apply(String path) throws IOException;
    }

    private void forEach(String directory, ArchiveFile.Kind kind, Action action) throws IOException {
        String prefix = archive.path() + "/" + directory;
        archive.store().list(prefix, (name, _) -> {
            if (ArchiveFile.parse(directory + name)
                    .filter(file -> file.kind() == kind)
                    .isPresent()) {
                action.apply(prefix + name);
            }
            return true;
        });
    }
}
