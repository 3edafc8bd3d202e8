package io.redisreplicaset.datanode.replication;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The last full sync that this node served to each replica, for the status and the metrics.
///
/// A full sync lasts until its replica has caught up. Each further request before that is another attempt of the same
/// sync, and keeps the first reason: by then the replica has usually dropped its data. Not thread-safe.
public final class FullSyncLog {
    /// Beyond this many replicas, the one whose last attempt is oldest is forgotten.
    static final int MAX_REPLICAS = 32;

    /// A request is unrelated to a sync that ended longer ago than this.
    static final long RELATED_NANOS = Duration.ofMinutes(10).toNanos();

    /// One full sync.
    ///
    /// @param replica a member's node id, or the address of a replica outside the set
    /// @param unixMillis when the last attempt began
    public record Sync(String replica, PsyncVerdict.Reason reason, int attempts, long unixMillis) {}

    /// The attempts since startup.
    ///
    /// @param repeats those that began soon after another one for the same replica, successful or not
    public record Totals(Map<PsyncVerdict.Reason, Long> attempts, long repeats) {
        public static final Totals NONE = new Totals(Map.of(), 0);

        private Totals plus(PsyncVerdict.Reason reason, boolean isRepeat) {
            Map<PsyncVerdict.Reason, Long> sums = new HashMap<>(attempts);
            sums.merge(reason, 1L, Long::sum);
            return new Totals(Map.copyOf(sums), repeats + (isRepeat ? 1 : 0));
        }
    }

    private static final class Progress {
        final Sync sync;
        long lastActiveNanos;

        /// The end of the writes that accumulated while the snapshot was sent and loaded.
        long targetOffset = Long.MAX_VALUE;

        boolean hasCaughtUp;

        Progress(Sync sync, long nowNanos) {
            this.sync = sync;
            this.lastActiveNanos = nowNanos;
        }
    }

    private final LinkedHashMap<String, Progress> byReplica = new LinkedHashMap<>();
    private Totals totals = Totals.NONE;

    /// Records the start of an attempt.
    public void began(String replica, PsyncVerdict.Reason reason, long unixMillis, long nowNanos) {
        Optional<Progress> related = Optional.ofNullable(byReplica.get(replica))
                .filter(last -> nowNanos - last.lastActiveNanos <= RELATED_NANOS);
        Sync sync = related.filter(last -> !last.hasCaughtUp)
                .map(last -> new Sync(replica, last.sync.reason(), last.sync.attempts() + 1, unixMillis))
                .orElse(new Sync(replica, reason, 1, unixMillis));
        totals = totals.plus(sync.reason(), related.isPresent());
        byReplica.putLast(replica, new Progress(sync, nowNanos));
        if (byReplica.size() > MAX_REPLICAS) {
            byReplica.pollFirstEntry();
        }
    }

    /// Records the progress of a connected replica. Called periodically.
    ///
    /// @param isOnline whether the replica has its snapshot and receives the replication stream
    public void observe(String replica, boolean isOnline, long ackedOffset, long streamOffset, long nowNanos) {
        Progress progress = byReplica.get(replica);
        if (progress == null || progress.hasCaughtUp) {
            return;
        }
        progress.lastActiveNanos = nowNanos;
        if (isOnline) {
            progress.targetOffset = Math.min(progress.targetOffset, streamOffset);
            progress.hasCaughtUp = ackedOffset >= progress.targetOffset;
        }
    }

    /// The last sync of each replica, oldest first.
    public List<Sync> syncs() {
        return byReplica.values().stream().map(progress -> progress.sync).toList();
    }

    public Totals totals() {
        return totals;
    }
}
