package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.Pace;
import io.redisreplicaset.operator.RealRedis;
import io.redisreplicaset.operator.RealRedisCluster;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Imports a real Redis Cluster with `rrs local`, under writes.
final class LocalClusterImportIT {
    /// Counters in the slots 5061 and 12182, one on each master of the source.
    private static final List<String> KEYS = List.of("bar", "foo");

    private static final String ADVICE = "Both annotations go on the sharded set";

    private final RealRedisCluster source = new RealRedisCluster();
    private final Pace pace = new Pace(Duration.ofMillis(1)).slowDown();
    private volatile boolean isOver;

    @AfterEach
    void stop() {
        isOver = true;
        source.close();
    }

    @Test
    void an_import_survives_master_changes_on_both_sides_and_cuts_over_without_losing_a_write(@TempDir Path directory)
            throws Exception {
        source.start(directory, Map.of());
        List<FutureTask<String>> writers = KEYS.stream()
                .map(key -> new FutureTask<>(() -> countUntilClosed(key)))
                .toList();
        writers.forEach(Thread.ofPlatform().daemon()::start);
        RunningSet.save(directory, spec(""));
        RunningSet set = RunningSet.startOn(directory, FreePorts.findConsecutive(3 * LocalOptions.SHARD_OFFSET));
        try {
            set.awaitPrinted("The shards follow all masters");
            switchOverFirstShard(set);
            RealRedisCluster.promote(source.replica());
            String link = "master_port:" + source.replica().port() + "\r\nmaster_link_status:up";
            awaitReply(set, link, "INFO", "replication");
            awaitReply(set, "-CLUSTERDOWN", "GET", "bar");

            source.replica().ask("CLUSTER", "SETSLOT", "0", "MIGRATING", RealRedisCluster.id(source.second()));
            set.awaitPrinted("A slot is migrating");
            source.replica().ask("CLUSTER", "SETSLOT", "0", "STABLE");
            pace.speedUp();
            ImportSteps.cutOver(set, spec("redisreplicaset.io/cutover: safe"), "all nodes of the source refuse writes");

            set.awaitPrinted("1 shard serves all slots");
            for (int i = 0; i < KEYS.size(); i++) {
                String last = writers.get(i).get(1, TimeUnit.MINUTES);
                assertThat(TestNodeClient.ask(set.port(), "GET", KEYS.get(i))).isEqualTo(last);
            }
            assertThat(TestNodeClient.ask(set.port(), "SET", "foo", "open")).isEqualTo("OK");
            assertThat(source.first().ask("CLUSTER", "FAILOVER", "TAKEOVER")).isEqualTo("OK");
            await().atMost(RunningSet.TIMEOUT)
                    .until(() -> source.first().ask("INCR", "bar"), reply -> reply.startsWith("-NOREPLICAS"));
        } finally {
            set.stop();
        }
    }

    @Test
    void each_empty_restart_of_a_source_master_takes_one_approval(@TempDir Path directory) throws Exception {
        source.start(directory, Map.of());
        RunningSet.save(directory, spec(""));
        RunningSet set = RunningSet.startOn(directory, FreePorts.findConsecutive(3 * LocalOptions.SHARD_OFFSET));
        try {
            set.awaitPrinted("The shards follow all masters");
            for (int round = 0; round < 2; round++) {
                await().atMost(RunningSet.TIMEOUT).until(() -> source.second().ask("SET", "foo", "1"), "OK"::equals);
                awaitSecondShardHasKeys(set, true);
                set.skipOutput();
                source.second().killAndStart();
                set.awaitPrinted(ADVICE);
                awaitSecondShardHasKeys(set, true);

                String name = advisedDataName(set);
                set.skipOutput();
                set.save(spec("redisreplicaset.io/replace-data: '" + name + "'"));
                set.awaitPrinted("The shards follow all masters");
                awaitSecondShardHasKeys(set, false);
                assertThat(set.printed()).noneMatch(line -> line.contains("replace-data: "));
            }
        } finally {
            set.stop();
        }
    }

    private static void awaitSecondShardHasKeys(RunningSet set, boolean hasKeys) {
        int port = set.port() + 2 * LocalOptions.SHARD_OFFSET;
        await().atMost(RunningSet.TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> TestNodeClient.ask(port, "INFO", "keyspace").contains("db0:") == hasKeys);
    }

    private static String advisedDataName(RunningSet set) {
        return Pattern.compile("replace-data=(\\w+).*" + ADVICE)
                .matcher(String.join("\n", set.printed()))
                .results()
                .toList()
                .getLast()
                .group(1);
    }

    /// Increments a counter on whichever node has it, and returns the last acknowledged value.
    private String countUntilClosed(String key) throws IOException {
        String last = "none";
        for (int attempt = 0; !isOver; attempt++) {
            RealRedis node = source.nodes().get(attempt % source.nodes().size());
            try (NodeConnection open = TestNodeClient.open(node.port())) {
                String reply = last;
                while (!reply.startsWith("-")) {
                    last = reply;
                    pace.pause();
                    reply = TestNodeClient.ask(open, "INCR", key);
                }
                if (reply.startsWith("-NOREPLICAS")) {
                    break;
                }
            }
        }
        return last;
    }

    private void switchOverFirstShard(RunningSet set) throws IOException {
        String next = awaitReply(set, "cache-s0-", "INFO", "replicaset").contains("name:cache-s0-0") ? "1" : "0";
        set.save(spec("cache-s0.redisreplicaset.io/switchover-to: cache-s0-" + next));
        awaitReply(set, "name:cache-s0-" + next, "INFO", "replicaset");
    }

    /// Repeats a command on the master of shard 0 until its reply contains `part`.
    private static String awaitReply(RunningSet set, String part, String... words) {
        int port = set.port() + LocalOptions.SHARD_OFFSET;
        return await().atMost(RunningSet.TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> TestNodeClient.ask(port, words), reply -> reply.contains(part));
    }

    private String spec(String annotation) {
        return """
            apiVersion: redisreplicaset.io/v1alpha1
            kind: RedisShardedSet
            metadata: {name: cache, annotations: {%s}}
            spec:
              shards: 1
              template:
                replicas: 2
                terminationGracePeriodSeconds: 1
                failover: {detectionTimeoutMillis: 30000, isolationTimeoutMillis: 200}
              source: {host: 127.0.0.1, port: %d}
            """.formatted(annotation, source.first().port());
    }
}
