package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.CutTimeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Lists parts of a sharded set's cuts. Each of their directories is about one page.
///
/// @param directories the numbers of those that existed when it was opened, in order
record CutDirectory(ArchiveDirectory archive, List<Long> directories) {
    static CutDirectory open(ArchiveDirectory archive) throws IOException {
        return new CutDirectory(
                archive,
                archive.store().subdirectories(archive.root().path() + Cut.DIRECTORY).stream()
                        .filter(name -> name.matches("\\d{1,8}"))
                        .map(Long::valueOf)
                        .sorted()
                        .toList());
    }

    /// The number of the directory that has a time.
    static long of(long millis) {
        return millis / Cut.MILLIS_PER_DIRECTORY;
    }

    static String prefix(long directory) {
        return Cut.DIRECTORY + directory + "/";
    }

    /// The cuts of one directory, in order.
    static List<Cut> list(ArchiveDirectory archive, long directory) throws IOException {
        List<Cut> cuts = new ArrayList<>();
        archive.root().list(prefix(directory), (name, _) -> {
            Cut.parse(name).ifPresent(cuts::add);
            return true;
        });
        cuts.sort(Comparator.comparingLong(Cut::millis));
        return cuts;
    }

    /// The last cuts up to a time, the latest first.
    List<Cut> lastUntil(long millis, int count) throws IOException {
        List<Cut> found = new ArrayList<>();
        for (long directory : directories.reversed()) {
            if (directory <= of(millis) && found.size() < count) {
                list(archive, directory).reversed().stream()
                        .filter(cut -> cut.millis() <= millis)
                        .limit(count - found.size())
                        .forEach(found::add);
            }
        }
        return found;
    }

    Optional<Cut> firstAfter(long millis) throws IOException {
        Optional<Cut> first = Optional.empty();
        for (long directory : directories) {
            if (directory >= of(millis) && first.isEmpty()) {
                first = list(archive, directory).stream()
                        .filter(cut -> cut.millis() > millis)
                        .findFirst();
            }
        }
        return first;
    }

    /// Lists the directories from a time on.
    CutTimeline timelineFrom(long millis) throws IOException {
        CutTimeline timeline = new CutTimeline();
        for (long directory : directories) {
            if (directory >= of(millis)) {
                list(archive, directory).forEach(timeline::add);
            }
        }
        return timeline;
    }

    /// Lists what an archiver changes after it has written an index: the oldest cuts and the newest.
    ///
    /// @param latestMillis the label of the latest write, which precedes indexed cuts if a clock was set back
    /// @return empty if the index has no cut, or its last one is gone
    Optional<CutTimeline> since(List<CutTimeline.Stretch> indexed, long latestMillis) throws IOException {
        CutTimeline known = CutTimeline.of(indexed);
        Optional<Cut> last = known.lastSince(latestMillis).stream().findFirst();
        Optional<Cut> oldest = last.isEmpty()
                ? Optional.empty()
                : firstAfter(indexed.getFirst().fromMillis() - 1);
        if (oldest.isEmpty()) {
            return Optional.empty();
        }
        CutTimeline timeline = known.since(oldest.get().millis());
        boolean hasLast = false;
        for (long directory : directories) {
            if (directory >= of(Math.min(last.orElseThrow().millis(), latestMillis))) {
                List<Cut> listed = list(archive, directory);
                hasLast |= listed.contains(last.get());
                listed.forEach(timeline::add);
            }
        }
        return hasLast ? Optional.of(timeline) : Optional.empty();
    }
}
