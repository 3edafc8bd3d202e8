package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What an archiver knows of a sharded set's cuts, from listings and from its own writes and deletions. One thread at
/// a time may list or delete; the other methods are thread-safe.
final class StoredCuts {
    /// Bounds a round of retention. An hour's cuts lie in one or two.
    private static final int MAX_EXPIRED_DIRECTORIES = 10;

    private final ArchiveDirectory archive;
    private final ReloadPace reloads = new ReloadPace();
    private CutTimeline timeline = new CutTimeline();

    /// False while only the last cuts are known.
    private boolean isComplete;

    /// The cuts that were written during a listing, which may have missed them; null at other times.
    private @Nullable List<Cut> writtenSinceListing;

    /// The checks have come to this time, and that was the last cut before it.
    private long checkedMillis;

    private Optional<Cut> lastChecked = Optional.empty();

    /// Retention has emptied the directories before this one.
    private long sweptDirectory;

    StoredCuts(ArchiveDirectory archive) {
        this.archive = archive;
    }

    /// Lists a few pages, which are enough to continue the cuts.
    ///
    /// @param latestMillis the label of the latest write in any shard
    void open(List<CutTimeline.Stretch> indexed, long latestMillis) throws IOException {
        CutDirectory directory = CutDirectory.open(archive);
        Optional<CutTimeline> recent = directory.since(indexed, latestMillis);
        CutTimeline listed = recent.isPresent()
                ? recent.get()
                : directory.timelineFrom(directory.lastUntil(latestMillis, 1).stream()
                        .mapToLong(Cut::millis)
                        .findFirst()
                        .orElse(latestMillis));
        synchronized (this) {
            timeline = listed;
        }
        isComplete = recent.isPresent();
    }

    /// Lists all cuts, unless an index has made that unnecessary.
    void complete() throws IOException {
        if (!isComplete) {
            reload();
            isComplete = true;
        }
    }

    void reload() throws IOException {
        List<Cut> late = new ArrayList<>();
        synchronized (this) {
            writtenSinceListing = late;
        }
        try {
            CutTimeline listed = CutDirectory.open(archive).timelineFrom(0);
            synchronized (this) {
                late.forEach(listed::add);
                timeline = listed;
            }
        } finally {
            synchronized (this) {
                writtenSinceListing = null;
            }
        }
    }

    /// A copy that later writes do not change.
    synchronized CutTimeline timeline() {
        return CutTimeline.of(timeline.stretches());
    }

    synchronized void add(Cut cut) {
        timeline.add(cut);
        if (writtenSinceListing != null) {
            writtenSinceListing.add(cut);
        }
    }

    /// Lists the next directory. If it no longer covers the known times, all cuts are listed anew.
    void checkNext(long steadyMillis) throws IOException {
        Windows known = timeline().times();
        if (known.list().isEmpty()) {
            return;
        }
        if (known.since(checkedMillis).list().isEmpty()) {
            checkedMillis = 0;
            lastChecked = Optional.empty();
        }
        long directory =
                CutDirectory.of(known.since(checkedMillis).list().getFirst().fromMillis());
        List<Cut> cuts = new ArrayList<>(lastChecked.stream().toList());
        cuts.addAll(CutDirectory.list(archive, directory));
        CutTimeline listed = new CutTimeline();
        cuts.forEach(listed::add);

        Windows expected = known.since(lastChecked.map(Cut::millis).orElse(0L));
        checkedMillis = (directory + 1) * Cut.MILLIS_PER_DIRECTORY;
        lastChecked = cuts.isEmpty() ? Optional.empty() : Optional.of(cuts.getLast());
        if (!known.since(checkedMillis).list().isEmpty()) {
            // The times after its last cut also depend on the next directory.
            expected = expected.until(lastChecked.map(Cut::millis).orElse(0L));
        }
        reloads.staleIf(expected.firstMissingIn(listed.times()).isPresent());
        long pages = known.list().stream().mapToLong(Window::millis).sum() / Cut.MILLIS_PER_DIRECTORY + 1;
        if (reloads.tryToBegin(steadyMillis, pages)) {
            reload();
            reloads.succeeded();
        }
    }

    /// Deletes the cuts that no time since the floor needs, if there is a floor.
    ///
    /// @return false if it has reached its bound, so that more may have expired
    boolean expire(Optional<Long> floor) throws IOException {
        if (floor.isEmpty()) {
            return true;
        }
        CutDirectory cuts = CutDirectory.open(archive);
        Optional<Cut> next = cuts.firstAfter(floor.get() - 1);
        // An idle cut refers to the one before it, however long ago that was.
        long oldestMillis = next.map(Cut::sinceMillis).orElse(floor.get());
        long floorMillis = Math.min(floor.get(), oldestMillis);
        synchronized (this) {
            timeline = timeline.since(oldestMillis);
        }
        List<Long> expired = cuts.directories().stream()
                .filter(directory -> directory >= sweptDirectory && directory <= CutDirectory.of(floorMillis))
                .limit(MAX_EXPIRED_DIRECTORIES)
                .toList();
        for (long directory : expired) {
            archive.root().deleteWhile(CutDirectory.prefix(directory), Cut::parse, cut -> cut.millis() < floorMillis);
            sweptDirectory = directory;
        }
        return expired.size() < MAX_EXPIRED_DIRECTORIES;
    }
}
