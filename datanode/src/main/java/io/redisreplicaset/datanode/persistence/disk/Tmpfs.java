package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Recognizes directories whose files count against the memory limit. It remembers its last answer, because each
/// lookup reads the mount table.
final class Tmpfs {
    private record Answer(Path directory, boolean isTmpfs) {}

    private volatile @Nullable Answer last;

    boolean contains(Path directory) {
        Answer answer = last;
        if (answer == null || !answer.directory().equals(directory)) {
            answer = new Answer(directory, lookUp(directory));
            last = answer;
        }
        return answer.isTmpfs();
    }

    /// Returns false if the mount table does not list the directory's file system, as in a chroot.
    private static boolean lookUp(Path directory) {
        try {
            return Files.getFileStore(directory).type().equals("tmpfs");
        } catch (IOException unknownMount) {
            return false;
        }
    }
}
