package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.persistence.disk.ManualDiskWorker;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/// Saves the snapshots of a [SnapshotFixture] to a directory. The test runs the tasks of the disk thread and the main
/// thread alternately, so nothing depends on timing.
public final class SnapshotsOnDisk {
    private static final long PROCESS_ID = 4711;

    private final SnapshotFixture node;
    private final Path directory;
    final ManualDiskWorker worker = new ManualDiskWorker();
    private final Queue<Runnable> mainThreadTasks = new ArrayDeque<>();
    public final SnapshotDisk disk = new SnapshotDisk(worker, mainThreadTasks::add, PROCESS_ID);
    public final SnapshotScheduler scheduler;
    public final Snapshots snapshots;

    public SnapshotsOnDisk(SnapshotFixture node, Path directory) {
        this.node = node;
        this.directory = directory;
        node.settings.set(Directives.DIR, directory.toString());
        this.scheduler = new SnapshotScheduler(
                node.core.env(),
                node.core.diagnostics().stats(),
                node.core.dataset(),
                node.core.memoryLimits(),
                disk,
                node.snapshotRunner,
                mainThreadTasks::add);
        this.snapshots = new Snapshots(
                node.core.env(),
                node.core.diagnostics(),
                node.core.dataset().state(),
                node.core.writePath().aofBuffer(),
                scheduler,
                node.loads,
                RdbMetadataSource.NONE);
    }

    /// Turns save points off, and writes the keys `a` and `b`.
    static SnapshotsOnDisk withTwoUnsavedKeys(SnapshotFixture node, Path directory) {
        SnapshotsOnDisk disk = new SnapshotsOnDisk(node, directory);
        node.settings.set(Directives.SAVE, List.of());
        disk.write("a", "1");
        disk.write("b", "2");
        return disk;
    }

    /// Sets a key, and counts that as an unsaved change.
    void write(String key, String value) {
        node.set(0, key, value);
        node.core.diagnostics().stats().dirty++;
    }

    public Path file() {
        return directory.resolve("dump.rdb");
    }

    public List<Path> temporaries() throws IOException {
        try (var files = Files.list(directory)) {
            return files.filter(file -> String.valueOf(file.getFileName()).startsWith("temp-"))
                    .toList();
        }
    }

    /// Makes the save with this sequence number fail with a full disk.
    void fillUpForSave(int number) throws IOException {
        Files.createSymbolicLink(directory.resolve("temp-" + PROCESS_ID + "-" + number + ".rdb"), Path.of("/dev/full"));
    }

    public void runIterations(int count) {
        for (int i = 0; i < count; i++) {
            runIterationsWithBusyDisk(1);
            node.snapshotRunner.run();
            worker.run();
        }
        drain(mainThreadTasks);
    }

    public void runIterationsWithBusyDisk(int count) {
        for (int i = 0; i < count; i++) {
            drain(mainThreadTasks);
            scheduler.endOfIteration(node.clock.nanos());
            snapshots.endOfIteration(node.clock.nanos());
        }
    }

    void tick() {
        scheduler.tick(node.clock.nanos());
        snapshots.tick(node.clock.nanos());
    }

    private static void drain(Queue<Runnable> tasks) {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    /// Returns the digest of the data in `dump.rdb`.
    public String loaded() throws IOException {
        SnapshotFixture other = new SnapshotFixture();
        other.load(Files.readAllBytes(file()), false);
        return other.digest();
    }

    /// The lines of `INFO persistence`.
    List<String> info() {
        StringBuilder text = new StringBuilder();
        snapshots.describe("persistence", new InfoLines(text));
        return text.toString().lines().toList();
    }

    long infoValue(String name) {
        return info().stream()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.substring(name.length() + 1)))
                .findFirst()
                .orElseThrow();
    }
}
