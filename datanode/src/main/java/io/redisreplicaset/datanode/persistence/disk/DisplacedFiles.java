package io.redisreplicaset.datanode.persistence.disk;

import io.redisreplicaset.datanode.persistence.aof.AofFormatException;
import io.redisreplicaset.datanode.persistence.aof.Manifest;
import io.redisreplicaset.datanode.persistence.aof.ManifestText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Keeps a snapshot or an AOF under a second name in the data directory, so that it outlives its replacement.
///
/// ```
///   displaced-<epoch>-<offset>.rdb     a snapshot
///   displaced-<epoch>-<offset>.aof/    the manifest and the files of an AOF
///   displaced-0-<number>.aof/          an AOF without a known position, such as one that had no manifest
/// ```
/// Files that can be loaded are hard links, so the originals stay valid for a restart until they are replaced. Every
/// method blocks on disk I/O.
public final class DisplacedFiles {
    private static final Pattern NAME = Pattern.compile("displaced-(\\d{1,18})-(\\d{1,18})\\.(rdb|aof)");

    /// An AOF is assembled under this name, so that a crash leaves no partial copy under a final one.
    private static final String UNFINISHED = "temp-displaced.aof";

    /// Guards [#UNFINISHED], which the disk threads of both the snapshots and the AOF use.
    private static final Object UNFINISHED_LOCK = new Object();

    /// One snapshot or AOF, with the position of its last write.
    public record Copy(String name, long epoch, long offset) {
        public boolean hasNoPosition() {
            return epoch == 0;
        }
    }

    private final Volume volume;
    private final Path directory;

    DisplacedFiles(Volume volume, Path directory) {
        this.volume = volume;
        this.directory = directory;
    }

    static boolean isDisplaced(File file) {
        return NAME.matcher(file.getName()).matches();
    }

    /// Returns the copies, the oldest first. Those without a position come last: they may be of any age.
    public List<Copy> list() {
        return DirectoryUsage.list(directory)
                .map(file -> NAME.matcher(file.getName()))
                .filter(Matcher::matches)
                .map(name -> new Copy(name.group(), Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
                .sorted(Comparator.comparing(Copy::hasNoPosition)
                        .thenComparingLong(Copy::epoch)
                        .thenComparingLong(Copy::offset))
                .toList();
    }

    /// Keeps `snapshot`, unless a copy at this position exists.
    public Copy keepSnapshot(Path snapshot, long epoch, long offset) throws IOException {
        Copy copy = copy(epoch, offset, "rdb");
        if (!Files.exists(pathOf(copy))) {
            volume.link(snapshot, pathOf(copy));
            volume.syncDirectory(directory);
        }
        return copy;
    }

    /// Keeps the AOF that `manifest` describes, unless a copy at this position exists.
    public Copy keepAof(Path manifest, long epoch, long offset) throws IOException {
        Copy copy = copy(epoch, offset, "aof");
        if (Files.exists(pathOf(copy))) {
            return copy;
        }
        synchronized (UNFINISHED_LOCK) {
            assemble(manifest, copy);
        }
        return copy;
    }

    private void assemble(Path manifest, Copy copy) throws IOException {
        Path unfinished = directory.resolve(UNFINISHED);
        delete(unfinished);
        try {
            volume.makeDirectory(unfinished);
            // Read the link, because the AOF's disk thread may replace the original meanwhile.
            Path linked = unfinished.resolve(manifest.getFileName());
            volume.link(manifest, linked);
            for (Manifest.Part part : parts(linked)) {
                volume.link(manifest.resolveSibling(part.name()), unfinished.resolve(part.name()));
            }
            volume.syncDirectory(unfinished);
            volume.rename(unfinished, pathOf(copy));
            volume.syncDirectory(directory);
        } finally {
            delete(unfinished);
        }
    }

    /// Keeps an AOF whose position is unknown, unless a copy has the same manifest file and so the same parts.
    Copy keepAofWithoutPosition(Path manifest) throws IOException {
        Optional<Copy> same = list().stream()
                .filter(copy -> isSameFile(pathOf(copy).resolve(manifest.getFileName()), manifest))
                .findFirst();
        return same.isPresent() ? same.get() : keepAof(manifest, 0, nextNumber());
    }

    /// Moves an AOF directory without a manifest aside.
    Copy keepUnlistedAof(Path aofDirectory) throws IOException {
        Copy copy = copy(0, nextNumber(), "aof");
        volume.rename(aofDirectory, pathOf(copy));
        volume.syncDirectory(directory);
        return copy;
    }

    /// A copy without a position gets epoch 0, and this number as its offset.
    private long nextNumber() {
        return list().stream()
                .filter(Copy::hasNoPosition)
                .mapToLong(earlier -> earlier.offset() + 1)
                .max()
                .orElse(0);
    }

    private static List<Manifest.Part> parts(Path manifest) throws IOException {
        try {
            return ManifestText.parse(Files.readString(manifest)).parts();
        } catch (AofFormatException damaged) {
            throw new IOException("invalid AOF manifest: " + damaged.getMessage(), damaged);
        }
    }

    /// Whether the copy still shares its data with the current snapshot or AOF, so that deleting it would free nothing.
    public boolean isLinkedTo(Copy copy, Path snapshot, Path aofDirectory) {
        return isSameFile(pathOf(copy), snapshot)
                || DirectoryUsage.list(pathOf(copy))
                        .anyMatch(part -> isSameFile(part.toPath(), aofDirectory.resolve(part.getName())));
    }

    private static boolean isSameFile(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }

    public void remove(Copy copy) throws IOException {
        delete(pathOf(copy));
    }

    /// Removes what a process left that ended during [#keepAof].
    public void removeUnfinished() throws IOException {
        synchronized (UNFINISHED_LOCK) {
            delete(directory.resolve(UNFINISHED));
        }
    }

    private void delete(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            volume.remove(path);
            return;
        }
        for (File part : DirectoryUsage.list(path).toList()) {
            volume.remove(part.toPath());
        }
        volume.removeDirectory(path);
    }

    private static Copy copy(long epoch, long offset, String extension) {
        return new Copy("displaced-" + epoch + "-" + offset + "." + extension, epoch, offset);
    }

    private Path pathOf(Copy copy) {
        return directory.resolve(copy.name());
    }
}
