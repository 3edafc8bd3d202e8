package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.FlushGroup;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Windows;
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
record ArchiveContents(ArchiveDirectory directory, Map<Integer, Timeline> timelines, Optional<CutTimeline> cuts) {
    /// @param damaged the full paths of files to leave out
    static ArchiveContents list(ArchiveDirectory directory, Set<String> damaged) throws IOException {
        List<Integer> shards = directory.shards();
        if (shards.isEmpty()) {
            return new ArchiveContents(directory, Map.of(0, directory.root().timeline(damaged)), Optional.empty());
        }
        // Cuts come first, so that each one's segments are listed too.
        CutTimeline cuts = new CutTimeline();
        directory.forEachCut(cuts::add);
        Map<Integer, Timeline> timelines = new TreeMap<>();
        for (int shard : shards) {
            timelines.put(shard, directory.shard(shard).timeline(damaged));
        }
        return new ArchiveContents(directory, timelines, Optional.of(cuts));
    }

    StreamDirectory stream(int shard) {
        return cuts.isPresent() ? directory.shard(shard) : directory.root();
    }

    Timeline timeline(int shard) {
        return timelines.getOrDefault(shard, new Timeline());
    }

    Windows windows() {
        return cuts.map(all -> all.windows(shard -> timeline(shard).windows())).orElseGet(timeline(0)::windows);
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
