package io.redisreplicaset.datanode.persistence.disk;

import io.redisreplicaset.datanode.replication.backlog.DiskSpace;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Measures the data directory. Every method blocks on disk I/O.
public final class DirectoryUsage {
    private final Tmpfs tmpfs = new Tmpfs();

    /// @param aof the AOF directory
    public DiskSpace measure(Path data, Path aof) {
        return measure(data, aof, bytesOf(list(data).filter(SegmentFiles::isSegment)));
    }

    /// @param backlogBytes the size of the backlog's segments, which counts as free
    DiskSpace measure(Path data, Path aof, long backlogBytes) {
        Stream<File> displacedAofs =
                list(data).filter(DisplacedFiles::isDisplaced).flatMap(copy -> list(copy.toPath()));
        List<File> others = Stream.concat(Stream.concat(list(data), list(aof)), displacedAofs)
                .filter(file -> !SegmentFiles.isSegment(file))
                .toList();
        File volume = data.toFile();
        long usable = volume.getUsableSpace();
        return new DiskSpace(
                volume.getTotalSpace() - volume.getFreeSpace() + usable,
                usable + backlogBytes,
                bytesOf(others.stream()),
                bytesOf(others.stream().filter(file -> file.getName().startsWith("temp-"))),
                tmpfs.contains(data));
    }

    /// Returns no files if `directory` is missing, unreadable or not a directory.
    static Stream<File> list(Path directory) {
        return Stream.ofNullable(directory.toFile().listFiles()).flatMap(Arrays::stream);
    }

    /// Counts a file with several hard links once.
    private static long bytesOf(Stream<File> files) {
        Set<Object> counted = new HashSet<>();
        long bytes = 0;
        for (File file : files.toList()) {
            try {
                BasicFileAttributes attributes = Files.readAttributes(file.toPath(), BasicFileAttributes.class);
                if (counted.add(Objects.requireNonNullElse(attributes.fileKey(), file))) {
                    bytes += attributes.size();
                }
            } catch (IOException _) {
                // The file was deleted after it was listed.
            }
        }
        return bytes;
    }
}
