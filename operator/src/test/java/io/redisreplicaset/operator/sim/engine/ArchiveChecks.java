package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.archiver.SimulatedBucket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Archives one set during [ArchiveFaults], and restores times that its windows have shown into new sets.
final class ArchiveChecks {
    /// The number of the sets that are restored, one after another.
    private static final int RESTORED_SET = 9;

    /// The time for which an archiver may show a window whose files are damaged.
    private static final long DAMAGE_SHOWN_NANOS = 180 * Timeline.SECOND;

    private static final long DOWNLOAD_STEP_MILLIS = 5_000;

    private final World world;
    private final Timeline time;
    private final SimCluster cluster;
    private final SetsChecks checks;
    private final Probe probe;
    private final SimulatedBucket bucket;
    private final SimArchiver archiver;
    private final ArchiveFaults faults;
    private final List<Instant> shown = new ArrayList<>();

    /// The set must have a master. The faults begin once the archive has a window.
    ArchiveChecks(World world, SimCluster cluster, SetsChecks checks) {
        this.world = world;
        this.time = world.time();
        this.cluster = cluster;
        this.checks = checks;
        this.probe = new Probe(world);
        this.bucket = new SimulatedBucket(time.random().split());
        this.archiver = new SimArchiver(world, cluster, bucket);
        this.faults = new ArchiveFaults(world, cluster, archiver, bucket);
        awaitWindow();
        faults.start();
    }

    private void awaitWindow() {
        long now = time.instant().toEpochMilli();
        probe.await(
                "the archive has no window that reaches the present",
                () -> archiver.windows().stream().anyMatch(window -> window.toMillis() >= now));
    }

    /// Notes a time within a window, and one at its edge, where a wrong clock would show first.
    void noteShownTimes() {
        List<Window> windows = archiver.windows();
        if (windows.stream()
                .anyMatch(window -> window.toMillis() > time.instant().toEpochMilli())) {
            throw new AssertionError("a window lies in the future: " + windows);
        }
        if (!windows.isEmpty()) {
            Window any = time.anyOf(windows);
            shown.add(Instant.ofEpochMilli(time.between(any.fromMillis(), any.toMillis())));
            shown.add(Instant.ofEpochMilli(time.oneIn(2) ? any.fromMillis() : any.toMillis()));
        }
    }

    /// Without faults the archive must catch up, and each time that was noted must restore the data of that time.
    /// A damaged file excuses only the times that are no longer shown.
    void restoreShownTimes() {
        faults.stop();
        if (faults.hasDamaged()) {
            checks.idle(DAMAGE_SHOWN_NANOS);
        }
        awaitWindow();
        noteShownTimes();
        if (faults.hasDamaged()) {
            archiver.windows().forEach(this::downloadThroughout);
        }
        shown.stream().distinct().forEach(this::restore);
    }

    /// Bases are frequent here, so only a few times need any one segment.
    private void downloadThroughout(Window window) {
        for (long millis = window.fromMillis(); millis <= window.toMillis(); millis += DOWNLOAD_STEP_MILLIS) {
            boolean _ = download(Instant.ofEpochMilli(millis), emptyDirectory());
        }
    }

    /// Returns false if the time is refused, and damage excuses that.
    private boolean download(Instant target, Path directory) {
        try {
            bucket.restore(target, directory);
            return true;
        } catch (IOException refused) {
            if (!faults.hasDamaged() || new Windows(archiver.windows()).contains(target.toEpochMilli())) {
                throw new AssertionError(target + " was shown, but cannot be restored: " + refused, refused);
            }
            world.trace().add("checks", "refused restore", target);
            return false;
        }
    }

    private void restore(Instant target) {
        Path directory = emptyDirectory();
        if (!download(target, directory)) {
            return;
        }
        SimCluster restored = new SimCluster(world.withOneMember(), RESTORED_SET);
        try {
            restored.pods().getFirst().volume().copyFrom(directory);
            restored.startOperator();
            checks.awaitHealthy(restored);
            checks.verifyRestored(restored, cluster, target);
            world.trace().add("checks", "restore", target);
        } finally {
            restored.killOperator();
            restored.pods().forEach(Pod::destroy);
        }
    }

    private Path emptyDirectory() {
        try {
            return Files.createTempDirectory(world.directory(), "restore");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
