package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Recognizes directories whose files count against the memory limit.
final class Tmpfs {
    private Tmpfs() {}

    /// Returns false if the mount table does not list the directory's file system, as in a chroot.
    static boolean contains(Path directory) {
        try {
            return Files.getFileStore(directory).type().equals("tmpfs");
        } catch (IOException unknownMount) {
            return false;
        }
    }
}
