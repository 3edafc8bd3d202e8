package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.MasterPortSet.TIMEOUT;
import static io.redisreplicaset.datanode.wire.SentinelClients.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.internal.HostAndPort;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.MappingSocketAddressResolver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.Transaction;

/// Tests switchovers under applications that use stock Jedis and Lettuce and have no retry logic.
@SuppressWarnings("deprecation") // applications still use JedisPool
final class UnnoticedSwitchoverIT {
    private static final int SWITCHOVERS = 10;
    private static final int PIPELINE = 16;

    private final ClientResources resources = ClientResources.builder()
            .socketAddressResolver(MappingSocketAddressResolver.create(this::behindTheService))
            .build();
    private final RedisClient lettuce = RedisClient.create(resources, RedisURI.create("service", 6379));
    private final List<JedisPool> pools = new ArrayList<>();

    @TempDir
    Path directory = Path.of("");

    /// The port to which the simulated Service routes new connections.
    private volatile int service;

    private HostAndPort behindTheService(HostAndPort asked) {
        return HostAndPort.of("127.0.0.1", service);
    }

    @AfterEach
    void end() {
        pools.forEach(JedisPool::close);
        lettuce.shutdown(0, 0, TimeUnit.SECONDS);
        resources.shutdown(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private MasterPortSet set(String... more) throws IOException {
        // Use long timeouts, so that late heartbeats and acks on a busy machine cause no rejected writes.
        Stream<String> longTimeouts = Stream.of(
                "--replicaset-durability=quorum",
                "--replicaset-isolation-timeout=30000",
                "--replicaset-quorum-timeout=30000");
        String[] directives = Stream.concat(
                        longTimeouts.flatMap(each -> Stream.of(each.split("=", -1))), Stream.of(more))
                .toArray(String[]::new);
        MasterPortSet cluster = new MasterPortSet(directory, 3, directives);
        cluster.set.awaitHeartbeats();
        cluster.set.elect(1, 0);
        cluster.set.awaitSynced(0);
        service = cluster.ports.getFirst();
        return cluster;
    }

    private JedisPool pool(GenericObjectPoolConfig<Jedis> config) {
        pools.add(new JedisPool(
                config,
                new redis.clients.jedis.HostAndPort("service", 6379),
                DefaultJedisClientConfig.builder()
                        .hostAndPortMapper(_ -> new redis.clients.jedis.HostAndPort("127.0.0.1", service))
                        .timeoutMillis((int) TIMEOUT.toMillis())
                        .database(2)
                        .build()));
        return pools.getLast();
    }

    private static CounterClient incrementing(String name, JedisPool pool) {
        return new CounterClient(name, () -> {
            try (Jedis jedis = pool.getResource()) {
                return new long[] {jedis.incr(name)};
            }
        });
    }

    private static CounterClient transacting(String name, JedisPool pool) {
        return new CounterClient(name, () -> {
            try (Jedis jedis = pool.getResource();
                    Transaction both = jedis.multi()) {
                both.incr(name);
                both.incr(name);
                return both.exec().stream().mapToLong(Long.class::cast).toArray();
            }
        });
    }

    private CounterClient pipelining(String name) {
        RedisAsyncCommands<String, String> commands = lettuce.connect().async();
        return new CounterClient(name, () -> {
            List<RedisFuture<Long>> replies =
                    Stream.generate(() -> commands.incr(name)).limit(PIPELINE).toList();
            return replies.stream()
                    .mapToLong(reply -> reply.toCompletableFuture().join())
                    .toArray();
        });
    }

    private static CounterClient publishing(JedisPool pool) {
        AtomicLong number = new AtomicLong();
        return new CounterClient("Jedis pool, PUBLISH", () -> {
            try (Jedis jedis = pool.getResource()) {
                jedis.publish("numbers", Long.toString(number.incrementAndGet()));
                return new long[] {number.get()};
            }
        });
    }

    private Queue<Long> subscribe() {
        Queue<Long> received = new ConcurrentLinkedQueue<>();
        StatefulRedisPubSubConnection<String, String> subscriber = lettuce.connectPubSub();
        subscriber.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String channel, String message) {
                received.add(Long.parseLong(message));
            }
        });
        subscriber.sync().subscribe("numbers");
        return received;
    }

    @Test
    void ten_switchovers_cause_no_client_errors_or_lost_messages() throws IOException, InterruptedException {
        lettuce.setOptions(ClientOptions.builder()
                .protocolVersion(ProtocolVersion.RESP3)
                .autoReconnect(false)
                .build());
        GenericObjectPoolConfig<Jedis> keepsNone = new GenericObjectPoolConfig<>();
        keepsNone.setMaxIdle(0);
        try (MasterPortSet cluster = set()) {
            JedisPool pool = pool(new GenericObjectPoolConfig<>());
            pool.addObjects(3);
            Queue<Long> received = subscribe();
            List<CounterClient> all = List.of(
                    publishing(pool),
                    incrementing("Jedis pool, INCR", pool),
                    transacting("Jedis pool, MULTI", pool),
                    incrementing("Jedis, a connection for each INCR", pool(keepsNone)),
                    pipelining("Lettuce, RESP3, pipelined"));
            for (int round = 0; round < SWITCHOVERS; round++) {
                int target = (round + 1) % 3;
                service = cluster.ports.get(target);
                all.forEach(CounterClient::awaitProgress);
                cluster.holdWrites(round % 3, target);
                cluster.set.elect(round + 2, target);
                cluster.set.awaitSynced(target);
            }
            all.forEach(CounterClient::awaitProgress);
            for (CounterClient each : all) {
                each.stop(0);
            }

            long published = all.getFirst().count();
            await(() -> received.contains(published));
            assertThat(List.copyOf(received))
                    .isEqualTo(LongStream.rangeClosed(1, published).boxed().toList());
            assertThat(cluster.proxiedClients(2))
                    .as("clients proxied through an extra node")
                    .isZero();
        }
    }

    /// The old master's connections close when it exits. A client that sees the error has lost no write, and a
    /// client that resends duplicates none.
    @Test
    void stopping_the_old_master_causes_at_most_one_jedis_pool_error_and_none_with_test_on_borrow()
            throws IOException, InterruptedException {
        GenericObjectPoolConfig<Jedis> testing = new GenericObjectPoolConfig<>();
        testing.setTestOnBorrow(true);
        try (MasterPortSet cluster = set("--io-threads", "2", "--shutdown-timeout", "60")) {
            CounterClient plain = incrementing("end of the node, Jedis pool", pool(new GenericObjectPoolConfig<>()));
            CounterClient tested = incrementing("end of the node, Jedis pool with testOnBorrow", pool(testing));
            CounterClient resending = pipelining("end of the node, Lettuce");
            List.of(plain, tested, resending).forEach(CounterClient::awaitProgress);
            Member leaving = cluster.set.node(0);
            service = cluster.ports.get(1);

            ProcessSignal.send(leaving.process().pid(), "TERM");
            leaving.await("shuttingDown", "1");
            cluster.holdWrites(0, 1);
            cluster.set.replaceMaster(leaving, 2, 1);
            leaving.process().awaitExit();

            List.of(plain, tested, resending).forEach(CounterClient::awaitProgress);
            plain.stop(1);
            tested.stop(0);
            resending.stop(0);
        }
    }
}
