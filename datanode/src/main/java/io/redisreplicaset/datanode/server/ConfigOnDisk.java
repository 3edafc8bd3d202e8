package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.engine.ConfigChanges;
import io.redisreplicaset.datanode.persistence.disk.DiskReason;
import io.redisreplicaset.datanode.persistence.disk.FolderNames;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The `redis.conf` that the node was started with; replaced whole, or not at all.
record ConfigOnDisk(Path file, AwaitedFileWork disk) implements ConfigChanges.ConfigFile {
    /// Between the file's name and a pid, in the name of its successor.
    private static final String UNFINISHED = ".new-";

    ConfigOnDisk(Path file) {
        this(file, new AwaitedFileWork());
    }

    @Override
    public List<String> read() throws IOException {
        return disk.run(() -> Files.readAllLines(file));
    }

    @Override
    public void write(List<String> lines) throws IOException {
        String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
        disk.run(() -> replace(file, text.getBytes(StandardCharsets.UTF_8)));
    }

    /// Removes the successors that killed processes have left: they hold passwords. For the file's only writer.
    void removeUnfinished() throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(file.getFileName() + UNFINISHED) + "\\d+");
        try (DirectoryStream<Path> left = Files.newDirectoryStream(
                file.toAbsolutePath().resolveSibling("."),
                each -> name.matcher(String.valueOf(each.getFileName())).matches())) {
            for (Path each : left) {
                Files.deleteIfExists(each);
            }
        }
    }

    /// Puts other bytes into a file, all or none.
    ///
    /// @return the file
    /// @throws IOException names the file, and why the disk refused
    static Path replace(Path file, byte[] text) throws IOException {
        Path temporary = file.resolveSibling(
                file.getFileName() + UNFINISHED + ProcessHandle.current().pid());
        try {
            Files.deleteIfExists(temporary);
            if (Files.isRegularFile(file)) {
                // The file may hold passwords: its successor is for no more readers than it was.
                var permissions = new HashSet<>(Files.getPosixFilePermissions(file));
                permissions.add(PosixFilePermission.OWNER_WRITE);
                Files.createFile(temporary, PosixFilePermissions.asFileAttribute(permissions));
            }
            Files.write(temporary, text);
            try (FileChannel written = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            FolderNames.sync(file.toAbsolutePath().resolveSibling("."));
            return file;
        } catch (IOException refused) {
            // On a full disk half a file would only take what room is left.
            Files.deleteIfExists(temporary);
            throw new IOException(file + ": " + DiskReason.of(refused), refused);
        }
    }
}
