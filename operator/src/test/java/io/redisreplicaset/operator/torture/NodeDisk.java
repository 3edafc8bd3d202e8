package io.redisreplicaset.operator.torture;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The disk of one node: a small file system in a file, mounted where the node keeps its data.
final class NodeDisk {
    private static final String SIZE = "32M";
    private static final int BLOCK_BYTES = 64 * 1024;

    private final Path image;
    private final Path directory;
    private final Path ballast;

    private NodeDisk(Path image, Path directory) {
        this.image = image;
        this.directory = directory;
        this.ballast = directory.resolve("ballast");
    }

    static NodeDisk mount(Path image, Path directory) throws IOException {
        Files.createDirectories(directory);
        Shell.run("truncate", "--size", SIZE, image.toString());
        Shell.run("mkfs.ext4", "-q", "-m", "0", "-O", "^has_journal", image.toString());
        Shell.run("mount", "-o", "loop", image.toString(), directory.toString());
        return new NodeDisk(image, directory);
    }

    /// Fills the file system until no space is left.
    void fill() throws IOException {
        try (FileChannel file = FileChannel.open(ballast, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (int bytes = BLOCK_BYTES; bytes >= 1; bytes /= 2) {
                fill(file, bytes);
            }
        }
    }

    private static void fill(FileChannel file, int bytes) {
        ByteBuffer block = ByteBuffer.allocate(bytes);
        try {
            while (file.write(block.clear()) == bytes) {
                // Keep writing while whole blocks fit.
            }
        } catch (IOException full) {
            // Expected: the disk is full.
        }
    }

    void empty() throws IOException {
        Files.deleteIfExists(ballast);
    }

    /// Makes all writes fail, even to open files. This uses the immutable attribute, because a file system that a
    /// node is using cannot be remounted read-only.
    void forbidWrites() throws IOException {
        Shell.run("chattr", "-R", "+i", directory.toString());
    }

    void allowWrites() throws IOException {
        Shell.run("chattr", "-R", "-i", directory.toString());
    }

    /// Blocks writers for 200 ms at a time, with short gaps. The helper that freezes the file system runs outside
    /// this process's sandbox, because a file system that stayed frozen could never be unmounted.
    void slowDown(int millis) throws IOException {
        Path requests = Path.of(System.getenv().getOrDefault("RRS_TORTURE_SLOWS", ""));
        Files.writeString(requests, directory + " " + millis + "\n", StandardOpenOption.WRITE);
    }

    /// Waits for any slowdown to end, then unmounts the disk and deletes its image.
    void unmount() throws IOException {
        Shell.run("flock", directory + ".lock", "umount", directory.toString());
        Files.delete(image);
    }
}
