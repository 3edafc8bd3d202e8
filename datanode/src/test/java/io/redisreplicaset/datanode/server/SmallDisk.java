package io.redisreplicaset.datanode.server;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A small loop-mounted file system that a test can fill completely or freeze. Mounting needs root; without it, the
/// test is skipped.
public final class SmallDisk implements AutoCloseable {
    private static final String SIZE = "8M";
    private static final int TIMEOUT_SECONDS = 20;

    private final Path directory;
    private final Path image;
    private boolean isFrozen;

    private SmallDisk(Path directory, Path image) {
        this.directory = directory;
        this.image = image;
    }

    /// Mounts a new file system on `directory`, creating the directory if needed.
    public static SmallDisk at(Path directory) throws IOException {
        Files.createDirectories(directory);
        Path image = directory.resolveSibling(directory.getFileName() + ".img");
        SmallDisk disk = new SmallDisk(directory, image);
        boolean isMounted = succeeds("truncate", "-s", SIZE, image.toString())
                // Reserve no blocks for root (-m 0), because the test runs as root.
                && succeeds("mkfs.ext4", "-q", "-m", "0", image.toString())
                && succeeds("mount", "-o", "loop", image.toString(), directory.toString());
        assumeTrue(isMounted, "this user may not mount a file system of its own");
        return disk;
    }

    private static boolean succeeds(String... command) throws IOException {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        } catch (IOException notInstalled) {
            return false;
        }
    }

    private static void run(String... command) throws IOException {
        if (!succeeds(command)) {
            throw new AssertionError("failed: " + List.of(command));
        }
    }

    /// Fills the file system so that no further byte can be written.
    public void fill() throws IOException {
        succeeds("dd", "if=/dev/zero", "of=" + directory.resolve("ballast"), "bs=64k", "conv=fsync");
        // Fill the remaining space, which is too small for a 64 KiB write.
        succeeds("dd", "if=/dev/zero", "of=" + directory.resolve("crumbs"), "bs=1k", "conv=fsync");
    }

    public void freeSpace() throws IOException {
        Files.deleteIfExists(directory.resolve("ballast"));
        Files.deleteIfExists(directory.resolve("crumbs"));
    }

    /// Blocks all writes and fsyncs on this file system until [#thaw].
    public void freeze() throws IOException {
        isFrozen = true;
        run("fsfreeze", "--freeze", directory.toString());
    }

    public void thaw() throws IOException {
        if (isFrozen) {
            isFrozen = false;
            run("fsfreeze", "--unfreeze", directory.toString());
        }
    }

    @Override
    public void close() throws IOException {
        thaw();
        // A lazy unmount succeeds even if an exiting process still has a file open.
        run("umount", "--lazy", directory.toString());
        Files.deleteIfExists(image);
    }
}
