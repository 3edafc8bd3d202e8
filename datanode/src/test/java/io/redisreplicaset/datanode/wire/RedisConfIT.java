package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/// Tests that a data node accepts configuration files written for Redis.
final class RedisConfIT {
    /// Directives that the test fixtures set, so their values are not defaults.
    private static final Set<String> GIVEN =
            Set.of("port", "dir", "save", "repl-diskless-sync-delay", "bind", "logfile");

    /// Directives that Redis lacks, apart from `replicaset-*`.
    private static final Set<String> OUR_OWN = Set.of(
            "admin-bind",
            "admin-port",
            "cpu-budget",
            "exit-when-stdin-closes",
            "jit-pacing",
            "jit-warm-up",
            "linearizable-reads",
            "dir-max-size",
            "repl-backlog-disk-size",
            "repl-throttle",
            "repl-outside-types",
            "transport");

    /// The defaults of Redis 8.8's Bloom module, which the compared server lacks.
    private static final Map<String, String> OF_BLOOM_MODULE =
            Map.of("bf-error-rate", "0.01", "bf-expansion-factor", "2", "bf-initial-size", "100");

    /// The `redis.conf` from the Debian package.
    private static final Path STOCK = Path.of("/etc/redis/redis.conf");

    @TempDir
    private Path directory;

    @Test
    void starts_with_the_debian_redis_conf() throws IOException {
        assumeTrue(Files.isReadable(STOCK), "no redis.conf of Debian's package that this user may read");
        Path conf = Files.copy(STOCK, directory.resolve("redis.conf"));
        String[] inTheForeground = {"--daemonize", "no", "--logfile", "", "--pidfile", ""};

        try (NodeProcess node = NodeProcess.serving(
                        LaunchOptions.in(directory, inTheForeground).withConfigFile(conf));
                Wire wire = node.wire()) {
            assertThat(wire.callText("SET", "key", "value")).isEqualTo("OK");
            assertThat(node.log()).doesNotContain("no effect");
        }
    }

    /// Each resource is the `redis.conf` of one Redis release, without its comments.
    @ParameterizedTest
    @ValueSource(strings = {"3.2", "5.0", "6.0", "6.2", "7.0"})
    void starts_with_the_default_redis_conf_of_each_release(String release) throws IOException {
        Path conf = Path.of("src/test/resources/config/shipped", release + ".conf");

        try (NodeProcess node = NodeProcess.serving(
                        LaunchOptions.in(directory, "--pidfile", "").withConfigFile(conf.toAbsolutePath()));
                Wire wire = node.wire()) {
            assertThat(wire.callText("SET", "key", "value")).isEqualTo("OK");
            assertThat(node.log().lines().filter(line -> line.contains("no effect")))
                    .allMatch(line -> line.contains("always-show-logo"));
        }
    }

    @Test
    void every_directive_has_the_default_that_redis_gives_it() throws IOException {
        try (Server redis = PeerServer.redis("7.4", directory);
                Server node = Program.NODE.start(directory, "node")) {
            Map<String, String> expected = new TreeMap<>(directives(redis));
            expected.putAll(OF_BLOOM_MODULE);
            Map<String, String> found = directives(node);
            found.keySet().removeIf(name -> name.startsWith("replicaset-"));

            assertThat(found).containsKeys(OUR_OWN.toArray(String[]::new));
            found.keySet().removeAll(OUR_OWN);
            assertThat(found).hasSizeGreaterThan(100).containsExactlyEntriesOf(expected);
        }
    }

    private static Map<String, String> directives(Server server) {
        try (Jedis client = server.client()) {
            // Redis 7.4 hides this directive from patterns. The data node lists it, as its earlier releases do.
            Map<String, String> values = new TreeMap<>(client.configGet("*", "aof-disable-auto-gc"));
            values.keySet().removeAll(GIVEN);
            return values;
        }
    }
}
