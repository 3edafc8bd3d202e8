package io.redisreplicaset.datanode.persistence.disk;

import io.redisreplicaset.datanode.persistence.aof.AofCommitRecord;
import io.redisreplicaset.datanode.persistence.aof.AofFormatException;
import io.redisreplicaset.datanode.persistence.aof.Manifest;
import io.redisreplicaset.datanode.persistence.aof.Manifest.Part;
import io.redisreplicaset.datanode.persistence.aof.ManifestText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The AOF directory. Only files listed in the manifest count, and the manifest is replaced atomically once they are
/// all on disk. So the directory always holds a consistent data set.
///
/// ```
///   rewrite:         base 1, incr 1 --rotate--> base 1, incr 1, incr 2 --rebase--> base 2, incr 2
///   data replaced:   base 1, incr 1 --beginUnlisted--> unchanged       --rebase--> base 2, incr 2
/// ```
/// Disk thread only, except for [#newBase], [#bytes] and [#baseBytes].
public final class AofDirectory {
    private static final int BLOCK_BYTES = 256 * 1024;
    private static final int MAX_MANIFEST_BYTES = 4 * 1024 * 1024;

    private final Volume volume;
    private final Path parent;
    private final Path directory;
    private final String stem;

    private Manifest manifest = Manifest.NONE;
    private @Nullable AofIncrement increment;
    private @Nullable ByteBuffer block;
    private boolean isListed;
    private volatile long bytes;
    private volatile long baseBytes;

    /// @param parent the `dir` setting
    /// @param name the `appenddirname` setting
    /// @param stem the `appendfilename` setting
    public AofDirectory(Volume volume, String parent, String name, String stem) {
        this.volume = volume;
        this.parent = Path.of(parent).toAbsolutePath();
        this.directory = this.parent.resolve(name);
        this.stem = stem;
    }

    /// The total size of the base and incremental files in the manifest.
    public long bytes() {
        return bytes;
    }

    /// The size of the manifest's base file; 0 if there is none.
    public long baseBytes() {
        return baseBytes;
    }

    /// Creates the temporary base file for an AOF rewrite.
    ///
    /// @param number makes the file name unique, since a cancelled rewrite may still be writing to its own file
    public AofBase newBase(long number, boolean syncsInSteps) {
        return new AofBase(volume, directory, temporary("base-" + number), syncsInSteps);
    }

    private Path temporary(String kind) {
        return directory.resolve("temp-" + stem + "." + kind);
    }

    private Path manifestFile() {
        return directory.resolve(stem + ".manifest");
    }

    private Path damageNote() {
        return directory.resolve(stem + ".damaged");
    }

    // ---- Finding and repairing the AOF files for loading

    /// Lists the AOF files to load; empty if there is no AOF. A single-file AOF from Redis before 7.0 becomes the base.
    public List<AofPart> findParts() throws IOException {
        readManifest();
        Manifest single = Manifest.ofSingleFile(stem);
        boolean awaitsSingle = manifest.equals(single) && !Files.exists(directory.resolve(stem));
        if ((manifest.parts().isEmpty() || awaitsSingle) && Files.isRegularFile(parent.resolve(stem))) {
            volume.makeDirectory(directory);
            writeManifest(single);
            volume.rename(parent.resolve(stem), directory.resolve(stem));
            syncDirectories();
        }
        List<AofPart> parts = new ArrayList<>();
        for (Part part : manifest.parts()) {
            parts.add(AofPart.find(directory, part.name()));
        }
        return parts;
    }

    private void readManifest() throws IOException {
        try (InputStream file = Files.newInputStream(manifestFile())) {
            String text = new String(file.readNBytes(MAX_MANIFEST_BYTES), StandardCharsets.UTF_8);
            if (file.read() >= 0) {
                throw new IOException(manifestFile() + " has more than " + MAX_MANIFEST_BYTES + " bytes");
            }
            manifest = ManifestText.parse(text);
        } catch (NoSuchFileException none) {
            manifest = Manifest.NONE;
        } catch (AofFormatException damaged) {
            throw new IOException(manifestFile() + ": " + damaged.getMessage(), damaged);
        }
    }

    /// Moves the directory aside if it has parts, which a new AOF would overwrite. They may be all that is left of the
    /// data. Call it only if [#findParts] has found none.
    public Optional<DisplacedFiles.Copy> displaceUnlistedParts() throws IOException {
        Pattern part = Pattern.compile(Pattern.quote(stem) + "\\.\\d+\\.(base|incr)\\.(rdb|aof)");
        return DirectoryUsage.list(directory)
                        .anyMatch(file -> part.matcher(file.getName()).matches())
                ? Optional.of(new DisplacedFiles(volume, parent).keepUnlistedAof(directory))
                : Optional.empty();
    }

    /// Keeps the files under a second name, although their replication position is unknown.
    public DisplacedFiles.Copy keepWithoutPosition() throws IOException {
        return new DisplacedFiles(volume, parent).keepAofWithoutPosition(manifestFile());
    }

    /// Deletes temporary files left by an earlier process.
    public void removeLeftovers() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        Pattern leftover = Pattern.compile(Pattern.quote("temp-" + stem + ".") + "(base-\\d+|incr|manifest)");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (leftover.matcher(String.valueOf(file.getFileName())).matches()) {
                    volume.remove(file);
                }
            }
        }
    }

    /// Truncates an AOF file to remove its torn tail.
    public void truncatePart(AofPart part, long length) throws IOException {
        Volume.OpenFile file = volume.open(directory.resolve(part.name()));
        try {
            file.truncate(length);
            file.sync();
        } catch (IOException refused) {
            PageCache.dropAll(directory.resolve(part.name()));
            throw refused;
        } finally {
            file.close();
        }
    }

    /// Creates a `.damaged` file to remember that the AOF failed to load. A later startup then knows that writes
    /// may be missing, even if the AOF has been repaired.
    public void markDamaged() throws IOException {
        volume.open(damageNote()).close();
        volume.syncDirectory(directory);
    }

    public boolean wasDamaged() {
        return Files.exists(damageNote());
    }

    public void clearDamaged() throws IOException {
        volume.remove(damageNote());
    }

    // ---- Appending to the incremental AOF file

    /// Reopens the loaded AOF for appending.
    public void resume() throws IOException {
        close();
        if (manifest.increments().isEmpty()) {
            rotate(null);
            return;
        }
        // Fsync the directories: the previous process may have been killed after a rename but before its fsync.
        syncDirectories();
        Path last = directory.resolve(manifest.increments().getLast().name());
        increment = open(last, Files.size(last));
        isListed = true;
        // The previous process's last write must be durable before anything is appended to it.
        increment.sync();
        count();
    }

    private AofIncrement open(Path file, long length) throws IOException {
        if (block == null) {
            block = ByteBuffer.allocateDirect(BLOCK_BYTES);
        }
        return new AofIncrement(file, volume.open(file), length, block);
    }

    /// Appends commands to the open incremental file, and fsyncs if `syncs` is true.
    ///
    /// @throws IOException if the append failed; it may be retried, except after an [UncertainDiskException]
    public void append(List<ByteBuffer> commands, @Nullable AofCommitRecord commitRecord, boolean syncs)
            throws IOException {
        AofIncrement open = Objects.requireNonNull(increment);
        long others = bytes - open.length();
        open.append(commands, commitRecord, syncs);
        if (isListed) {
            bytes = others + open.length();
        }
    }

    /// Closes the incremental file, and deletes it if it is not in the manifest.
    public void close() {
        if (increment != null) {
            increment.close();
            increment = null;
            if (!isListed) {
                removeIfPossible(temporary("incr"));
            }
        }
    }

    // ---- Switching files and updating the manifest for a rewrite

    /// Switches to a new incremental AOF file. The caller must fsync the current one first, because only the last
    /// file of an AOF may be incomplete after a crash.
    ///
    /// @throws IOException if the switch failed; the current file stays in use, except after an
    ///     [UncertainDiskException]
    public void rotate(@Nullable AofCommitRecord commitRecord) throws IOException {
        Part part = manifest.nextIncrement(stem);
        volume.remove(directory.resolve(part.name()));
        AofIncrement next = open(directory.resolve(part.name()), 0);
        try {
            next.append(List.of(), commitRecord, true);
            writeManifest(manifest.continuedBy(part));
        } catch (IOException refused) {
            next.close();
            throw refused;
        }
        close();
        increment = next;
        isListed = true;
        count();
    }

    /// Starts the incremental file of a completely new AOF, for example after the data set was replaced. The
    /// manifest lists the file only once [#rebase] has installed the matching base file.
    public void beginUnlisted(@Nullable AofCommitRecord commitRecord) throws IOException {
        close();
        volume.makeDirectory(directory);
        volume.remove(temporary("incr"));
        increment = open(temporary("incr"), 0);
        isListed = false;
        append(List.of(), commitRecord, false);
    }

    /// Completes an AOF rewrite. Afterwards the AOF consists only of the new base file and the currently open
    /// incremental file, if there is one.
    public void rebase(AofBase base, boolean isSnapshot) throws IOException {
        AofIncrement open = increment;
        if (open == null || !isListed) {
            readManifest();
        }
        List<Part> kept = List.of();
        if (open != null) {
            open.sync();
            kept = List.of(isListed ? manifest.increments().getLast() : manifest.nextIncrement(stem));
            if (!isListed) {
                Path listed = directory.resolve(kept.getFirst().name());
                volume.rename(temporary("incr"), listed);
                open.renamedTo(listed);
            }
        }
        Part part = manifest.nextBase(stem, isSnapshot);
        volume.rename(base.temporary(), directory.resolve(part.name()));
        try {
            writeManifest(manifest.rebasedOn(part, kept));
        } catch (UncertainDiskException mayBeListed) {
            throw mayBeListed;
        } catch (IOException refused) {
            removeIfPossible(directory.resolve(part.name()));
            throw refused;
        }
        isListed = true;
        count();
    }

    /// Removes the parts that a newer base has replaced.
    public void removeReplaced() throws IOException {
        if (!manifest.replaced().isEmpty()) {
            // Fsync the directory before deleting. If its last fsync failed, a crash could restore the old manifest,
            // which needs the superseded files.
            volume.syncDirectory(directory);
            for (Part part : manifest.replaced()) {
                volume.remove(directory.resolve(part.name()));
            }
            writeManifest(manifest.withoutReplaced());
        }
    }

    /// Deletes the whole AOF, starting with the manifest.
    public void removeAll() throws IOException {
        volume.remove(manifestFile());
        volume.syncDirectory(directory);
        Stream.concat(manifest.parts().stream(), manifest.replaced().stream())
                .forEach(part -> removeIfPossible(directory.resolve(part.name())));
        manifest = Manifest.NONE;
    }

    private void removeIfPossible(Path unlisted) {
        try {
            volume.remove(unlisted);
        } catch (IOException stays) {
            // Ignore the failure: the manifest does not list the file, so it only wastes space until its name is
            // reused.
        }
    }

    private void writeManifest(Manifest next) throws IOException {
        Volume.OpenFile file = volume.open(temporary("manifest"));
        try {
            file.truncate(0);
            file.write(StandardCharsets.UTF_8.encode(ManifestText.render(next)), 0);
            file.sync();
        } finally {
            file.close();
        }
        // Fsync the directory first: a crash could otherwise keep the new manifest but lose the files that it lists.
        syncDirectories();
        try {
            volume.rename(temporary("manifest"), manifestFile());
            manifest = next;
            volume.syncDirectory(directory);
        } catch (IOException refused) {
            throw new UncertainDiskException(refused);
        }
    }

    private void syncDirectories() throws IOException {
        volume.syncDirectory(directory);
        volume.syncDirectory(parent);
    }

    private void count() {
        bytes = manifest.parts().stream().mapToLong(this::bytesOf).sum();
        baseBytes = manifest.base().map(this::bytesOf).orElse(0L);
    }

    private long bytesOf(Part part) {
        return directory.resolve(part.name()).toFile().length();
    }
}
