package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.Pace;
import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archiver.TestArchive;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/// Archives a sharded set through a failover and a resharding, and restores it to its cuts.
@ExtendWith(OneAtATime.class)
final class LocalShardedArchiveIT {
    private static final int NODES = 3;

    /// Counters in the slots 5061 and 12182. The writer increments them in this order.
    private static final List<String> KEYS = List.of("bar", "foo");

    @TempDir
    private Path directory;

    private final Pace pace = new Pace(Duration.ZERO).slowDown();
    private RunningSet set;
    private TestArchive archive;
    private volatile boolean isOver;

    @BeforeEach
    void start() throws IOException {
        archive = TestArchive.onVolume(directory.resolve("store"), directory.resolve("archive"));
        RunningSet.save(directory, spec(1));
        set = RunningSet.startOn(directory, FreePorts.findConsecutive(3 * LocalOptions.SHARD_OFFSET));
    }

    @AfterEach
    void stop() throws InterruptedException {
        isOver = true;
        archive.close();
        set.stop();
    }

    @Test
    void every_cut_has_the_shards_at_one_instant_and_each_key_once() throws Exception {
        set.awaitPrinted("1 shard serves all slots");
        Thread writer = Thread.ofPlatform().daemon().start(this::count);
        startArchiver(1);
        List<Long> times = new ArrayList<>(List.of(archiveAtFullSpeed()));

        pace.slowDown();
        set.save(spec(2));
        set.awaitPrinted("Creating node cache-s1-1");
        archive.stop();
        startArchiver(2);
        set.awaitPrinted("2 shards serve all slots");
        times.add(archiveAtFullSpeed());
        UnixSignal.KILL.to(TestNodeClient.pid(port(1)));
        set.awaitPrinted("FailoverCompleted");
        times.add(archiveAtFullSpeed());
        assertThat(archive.run("verify").output()).as("%s", archive).endsWith("is intact");
        isOver = true;
        writer.join();

        List<Long> counts = new ArrayList<>();
        for (long millis : times) {
            List<Long> values = restore(TestArchive.time(millis));
            assertThat(values.getFirst() - values.getLast()).as("%s", values).isBetween(0L, 1L);
            counts.add(values.getFirst());
        }
        assertThat(counts).isSorted().doesNotHaveDuplicates();

        List<Long> last = List.of(
                Long.valueOf(TestNodeClient.ask(port(0), "GET", "bar")),
                Long.valueOf(TestNodeClient.ask(port(1), "GET", "foo")));
        archive.awaitNow();
        TestNodeClient.ask(port(0), "FLUSHALL");
        // A cut lies between the two halves of the flush.
        archive.awaitNow();
        TestNodeClient.ask(port(1), "FLUSHALL");
        archive.awaitNow();
        List<ArchiveReport.Entry> flushes = archive.report().flushes();
        assertThat(restore("--before-flush=" + flushes.getFirst().id())).isEqualTo(last);
        assertThat(archive.refusal()).endsWith("Restore it into a RedisShardedSet");
    }

    /// Returns a time at which the writes followed each other so closely that a cut would show any skew of the shards.
    private long archiveAtFullSpeed() throws IOException {
        pace.speedUp();
        archive.awaitNow();
        return archive.awaitNow();
    }

    /// Returns the two counters, each of which must be on exactly one shard.
    private List<Long> restore(String point) throws IOException {
        Map<String, Long> values = new HashMap<>();
        for (int shard = 0; shard < 2; shard++) {
            List<String> own = archive.restore(point, "--shard=" + shard)
                    .inRedis(redis -> List.of(
                            TestNodeClient.ask(redis, "MGET", "bar", "foo").split(" ", -1)));
            for (int i = 0; i < KEYS.size(); i++) {
                if (!own.get(i).equals("(nil)")) {
                    assertThat(values.put(KEYS.get(i), Long.valueOf(own.get(i))))
                            .isNull();
                }
            }
        }
        assertThat(values).containsOnlyKeys(KEYS);
        return KEYS.stream().map(values::get).toList();
    }

    /// Sets both keys to 1, 2 and so on. Repeating a write does no harm.
    private void count() {
        try (RedisClusterClient client = set.clusterClient()) {
            for (long step = 2; !isOver; ) {
                try {
                    client.set(KEYS.get((int) (step % 2)), Long.toString(step / 2));
                    step++;
                    pace.pause();
                } catch (JedisException unknownOutcome) {
                    LockSupport.parkNanos(10_000_000);
                }
            }
        }
    }

    private void startArchiver(int shards) throws IOException {
        archive.ofNone();
        for (int shard = 0; shard < shards; shard++) {
            int first = port(shard) + LocalOptions.NODE_OFFSET;
            archive.of(
                    Optional.of(shard),
                    IntStream.range(first, first + NODES).boxed().toList(),
                    set.password());
        }
        archive.start("--interval-seconds=1");
    }

    private int port(int shard) {
        return set.port() + (shard + 1) * LocalOptions.SHARD_OFFSET;
    }

    /// New JVMs on a busy machine answer slowly, and the operator's deadlines grow with the detection timeout.
    private static String spec(int shards) {
        return """
            apiVersion: redisreplicaset.io/v1alpha1
            kind: RedisShardedSet
            metadata: {name: cache}
            spec:
              shards: %d
              template:
                replicas: %d
                durability: Quorum
                terminationGracePeriodSeconds: 1
                failover: {detectionTimeoutMillis: 30000, isolationTimeoutMillis: 200}
            """.formatted(shards, NODES);
    }
}
