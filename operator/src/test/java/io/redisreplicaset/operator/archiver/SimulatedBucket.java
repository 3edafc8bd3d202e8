package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.backup.RestoreRecord;
import io.redisreplicaset.operator.transfer.SortedStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// One archive in a [FaultyStore], for the simulations. The bucket may be write-once, and its listings unsorted.
public final class SimulatedBucket {
    private static final String PATH = "shop/cache/archive-1";

    private final RandomGenerator random;
    private final FaultyStore store;

    public SimulatedBucket(RandomGenerator random) {
        this.random = random;
        store = new FaultyStore(random.nextLong());
        store.isWriteOnce = random.nextBoolean();
        store.isUnsorted = random.nextBoolean();
    }

    String path() {
        return PATH;
    }

    /// @throws IOException if the store has failed
    public SimulatedArchiver startArchiver(String setId, Path spool, Supplier<ArchiveClock.Now> clocks)
            throws IOException, InterruptedException {
        return new SimulatedArchiver(new ArchiveDirectory(new SortedStore(store), PATH), setId, spool, clocks);
    }

    /// The archive as a reader sees it, which has no outage.
    ArchiveDirectory forReader() {
        return new ArchiveDirectory(new SortedStore(store.forReader()), PATH);
    }

    /// Runs the production restore into an empty directory.
    public void restore(Instant time, Path directory) throws IOException {
        var target = new RestoreTarget(new RestoreTarget.Point.At(time), Optional.empty());
        var _ = new ArchiveRestore(forReader(), target, RestoreRecord.Request.NONE, directory).run();
    }

    /// The paths of the files in these directories, relative to the archive.
    List<String> files(String directoriesRegex) {
        return store.paths(PATH + "/(" + directoriesRegex + ")/.*").stream()
                .map(path -> path.substring(PATH.length() + 1))
                .toList();
    }

    boolean isDown() {
        return store.isDown;
    }

    public void setDown(boolean isDown) {
        store.isDown = isDown;
    }

    /// Makes this share of the writes and deletions succeed, but fail for the caller.
    public void loseReplies(double share) {
        store.lostReplies = share;
    }

    /// Cuts off a part of the newest segment, and returns whether there was one.
    public boolean truncateLastSegment() {
        Optional<String> last = files("log").stream().max(String::compareTo);
        last.ifPresent(name -> store.truncate(PATH + "/" + name, random.nextDouble()));
        return last.isPresent();
    }

    /// Deletes or truncates a random base or segment, and returns whether there was one.
    ///
    /// @param mayKeepPart whether a segment may keep a part, which only the archiver that wrote it can notice
    public boolean damage(boolean mayKeepPart) {
        List<String> names = files(random.nextInt(3) == 0 ? "bases" : "log");
        if (names.isEmpty()) {
            return false;
        }
        String name = names.get(random.nextInt(names.size()));
        if (random.nextBoolean()) {
            store.lose(PATH + "/" + name);
        } else {
            store.truncate(PATH + "/" + name, mayKeepPart || name.startsWith("bases/") ? random.nextDouble() : 0);
        }
        return true;
    }
}
