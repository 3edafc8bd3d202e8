package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.CutTimeline;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the archives of sharded sets whose logs go on well after their last cut, as when one shard had no master.
/// Their latest point lacks writes that the archive has.
///
/// @param warnings by the archive's path
record StaleCuts(Map<String, String> warnings) {
    static final StaleCuts NONE = new StaleCuts(Map.of());

    static StaleCuts in(ArchiveDirectory path) throws IOException {
        Map<String, String> warnings = new HashMap<>();
        for (ArchiveDirectory directory : path.archives()) {
            ArchiveContents archive = ArchiveContents.list(directory, Set.of());
            archive.latestCut()
                    .flatMap(cut -> warning(archive, cut))
                    .ifPresent(warning -> warnings.put(directory.path(), warning));
        }
        return new StaleCuts(warnings);
    }

    private static Optional<String> warning(ArchiveContents archive, Cut last) {
        return archive.latestMillis()
                .filter(millis -> millis > last.millis() && !CutTimeline.standsFor(last, millis))
                .map(millis -> "The last cut of all shards is of " + Instant.ofEpochMilli(last.millis())
                        + ", but some shards were archived until " + Instant.ofEpochMilli(millis)
                        + ". The writes in between are not restored.");
    }

    /// The warning for the archive that has this shard's stream.
    Optional<String> warning(StreamDirectory stream) {
        return warnings.entrySet().stream()
                .filter(each -> stream.path().startsWith(each.getKey() + "/"))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
