package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.FlushGroup;
import io.redisreplicaset.operator.archive.LastCut;
import io.redisreplicaset.operator.archive.Loss;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// A listing of one archive, for a restore or for users.
///
/// @param timelines by shard; a replica set counts as shard 0
/// @param cuts empty for a replica set
record ArchiveContents(
        ArchiveDirectory directory, Map<Integer, Timeline> timelines, Optional<CutTimeline> cuts, LastCut lastCut) {
    /// Lists the archive at a path, or all that have files if the path is that of a set.
    ///
    /// @param damaged the full paths of files to leave out
    static List<ArchiveContents> listAll(ArchiveDirectory path, Set<String> damaged) throws IOException {
        List<ArchiveContents> all = new ArrayList<>();
        for (ArchiveDirectory directory : path.archives()) {
            if (!new ArchiveFamily(directory).isEmpty()) {
                all.add(list(directory, damaged));
            }
        }
        return all;
    }

    /// @param damaged the full paths of files to leave out
    static ArchiveContents list(ArchiveDirectory directory, Set<String> damaged) throws IOException {
        List<Integer> shards = directory.shards();
        if (shards.isEmpty()) {
            return new ArchiveContents(
                    directory, Map.of(0, directory.root().timeline(damaged)), Optional.empty(), LastCut.NONE);
        }
        // Cuts come first, so that each one's segments are listed too.
        CutTimeline cuts = new CutTimeline();
        directory.forEachCut(cuts::add);
        Map<Integer, Timeline> timelines = new TreeMap<>();
        for (int shard : shards) {
            timelines.put(shard, directory.shard(shard).timeline(damaged));
        }
        return new ArchiveContents(directory, timelines, Optional.of(cuts), LastCut.NONE).withLastCut();
    }

    private ArchiveContents withLastCut() throws IOException {
        Optional<Cut> last = latestCut();
        try {
            return last.isEmpty()
                    ? this
                    : new ArchiveContents(
                            directory,
                            timelines,
                            cuts,
                            new LastCut(last.get().millis(), directory.positions(last.get())));
        } catch (DamagedFileException _) {
            return this;
        }
    }

    StreamDirectory stream(int shard) {
        return cuts.isPresent() ? directory.shard(shard) : directory.root();
    }

    Timeline timeline(int shard) {
        return timelines.getOrDefault(shard, new Timeline());
    }

    Windows windows() {
        return cuts.map(all -> all.windows(shard -> lastCut.windows(shard, timeline(shard))))
                .orElseGet(timeline(0)::windows);
    }

    /// The label of the latest write in any stream.
    Optional<Long> latestMillis() {
        return timelines.values().stream()
                .flatMap(timeline -> timeline.latestMillis().stream())
                .max(Comparator.naturalOrder());
    }

    /// The cut with the newest data. Offsets decide, because a wrong clock may have given an older cut a later time.
    Optional<Cut> latestCut() throws IOException {
        List<Cut> candidates =
                cuts.map(all -> all.lastSince(latestMillis().orElse(0L))).orElse(List.of());
        Optional<Cut> latest = Optional.empty();
        for (Cut cut : candidates) {
            if (latest.isEmpty() || !isBefore(cut, latest.get())) {
                latest = Optional.of(cut);
            }
        }
        return latest;
    }

    private boolean isBefore(Cut one, Cut other) throws IOException {
        try {
            Map<Integer, StreamPosition> others = directory.positions(other);
            return directory.positions(one).entrySet().stream()
                    .anyMatch(own -> Optional.ofNullable(others.get(own.getKey()))
                            .filter(its -> timeline(own.getKey()).isBefore(own.getValue(), its))
                            .isPresent());
        } catch (DamagedFileException _) {
            // Only the times are left to order them.
            return one.millis() < other.millis();
        }
    }

    ArchiveFamily family() {
        return new ArchiveFamily(directory);
    }

    List<ArchiveStatus.LossStatus> losses() {
        Map<Integer, List<Loss>> byShard = new TreeMap<>();
        timelines.forEach(
                (shard, timeline) -> byShard.put(shard, timeline.losses().all()));
        return restorable(byShard);
    }

    /// Returns losses of single streams with the times to which the whole archive can be restored.
    List<ArchiveStatus.LossStatus> restorable(Map<Integer, List<Loss>> byShard) {
        return Loss.of(byShard, windows(), cuts.isPresent()).stream()
                .map(Loss::status)
                .toList();
    }

    /// Lists all flushes. Of a flush's files, only those count whose position is archived, if any is.
    List<FlushGroup> flushes() throws IOException {
        Map<Integer, List<Flush>> byShard = new TreeMap<>();
        for (int shard : timelines.keySet()) {
            List<Flush> flushes = new ArrayList<>();
            stream(shard).forEachFlush(flushes::add);
            flushes.sort(Comparator.comparing(
                    flush -> timeline(shard).to(flush.before()).isEmpty()));
            byShard.put(shard, flushes);
        }
        return FlushGroup.of(byShard);
    }
}
