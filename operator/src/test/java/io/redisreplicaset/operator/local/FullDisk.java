package io.redisreplicaset.operator.local;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/// A small tmpfs that a test can fill completely. Mounting needs root; without it the test is skipped.
public final class FullDisk implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 20;

    private final Path directory;

    private FullDisk(Path directory) {
        this.directory = directory;
    }

    /// Mounts an empty file system on `directory`, which is created if missing.
    public static FullDisk at(Path directory) throws IOException {
        Files.createDirectories(directory);
        assumeTrue(
                runsSuccessfully("mount", "-t", "tmpfs", "-o", "size=8m", "tmpfs", directory.toString()),
                "this user may not mount a file system of its own");
        return new FullDisk(directory);
    }

    private static boolean runsSuccessfully(String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            return process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException(String.join(" ", command) + " was not waited for", stopped);
        }
    }

    /// Uses up all free space.
    void fill() throws IOException {
        boolean hadSpace = runsSuccessfully("dd", "if=/dev/zero", "of=" + directory.resolve("ballast"), "bs=4k");
        if (hadSpace) {
            throw new AssertionError("the disk at " + directory + " has no end");
        }
    }

    /// Frees the space that [#fill] used.
    void free() throws IOException {
        Files.delete(directory.resolve("ballast"));
    }

    @Override
    public void close() throws IOException {
        // A lazy unmount succeeds even if an exiting process still has a file open.
        boolean isUnmounted = runsSuccessfully("umount", "--lazy", directory.toString());
        if (!isUnmounted) {
            throw new AssertionError("could not unmount " + directory);
        }
    }
}
