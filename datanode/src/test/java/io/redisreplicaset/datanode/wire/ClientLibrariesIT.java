package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SetArgs;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.TransactionResult;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.CacheFrontend;
import io.lettuce.core.support.caching.ClientSideCaching;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.csc.DefaultCache;

/// Tests unmodified Jedis and Lettuce against a data node, in RESP2 and RESP3.
final class ClientLibrariesIT {
    /// The default client timeout of 2 s can be too short for a node that has just started.
    private static final int TIMEOUT_MILLIS = 30_000;

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @EnumSource(
            value = RedisProtocol.class,
            names = {"RESP2", "RESP3"})
    void jedis_runs_common_commands_and_pubsub(RedisProtocol protocol) throws IOException {
        try (Server node = Program.NODE.start(directory, "node", "--requirepass", "secret");
                Jedis client = new Jedis(
                        new HostAndPort("127.0.0.1", node.port()),
                        DefaultJedisClientConfig.builder()
                                .protocol(protocol)
                                .password("secret")
                                .timeoutMillis(TIMEOUT_MILLIS)
                                .clientName("a-test")
                                .database(2)
                                .build())) {
            assertThat(client.set("key", "value")).isEqualTo("OK");
            assertThat(client.get("key")).isEqualTo("value");
            assertThat(client.get("none")).isNull();
            assertThat(client.incrBy("n", 5)).isEqualTo(5);
            assertThat(client.incrByFloat("f", 1.5)).isEqualTo(1.5);
            assertThat(client.mget("key", "none", "n")).containsExactly("value", null, "5");
            Transaction transaction = client.multi();
            transaction.set("key", "other");
            transaction.get("key");
            assertThat(transaction.exec()).isEqualTo(List.of("OK", "other"));
            assertThat(client.clientGetname()).isEqualTo("a-test");
            assertThat(client.configGet("maxclients")).containsEntry("maxclients", "10000");
            assertThat(client.role()).first().asString().contains("master");
            assertThat(client.scan("0").getResult()).contains("key", "n", "f");
            pubSub(client, node, protocol);
        }
    }

    private static void pubSub(Jedis client, Server node, RedisProtocol protocol) {
        Queue<String> received = new ConcurrentLinkedQueue<>();
        JedisPubSub listener = new JedisPubSub() {
            @Override
            public void onSubscribe(String channel, int count) {
                try (Jedis publisher = new Jedis(
                        new HostAndPort("127.0.0.1", node.port()),
                        DefaultJedisClientConfig.builder()
                                .protocol(protocol)
                                .password("secret")
                                .timeoutMillis(TIMEOUT_MILLIS)
                                .build())) {
                    publisher.publish(channel, "hello");
                }
            }

            @Override
            public void onMessage(String channel, String message) {
                received.add(channel + ":" + message);
                unsubscribe();
            }
        };
        client.subscribe(listener, "news");
        assertThat(received).containsExactly("news:hello");
    }

    @ParameterizedTest
    @EnumSource(ProtocolVersion.class)
    void lettuce_runs_common_commands_and_pubsub(ProtocolVersion protocol) throws IOException {
        try (Server node = Program.NODE.start(directory, "node", "--requirepass", "secret");
                RedisClient client = RedisClient.create(RedisURI.builder()
                        .withHost("127.0.0.1")
                        .withPort(node.port())
                        .withPassword("secret".toCharArray())
                        .withDatabase(1)
                        .withClientName("a-test")
                        .build())) {
            client.setOptions(ClientOptions.builder().protocolVersion(protocol).build());
            try (StatefulRedisConnection<String, String> connection = client.connect()) {
                var commands = connection.sync();
                assertThat(commands.set("key", "value", SetArgs.Builder.ex(100)))
                        .isEqualTo("OK");
                assertThat(commands.get("key")).isEqualTo("value");
                assertThat(commands.ttl("key")).isBetween(90L, 100L);
                assertThat(commands.incrbyfloat("f", 0.1)).isEqualTo(0.1);
                assertThat(commands.clientGetname()).isEqualTo("a-test");
                commands.multi();
                commands.set("key", "other");
                commands.get("key");
                TransactionResult result = commands.exec();
                assertThat(result.stream().toList()).isEqualTo(List.of("OK", "other"));
                assertThat(commands.info("server")).contains("redis_version:7.4");
                assertThat(commands.command()).isNotEmpty();
            }
            lettucePubSub(client);
        }
    }

    private static void lettucePubSub(RedisClient client) {
        Queue<String> received = new ConcurrentLinkedQueue<>();
        try (StatefulRedisPubSubConnection<String, String> listener = client.connectPubSub();
                StatefulRedisConnection<String, String> publisher = client.connect()) {
            listener.addListener(new RedisPubSubAdapter<>() {
                @Override
                public void message(String channel, String message) {
                    received.add(channel + ":" + message);
                }
            });
            listener.sync().subscribe("news");
            publisher.sync().publish("news", "hello");
            Awaitility.await().atMost(Server.TIMEOUT).until(() -> !received.isEmpty());
            assertThat(received).containsExactly("news:hello");
        }
    }

    /// Skips Jedis's check for a newer server version. Its cache needs only Redis 6 commands.
    private static final class CacheForAnyVersion extends DefaultCache {
        CacheForAnyVersion() {
            super(1_000);
        }

        @Override
        public boolean compatibilityMode() {
            return true;
        }
    }

    @Test
    void the_jedis_client_side_cache_is_invalidated_by_another_client() throws IOException {
        CacheForAnyVersion cache = new CacheForAnyVersion();
        try (Server node = Program.NODE.start(directory, "node");
                Jedis other = node.client();
                redis.clients.jedis.RedisClient client = redis.clients.jedis.RedisClient.builder()
                        .hostAndPort("127.0.0.1", node.port())
                        .clientConfig(DefaultJedisClientConfig.builder()
                                .resp3()
                                .timeoutMillis(TIMEOUT_MILLIS)
                                .build())
                        .cache(cache)
                        .build()) {
            other.set("key", "old");
            assertThat(client.get("key")).isEqualTo("old");
            assertThat(client.get("key")).isEqualTo("old");
            assertThat(cache.getStats().getHitCount()).isEqualTo(1);
            other.set("key", "new");
            Awaitility.await().until(() -> client.get("key").equals("new"));
        }
    }

    @Test
    @SuppressWarnings("deprecation") // Applications use this cache, and Lettuce has no other.
    void the_lettuce_client_side_cache_is_invalidated_by_another_client() throws IOException {
        Map<String, String> cache = new ConcurrentHashMap<>();
        try (Server node = Program.NODE.start(directory, "node");
                Jedis other = node.client();
                RedisClient client = RedisClient.create(RedisURI.create("127.0.0.1", node.port()));
                CacheFrontend<String, String> caching = ClientSideCaching.enable(
                        CacheAccessor.forMap(cache), client.connect(), TrackingArgs.Builder.enabled())) {
            other.set("key", "old");
            assertThat(caching.get("key")).isEqualTo("old");
            assertThat(cache).containsEntry("key", "old");
            other.set("key", "new");
            Awaitility.await().until(() -> !cache.containsKey("key"));
            assertThat(caching.get("key")).isEqualTo("new");
        }
    }

    /// Lettuce finds the replicas by ROLE and INFO, and reads from them.
    @Test
    void lettuce_finds_master_and_replicas() throws IOException {
        try (Server master = Program.NODE.start(directory, "master");
                Server replica = Program.NODE.start(directory, "replica");
                RedisClient client = RedisClient.create()) {
            replica.follow(master);
            replica.awaitSyncedWith(master);
            try (StatefulRedisMasterReplicaConnection<String, String> connection =
                    MasterReplica.connect(client, StringCodec.UTF8, RedisURI.create("127.0.0.1", master.port()))) {
                connection.setReadFrom(ReadFrom.REPLICA);
                connection.sync().set("key", "value");
                replica.awaitSyncedWith(master);
                assertThat(connection.sync().get("key")).isEqualTo("value");
                assertThat(replica.info("keyspace_hits")).isEqualTo("1");
            }
        }
    }
}
