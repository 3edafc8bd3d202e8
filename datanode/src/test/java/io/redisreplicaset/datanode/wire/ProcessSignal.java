package io.redisreplicaset.datanode.wire;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;

/// Sends signals to processes that a test has started.
public final class ProcessSignal {
    private ProcessSignal() {}

    /// Sends a signal. For `STOP`, also waits until every thread of the process has stopped: on a busy machine that
    /// takes milliseconds, during which the process can still reply.
    ///
    /// @param name such as `TERM`, `STOP`, `CONT`
    public static void send(long pid, String name) throws IOException {
        try {
            new ProcessBuilder("/bin/bash", "-c", "kill -" + name + " " + pid)
                    .start()
                    .waitFor();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
        if (name.equals("STOP")) {
            Awaitility.await("process " + pid + " stands still")
                    .atMost(Duration.ofSeconds(10))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    // A listed thread can exit before its stat file is read.
                    .ignoreExceptionsMatching(
                            gone -> gone instanceof IOException || gone instanceof DirectoryIteratorException)
                    .until(() -> isStopped(pid));
        }
    }

    private static boolean isStopped(long pid) throws IOException {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads) {
                // The format is "pid (name) state …", and the name can contain any character.
                String stat = Files.readString(thread.resolve("stat"));
                if (stat.charAt(stat.lastIndexOf(')') + 2) != 'T') {
                    return false;
                }
            }
            return true;
        }
    }
}
