package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The names in a folder, which the fsync of a file does not cover.
public final class FolderNames {
    private FolderNames() {}

    /// Makes them outlast a power cut.
    public static void sync(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
