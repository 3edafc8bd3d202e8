package io.redisreplicaset.operator.local;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/// A small file system of its own that can be filled to the last block. Only root may mount one: without that the test
/// is reported as skipped.
public final class FullDisk implements AutoCloseable {
    private static final int PATIENCE_SECONDS = 20;

    private final Path folder;

    private FullDisk(Path folder) {
        this.folder = folder;
    }

    /// Mounts it, empty for now, on `folder`, which is made where it is not there.
    public static FullDisk at(Path folder) throws IOException {
        Files.createDirectories(folder);
        assumeTrue(
                ends("mount", "-t", "tmpfs", "-o", "size=8m", "tmpfs", folder.toString()),
                "this user may not mount a file system of its own");
        return new FullDisk(folder);
    }

    private static boolean ends(String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            return process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException(String.join(" ", command) + " was not waited for", stopped);
        }
    }

    /// Nothing more can be written, not a byte.
    void fill() throws IOException {
        boolean hadRoom = ends("dd", "if=/dev/zero", "of=" + folder.resolve("ballast"), "bs=4k");
        if (hadRoom) {
            throw new AssertionError("the disk at " + folder + " has no end");
        }
    }

    @Override
    public void close() throws IOException {
        // Also where a process that is about to end still has a file open.
        boolean isUnmounted = ends("umount", "--lazy", folder.toString());
        if (!isUnmounted) {
            throw new AssertionError("could not unmount " + folder);
        }
    }
}
