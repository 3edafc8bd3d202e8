package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.Pace;
import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A safe cut-over between two sharded sets under `rrs local`.
@ExtendWith(OneAtATime.class)
final class LocalShardedCutOverIT {
    /// Counters in the slots 5061 and 12182, one on each shard.
    private static final List<String> KEYS = List.of("bar", "foo");

    private static final String CUT_OVER = "all nodes of the source refuse writes";
    private static final Pattern FORCE = Pattern.compile("expected (force:\\w+)");

    private final Pace pace = new Pace(Duration.ofMillis(1)).slowDown();

    @TempDir
    private Path directory;

    private final List<RunningSet> sets = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        for (RunningSet set : sets) {
            set.stop();
        }
    }

    @Test
    void no_write_is_lost_and_the_old_set_stays_read_only_until_it_is_reopened() throws Exception {
        RunningSet east = start("east", spec(2, "", ""));
        east.awaitPrinted("2 shards serve all slots");
        List<FutureTask<String>> writers = IntStream.range(0, KEYS.size())
                .mapToObj(shard -> new FutureTask<>(() -> countUntilRefused(port(east, shard), KEYS.get(shard))))
                .toList();
        writers.forEach(Thread.ofPlatform().daemon()::start);
        String source = "source: {host: 127.0.0.1, port: " + east.port() + "}";
        RunningSet west = start("west", spec(1, "", source));
        west.awaitPrinted("The shards follow all masters");

        pace.speedUp();
        ImportSteps.cutOver(west, spec(1, "redisreplicaset.io/cutover: safe", source), CUT_OVER);
        west.awaitPrinted("2 shards serve all slots");

        for (int shard = 0; shard < KEYS.size(); shard++) {
            String last = writers.get(shard).get(1, TimeUnit.MINUTES);
            assertThat(TestNodeClient.ask(port(west, shard), "INCRBY", KEYS.get(shard), "0"))
                    .isEqualTo(last);
        }
        for (int shard = 0; shard < KEYS.size(); shard++) {
            assertThat(TestNodeClient.ask(port(east, shard), "REPLICASET", "YIELD"))
                    .as("a second set cannot take the yield for its own")
                    .isEqualTo("-YIELDED This set has already yielded to cache");
        }
        east.awaitPrinted("has yielded its writes to cache");
        assertThat(TestNodeClient.ask(east.port(), "PING")).isEqualTo("PONG");
        east.skipOutput();
        UnixSignal.KILL.to(TestNodeClient.pid(port(east, 1)));
        east.awaitPrinted("FailoverCompleted");
        awaitReply(east, 1, "-READONLY This set was cut over");

        // The failover has changed the name of the data, and the refusal has the new one.
        east.save(spec(2, "redisreplicaset.io/cutover: 'force:guessed'", ""));
        east.awaitPrinted("got 'force:guessed'");
        Matcher force = FORCE.matcher(east.toString());
        assertThat(force.find()).isTrue();
        east.save(spec(2, "redisreplicaset.io/cutover: '" + force.group(1) + "'", ""));
        awaitReply(east, 0, "OK");
        awaitReply(east, 1, "OK");
        east.awaitPrinted("2 shards serve all slots");
    }

    /// Returns the last acknowledged value.
    private String countUntilRefused(int port, String key) throws IOException {
        try (NodeConnection open = TestNodeClient.open(port)) {
            String last = "none";
            String reply = TestNodeClient.ask(open, "INCR", key);
            for (; !reply.startsWith("-"); reply = TestNodeClient.ask(open, "INCR", key)) {
                last = reply;
                pace.pause();
            }
            assertThat(reply).startsWith("-READONLY");
            return last;
        }
    }

    private static void awaitReply(RunningSet set, int shard, String beginning) {
        await().atMost(RunningSet.TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> TestNodeClient.ask(port(set, shard), "SET", KEYS.get(shard), "late"),
                        reply -> reply.startsWith(beginning));
    }

    private static int port(RunningSet set, int shard) {
        return set.port() + (shard + 1) * LocalOptions.SHARD_OFFSET;
    }

    private RunningSet start(String name, String spec) throws IOException {
        Path own = Files.createDirectories(directory.resolve(name));
        RunningSet.save(own, spec);
        sets.add(RunningSet.startOn(own, FreePorts.findConsecutive(3 * LocalOptions.SHARD_OFFSET)));
        return sets.getLast();
    }

    private static String spec(int replicas, String annotation, String source) {
        return """
            apiVersion: redisreplicaset.io/v1alpha1
            kind: RedisShardedSet
            metadata: {name: cache, annotations: {%s}}
            spec:
              shards: 2
              template:
                replicas: %d
                terminationGracePeriodSeconds: 1
                failover: {detectionTimeoutMillis: 30000, isolationTimeoutMillis: 200}
              %s
            """.formatted(annotation, replicas, source);
    }
}
