package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import io.redisreplicaset.testing.GrowingPoll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisSentinelPool;

/// Jedis and Lettuce clients that are configured only with the Sentinel ports and the master name.
@SuppressWarnings("deprecation") // applications still use JedisSentinelPool
final class SentinelClients implements AutoCloseable {
    static final String PASSWORD = "foobared";

    private final JedisSentinelPool jedis;
    private final RedisClient lettuceClient = RedisClient.create();

    /// This connection queries a Sentinel on every reconnect.
    private final StatefulRedisConnection<String, String> lettuce;

    /// This connection queries a Sentinel 5 s after an event. The delay is a constant in Lettuce.
    private final StatefulRedisMasterReplicaConnection<String, String> masterReplica;

    SentinelClients(String name, List<Integer> ports) {
        var login = DefaultJedisClientConfig.builder()
                .password(PASSWORD)
                .timeoutMillis(30_000)
                .build();
        jedis = new JedisSentinelPool(
                name,
                ports.stream().map(port -> new HostAndPort("127.0.0.1", port)).collect(Collectors.toSet()),
                login,
                login);
        RedisURI.Builder uri = RedisURI.builder().withSentinelMasterId(name).withPassword(PASSWORD.toCharArray());
        ports.forEach(port -> uri.withSentinel("127.0.0.1", port, PASSWORD));
        lettuce = lettuceClient.connect(uri.build());
        masterReplica = MasterReplica.connect(lettuceClient, StringCodec.UTF8, uri.build());
    }

    static String ask(int port, String... words) {
        try (Wire wire = new Wire(port)) {
            wire.call("AUTH", PASSWORD);
            return wire.call(words).asText();
        }
    }

    static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Server.TIMEOUT)
                .pollInterval(new GrowingPoll(10))
                .ignoreExceptions()
                .until(condition);
    }

    /// Makes each client set the key named after it, retrying until the write succeeds.
    ///
    /// @return the time from `sinceNanos` to each client's successful write, for the test output
    String write(String value, long sinceNanos) {
        Map<String, Long> millis = new TreeMap<>();
        Map<String, Callable<String>> writes = Map.of(
                "jedis",
                () -> writeWithJedis(value),
                "lettuce",
                () -> lettuce.async().set("lettuce", value).get(100, TimeUnit.MILLISECONDS),
                "masterReplica",
                () -> masterReplica.async().set("masterReplica", value).get(100, TimeUnit.MILLISECONDS));
        for (String library : List.of("jedis", "lettuce", "masterReplica")) {
            await(() -> Objects.requireNonNull(writes.get(library)).call().equals("OK"));
            millis.put(library, (System.nanoTime() - sinceNanos) / 1_000_000);
        }
        return millis + " ms";
    }

    static void assertAllWrote(String value, int port) {
        assertThat(ask(port, "MGET", "jedis", "lettuce", "masterReplica"))
                .isEqualTo(List.of(value, value, value).toString());
    }

    private String writeWithJedis(String value) {
        try (Jedis master = jedis.getResource()) {
            return master.set("jedis", value);
        }
    }

    @Override
    public void close() {
        jedis.close();
        lettuce.close();
        masterReplica.close();
        lettuceClient.shutdown(Duration.ZERO, Server.TIMEOUT);
    }
}
