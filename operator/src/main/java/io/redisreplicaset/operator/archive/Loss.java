package io.redisreplicaset.operator.archive;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.redisreplicaset.operator.api.ArchiveStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A point at which a set went on without writes that its archive has.
///
/// @param beforeMillis the last time that still has those writes
/// @param reset whether the set began a new stream, as after an empty restart, rather than going back in its own
/// @param bytes how far the replication offset went back
/// @param shards empty for a replica set
@JsonIgnoreProperties(ignoreUnknown = true)
public record Loss(long beforeMillis, boolean reset, long bytes, List<Integer> shards) {
    /// Losses this close together count as one incident: a set that restarts empty often does so again.
    static final Duration INCIDENT = Duration.ofHours(1);

    /// Lists the losses of an archive's streams, the oldest first. Each gets a time that can be restored, and those
    /// that get the same time become one. A loss before the first window is left out.
    ///
    /// @param byShard a replica set counts as shard 0
    public static List<Loss> of(Map<Integer, List<Loss>> byShard, Windows windows, boolean isSharded) {
        Map<Long, Loss> byTime = new LinkedHashMap<>();
        byShard.forEach((shard, losses) -> {
            List<Integer> shards = isSharded ? List.of(shard) : List.of();
            for (Loss loss : losses) {
                lastRestorable(windows, loss.beforeMillis)
                        .ifPresent(millis ->
                                byTime.merge(millis, new Loss(millis, loss.reset, loss.bytes, shards), Loss::plus));
            }
        });
        List<Loss> all = new ArrayList<>(byTime.values());
        if (isSharded) {
            all.sort(Comparator.comparingLong(Loss::beforeMillis));
        }
        return all;
    }

    private static Optional<Long> lastRestorable(Windows windows, long millis) {
        return windows.list().reversed().stream()
                .filter(window -> window.fromMillis() <= millis)
                .findFirst()
                .map(window -> Math.min(millis, window.toMillis()));
    }

    private Loss plus(Loss other) {
        List<Integer> both = Stream.concat(shards.stream(), other.shards.stream())
                .distinct()
                .sorted()
                .toList();
        return new Loss(beforeMillis, reset || other.reset, bytes + other.bytes, both);
    }

    public ArchiveStatus.LossStatus status() {
        String kind = reset ? ArchiveStatus.LossStatus.RESET : ArchiveStatus.LossStatus.ROLLBACK;
        return new ArchiveStatus.LossStatus(Instant.ofEpochMilli(beforeMillis), kind, bytes, shards);
    }
}
