package io.redisreplicaset.datanode.linux;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/// Reads files in `/proc/self`: see proc(5). They involve no disk I/O, so any thread may read them.
public final class ProcSelf {
    private ProcSelf() {}

    /// @param name of a file in `/proc/self`
    /// @throws IOException the system is not Linux
    public static String read(String name) throws IOException {
        return Files.readString(Path.of("/proc/self", name));
    }

    /// Returns the kernel's IDs of the process's threads whose names match; none if the system is not Linux.
    public static List<Integer> threadsNamed(Predicate<String> matches) {
        String[] threadIds = new File("/proc/self/task").list();
        return Arrays.stream(threadIds == null ? new String[0] : threadIds)
                .filter(threadId -> matches.test(nameOf(threadId)))
                .map(Integer::valueOf)
                .toList();
    }

    private static String nameOf(String threadId) {
        try {
            return read("task/" + threadId + "/comm").strip();
        } catch (IOException exited) {
            return "";
        }
    }
}
