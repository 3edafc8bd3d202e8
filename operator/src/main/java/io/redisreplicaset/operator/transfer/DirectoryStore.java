package io.redisreplicaset.operator.transfer;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A backup store in a directory on a mounted volume.
public record DirectoryStore(Path root) implements Store {
    /// Ends the name of a file while it is written, and after a kill.
    public static final String PARTIAL_SUFFIX = ".partial";

    private static final int BLOCK_BYTES = 256 * 1024;

    @Override
    public void write(String path, InputStream content, long bytes) throws IOException {
        Path file = file(path);
        Files.createDirectories(file.getParent());
        try {
            long copied = writeDurably(partial(file), content, bytes);
            if (copied < bytes) {
                throw new EOFException("the snapshot was truncated after " + copied + " of " + bytes + " bytes");
            }
            // Without REPLACE_EXISTING, the move fails if the target exists.
            Files.move(partial(file), file);
        } finally {
            Files.deleteIfExists(partial(file));
        }
        for (Path directory = file.getParent();
                directory != null && directory.startsWith(root);
                directory = directory.getParent()) {
            fsyncDirectory(directory);
        }
    }

    /// Copies up to `maxBytes` into a file, fsyncs the file, and returns the number of bytes written.
    public static long writeDurably(Path file, InputStream content, long maxBytes) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            OutputStream out = Channels.newOutputStream(channel);
            byte[] block = new byte[BLOCK_BYTES];
            long copied = 0;
            int read;
            while ((read = content.readNBytes(block, 0, (int) Math.min(block.length, maxBytes - copied))) > 0) {
                out.write(block, 0, read);
                copied += read;
            }
            channel.force(true);
            return copied;
        }
    }

    /// Fsyncs a directory, so that its new entries survive a power failure.
    public static void fsyncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }

    @Override
    public Optional<InputStream> read(String path) throws IOException {
        try {
            return Optional.of(Files.newInputStream(file(path)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    @Override
    public void list(String prefix, Visitor visitor) throws IOException {
        String directory = Store.directoryOf(prefix);
        boolean _ = visit(file(directory), prefix.substring(directory.length()), "", visitor);
    }

    private static boolean visit(Path directory, String nameStart, String above, Visitor visitor) throws IOException {
        for (Map.Entry<String, Long> entry : entries(directory, nameStart).entrySet()) {
            String path = above + entry.getKey();
            boolean continues = path.endsWith("/")
                    ? visit(directory.resolve(entry.getKey()), "", path, visitor)
                    : visitor.visit(path, entry.getValue());
            if (!continues) {
                return false;
            }
        }
        return true;
    }

    /// The sizes by name. A subdirectory's name ends with a slash, which gives it its place in the order of paths.
    private static Map<String, Long> entries(Path directory, String nameStart) throws IOException {
        Map<String, Long> entries = new TreeMap<>();
        for (String name : names(directory)) {
            if (!name.startsWith(nameStart)) {
                continue;
            }
            try {
                BasicFileAttributes attributes =
                        Files.readAttributes(directory.resolve(name), BasicFileAttributes.class);
                entries.put(attributes.isDirectory() ? name + "/" : name, attributes.size());
            } catch (NoSuchFileException _) {
                // The file was renamed or deleted since its directory was read.
            }
        }
        return entries;
    }

    @Override
    public List<String> subdirectories(String directory) throws IOException {
        Path parent = file(directory);
        return names(parent).stream()
                .filter(name -> Files.isDirectory(parent.resolve(name)))
                .toList();
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (NoSuchFileException | NotDirectoryException _) {
            return List.of();
        }
    }

    @Override
    public void remove(String path) throws IOException {
        Files.deleteIfExists(file(path));
        Files.deleteIfExists(partial(file(path)));
    }

    private Path file(String path) throws IOException {
        Path file = root.resolve(path).normalize();
        if (!file.startsWith(root)) {
            throw new IOException("path: expected a path inside " + root + ", got " + path);
        }
        return file;
    }

    private static Path partial(Path file) {
        return file.resolveSibling(file.getFileName() + PARTIAL_SUFFIX);
    }
}
