package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.api.ArchivePolicy;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.ArchiveHealth;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Window;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A replica set or a sharded set of [SimulatedSet]s, with its archiver and its status, in virtual time. All clocks are
/// right, and each master sends a PING per interval.
final class ModelCluster {
    static final Duration TICK = Duration.ofSeconds(5);

    private static final String PATH = "shop/cache/archive-1";

    final FaultyStore store = new FaultyStore(1);

    /// The reasons of the Events so far.
    final List<Reason> events = new ArrayList<>();

    private final int shards;
    private final Path spool;
    private final List<SimulatedSet> sets;
    private final List<ModelFeed> feeds = new ArrayList<>();
    private Optional<Archiver> archiver = Optional.empty();
    private RedisReplicaSetStatus status = RedisReplicaSetStatus.empty();
    private long nowMillis = Instant.parse("2027-01-01T00:03:15Z").toEpochMilli();
    private boolean isCutOff;

    /// @param shards 0 for a replica set
    ModelCluster(int shards, Path spool) {
        this.shards = shards;
        this.spool = spool;
        this.sets =
                Stream.generate(SimulatedSet::new).limit(Math.max(1, shards)).toList();
    }

    long nowMillis() {
        return nowMillis;
    }

    SimulatedSet shard(int index) {
        return sets.get(index);
    }

    void write(int shard) {
        shard(shard).write(nowMillis + 1, nowMillis + 1);
    }

    /// Makes the masters unreachable for the archiver, or reachable again.
    void cutOff(boolean isCutOff) throws IOException {
        this.isCutOff = isCutOff;
        for (ModelFeed feed : feeds) {
            feed.disconnect();
        }
    }

    void start() throws IOException, InterruptedException {
        Archiver loaded = SimulatedArchiver.load(
                new ArchiveDirectory(store, PATH), shards, spool, () -> new ArchiveClock.Now(nowMillis, nowMillis));
        kill();
        for (int shard = 0; shard < sets.size(); shard++) {
            feeds.add(new ModelFeed(new SimulatedArchiver(loaded, shard, SimulatedSet.ID), shard(shard)));
        }
        archiver = Optional.of(loaded);
    }

    void kill() {
        feeds.clear();
        archiver = Optional.empty();
    }

    /// Stops the archiver as the kubelet does.
    void stop() throws IOException, InterruptedException {
        for (ModelFeed feed : feeds) {
            feed.disconnect();
            feed.maintain();
        }
        boolean _ = cuts().map(CutPublisher::drain).orElse(true);
        publishCuts();
        kill();
    }

    /// Lets time pass, with a write to each of these shards per tick.
    void run(Duration time, int... busyShards) throws IOException, InterruptedException {
        for (long left = time.dividedBy(TICK); left > 0; left--) {
            for (int shard : busyShards) {
                write(shard);
            }
            tick();
        }
    }

    private void tick() throws IOException, InterruptedException {
        nowMillis += TICK.toMillis();
        // The cuts fall between the ends of the idle periods.
        boolean endsInterval = nowMillis % SimulatedArchiver.INTERVAL.toMillis() == TICK.toMillis();
        if (endsInterval) {
            sets.forEach(set -> set.send("PING"));
            cuts().filter(_ -> !isCutOff).ifPresent(this::takeCut);
        }
        for (ModelFeed feed : feeds) {
            if (isCutOff) {
                feed.maintain();
            } else {
                feed.step(nowMillis);
            }
        }
        publishCuts();
        if (endsInterval) {
            poll();
        }
    }

    private Optional<CutPublisher> cuts() {
        return archiver.flatMap(Archiver::cuts);
    }

    private void takeCut(CutPublisher publisher) {
        Map<Integer, StreamPosition> positions = new HashMap<>();
        for (int shard = 0; shard < shards; shard++) {
            positions.put(shard, shard(shard).position());
        }
        publisher.add(new CutTaker.Positions(nowMillis, positions, Map.of()));
    }

    private void publishCuts() {
        try {
            boolean hasMore = cuts().isPresent();
            while (hasMore) {
                hasMore = cuts().orElseThrow().tryToPublish();
            }
        } catch (IOException _) {
            // The next tick tries again.
        }
    }

    /// Updates the status as the operator does.
    void poll() {
        Instant now = Instant.ofEpochMilli(nowMillis);
        ArchiveHealth health = ArchiveHealth.of(
                        ArchiveStatus.at(new BackupStore(null, "backups"), PATH),
                        new ArchivePolicy(null, null),
                        status.archive(),
                        archiver.<ArchiveHealth.Poll>map(running -> new ArchiveHealth.Poll.Reported(running.report()))
                                .orElse(new ArchiveHealth.Poll.Unavailable("it was killed", false)),
                        now)
                .after(status);
        events.addAll(health.events(status).keySet());
        status = status.toBuilder()
                .archive(health.status())
                .condition(health.condition(now, 1))
                .build();
    }

    RedisReplicaSetStatus status() {
        return status;
    }

    ArchiveStatus archive() {
        return Objects.requireNonNull(status.archive());
    }

    /// The windows that the archiver reports.
    List<Window> windows() {
        return archiver.map(Archiver::report).map(ArchiveReport::windows).orElse(List.of());
    }

    /// The windows that `rrs archive list` finds in the store alone.
    List<Window> listedWindows() throws IOException {
        return ArchiveContents.list(forReader(), Set.of()).windows().list();
    }

    /// The losses that `rrs archive list` finds in the store alone.
    List<ArchiveStatus.LossStatus> listedLosses() throws IOException {
        return ArchiveContents.list(forReader(), Set.of()).losses();
    }

    /// Restores each shard by the production plan; empty if the time is refused.
    Optional<List<Long>> restore(long millis) {
        return restore(new RestoreTarget.Point.At(Instant.ofEpochMilli(millis)));
    }

    Optional<List<Long>> restore(RestoreTarget.Point point) {
        List<Long> data = new ArrayList<>();
        for (int shard = 0; shard < sets.size(); shard++) {
            new SimulatedRestore(forReader(), Optional.of(shard).filter(_ -> shards > 0))
                    .to(point)
                    .ifPresent(data::add);
        }
        return Optional.of(data).filter(_ -> data.size() == sets.size());
    }

    /// The present data of each shard.
    List<Long> data() {
        return sets.stream().map(SimulatedSet::data).toList();
    }

    private ArchiveDirectory forReader() {
        return new ArchiveDirectory(store.forReader(), PATH);
    }
}
