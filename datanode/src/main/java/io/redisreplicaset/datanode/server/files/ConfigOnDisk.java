package io.redisreplicaset.datanode.server.files;

import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.engine.ConfigChanges;
import io.redisreplicaset.datanode.persistence.disk.DirectorySync;
import io.redisreplicaset.datanode.persistence.disk.DiskErrorText;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.io.IOException;
import java.nio.channels.FileChannel;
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

/// The `redis.conf` that the node was started with. Writes replace it atomically.
public record ConfigOnDisk(Path file, TimedFileTask disk) implements ConfigChanges.ConfigFile {
    /// Separates the config file's name from the pid in the name of a temporary file.
    private static final String TEMP_INFIX = ".new-";

    public ConfigOnDisk(Path file) {
        this(file, new TimedFileTask());
    }

    @Override
    public List<String> read() throws IOException {
        return disk.run(() -> ConfigText.lines(Files.readAllBytes(file)));
    }

    @Override
    public void write(List<String> lines) throws IOException {
        String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
        disk.run(() -> replace(file, LosslessUtf8.encode(text)));
    }

    /// Deletes temporary files left by killed processes, because they contain passwords. The caller must be the config
    /// file's only writer.
    public void removeTempFiles() throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(file.getFileName() + TEMP_INFIX) + "\\d+");
        try (DirectoryStream<Path> left = Files.newDirectoryStream(
                file.toAbsolutePath().resolveSibling("."),
                each -> name.matcher(String.valueOf(each.getFileName())).matches())) {
            for (Path each : left) {
                Files.deleteIfExists(each);
            }
        }
    }

    /// Replaces a file's contents atomically.
    ///
    /// @return the file
    /// @throws IOException names the file and the disk error
    static Path replace(Path file, byte[] text) throws IOException {
        Path temporary = file.resolveSibling(
                file.getFileName() + TEMP_INFIX + ProcessHandle.current().pid());
        try {
            Files.deleteIfExists(temporary);
            if (Files.isRegularFile(file)) {
                // The file may contain passwords, so its replacement must not get wider read permissions.
                var permissions = new HashSet<>(Files.getPosixFilePermissions(file));
                permissions.add(PosixFilePermission.OWNER_WRITE);
                Files.createFile(temporary, PosixFilePermissions.asFileAttribute(permissions));
            }
            Files.write(temporary, text);
            try (FileChannel written = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            DirectorySync.sync(file.toAbsolutePath().resolveSibling("."));
            return file;
        } catch (IOException refused) {
            // Delete the partly written temporary file, which would waste the remaining space of a full disk.
            Files.deleteIfExists(temporary);
            throw new IOException(file + ": " + DiskErrorText.of(refused), refused);
        }
    }
}
