package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.BitFieldArgs;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.Consumer;
import io.lettuce.core.ExpireArgs;
import io.lettuce.core.GeoArgs;
import io.lettuce.core.GeoCoordinates;
import io.lettuce.core.GeoSearch;
import io.lettuce.core.GetExArgs;
import io.lettuce.core.KeyValue;
import io.lettuce.core.LMPopArgs;
import io.lettuce.core.LMoveArgs;
import io.lettuce.core.Range;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScanArgs;
import io.lettuce.core.ScanIterator;
import io.lettuce.core.ScoredValue;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.SortArgs;
import io.lettuce.core.StreamMessage;
import io.lettuce.core.XAutoClaimArgs;
import io.lettuce.core.XGroupCreateArgs;
import io.lettuce.core.XReadArgs;
import io.lettuce.core.XReadArgs.StreamOffset;
import io.lettuce.core.ZPopArgs;
import io.lettuce.core.ZRange;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.support.ConnectionPoolSupport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests typical Lettuce usage in RESP2 and RESP3: every data type and every other feature of its API.
/// [ClientLibrariesIT] covers connection setup.
@ParameterizedClass
@EnumSource(ProtocolVersion.class)
final class LettuceTourIT {
    private static Server node;

    private final ProtocolVersion protocol;
    private final RedisClient client;
    private final RedisCommands<String, String> commands;

    LettuceTourIT(ProtocolVersion protocol) {
        this.protocol = protocol;
        client = RedisClient.create(RedisURI.create("127.0.0.1", node.port()));
        client.setOptions(ClientOptions.builder().protocolVersion(protocol).build());
        commands = client.connect().sync();
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node = Program.NODE.start(directory, "node");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void an_empty_node() {
        commands.flushall();
    }

    /// Closes the client and all its connections.
    @AfterEach
    void disconnect() {
        client.close();
    }

    // ------------------------------------------------------------------ data types

    @Test
    void string_and_bitmap_commands_work() {
        assertThat(commands.set("key", "value", SetArgs.Builder.nx().px(100_000)))
                .isEqualTo("OK");
        assertThat(commands.getex("key", GetExArgs.Builder.persist())).isEqualTo("value");
        assertThat(commands.setGet("key", "other")).isEqualTo("value");
        assertThat(commands.mget("key", "none")).containsExactly(KeyValue.just("key", "other"), KeyValue.empty("none"));
        assertThat(commands.incrbyfloat("number", 2.5)).isEqualTo(2.5);
        assertThat(commands.setbit("bits", 7, 1)).isZero();
        assertThat(commands.bitopNot("others", "bits")).isEqualTo(1);
        assertThat(commands.bitcount("others")).isEqualTo(7);
        assertThat(commands.bitfield("bits", BitFieldArgs.Builder.incrBy(BitFieldArgs.unsigned(8), 0, 5)))
                .containsExactly(6L);
    }

    @Test
    void list_commands_work() {
        assertThat(commands.rpush("list", "a", "b", "c", "d")).isEqualTo(4);
        assertThat(commands.lrange("list", 1, 2)).containsExactly("b", "c");
        assertThat(commands.lmove("list", "other", LMoveArgs.Builder.rightLeft()))
                .isEqualTo("d");
        assertThat(commands.lmpop(LMPopArgs.Builder.left().count(2), "none", "list"))
                .isEqualTo(KeyValue.just("list", List.of("a", "b")));
        assertThat(commands.lpop("list", 9)).containsExactly("c");
        assertThat(commands.lpop("list")).isNull();
    }

    @Test
    void set_commands_work() {
        commands.sadd("odd", "1", "3", "5");
        commands.sadd("small", "1", "2", "3");
        assertThat(commands.smembers("odd")).containsExactlyInAnyOrder("1", "3", "5");
        assertThat(commands.sdiff("odd", "small")).containsExactly("5");
        assertThat(commands.smismember("odd", "1", "2")).containsExactly(true, false);
        assertThat(commands.sort("odd", SortArgs.Builder.desc())).containsExactly("5", "3", "1");
    }

    @Test
    void sorted_set_commands_work() {
        commands.zadd("ranking", 1.0, "a", 2.5, "b", 9.0, "c");
        assertThat(commands.zrangeWithScores("ranking", 0, 1))
                .containsExactly(ScoredValue.just(1, "a"), ScoredValue.just(2.5, "b"));
        assertThat(commands.zincrby("ranking", 0.25, "b")).isEqualTo(2.75);
        assertThat(commands.zmscore("ranking", "a", "none")).containsExactly(1.0, null);
        assertThat(commands.zrange(
                        "ranking", ZRange.byScore(Range.from(Range.Boundary.excluding(1), Range.Boundary.unbounded()))))
                .containsExactly("b", "c");
        assertThat(commands.zmpop(ZPopArgs.Builder.min(), "ranking"))
                .isEqualTo(KeyValue.just("ranking", ScoredValue.just(1, "a")));
        assertThat(commands.zpopmax("ranking")).isEqualTo(ScoredValue.just(9, "c"));
        assertThat(commands.bzpopmin(1.0, "ranking")).isEqualTo(KeyValue.just("ranking", ScoredValue.just(2.75, "b")));
    }

    @Test
    void hash_commands_work() {
        assertThat(commands.hset("hash", Map.of("a", "1", "b", "2"))).isEqualTo(2);
        assertThat(commands.hgetall("hash")).isEqualTo(Map.of("a", "1", "b", "2"));
        assertThat(commands.hmget("hash", "b", "none"))
                .containsExactly(KeyValue.just("b", "2"), KeyValue.empty("none"));
        assertThat(commands.hincrby("hash", "a", 4)).isEqualTo(5);
        assertThat(commands.hrandfieldWithvalues("hash", 9)).contains(KeyValue.just("a", "5"));
    }

    @Test
    void geo_and_hyperloglog_commands_work() {
        commands.geoadd("places", 13.361389, 38.115556, "Palermo", 15.087269, 37.502669, "Catania");
        assertThat(commands.geodist("places", "Palermo", "Catania", GeoArgs.Unit.km))
                .isEqualTo(166.2742);
        assertThat(commands.geosearch(
                        "places", GeoSearch.fromCoordinates(15, 37), GeoSearch.byRadius(100, GeoArgs.Unit.km)))
                .containsExactly("Catania");
        assertThat(commands.geopos("places", "none", "Palermo")).hasSize(2).startsWith((GeoCoordinates) null);
        commands.pfadd("visitors", "a", "b", "c", "a");
        assertThat(commands.pfcount("visitors")).isEqualTo(3);
    }

    @Test
    @SuppressWarnings("unchecked") // The library has generic varargs.
    void stream_and_consumer_group_commands_work() {
        commands.xgroupCreate(StreamOffset.from("stream", "0"), "group", XGroupCreateArgs.Builder.mkstream());
        String first = commands.xadd("stream", Map.of("field", "1"));
        String second = commands.xadd("stream", Map.of("field", "2"));
        Consumer<String> one = Consumer.from("group", "one");
        assertThat(commands.xreadgroup(one, XReadArgs.Builder.count(9), StreamOffset.lastConsumed("stream")))
                .containsExactly(
                        new StreamMessage<>("stream", first, Map.of("field", "1")),
                        new StreamMessage<>("stream", second, Map.of("field", "2")));
        assertThat(commands.xreadgroup(one, XReadArgs.Builder.block(1), StreamOffset.lastConsumed("stream")))
                .isEmpty();
        assertThat(commands.xack("stream", "group", first)).isEqualTo(1);
        assertThat(commands.xpending("stream", "group").getConsumerMessageCount())
                .isEqualTo(Map.of("one", 1L));
        assertThat(commands.xautoclaim(
                                "stream", XAutoClaimArgs.Builder.xautoclaim(Consumer.from("group", "two"), 0, "0"))
                        .getMessages())
                .extracting(StreamMessage::getId)
                .containsExactly(second);
        assertThat(commands.xinfoStream("stream")).contains("length", 2L);
        assertThat(commands.xinfoConsumers("stream", "group")).hasSize(2);
    }

    // ------------------------------------------------------------------ blocking commands and Pub/Sub

    @Test
    void blpop_receives_an_element_pushed_by_another_connection() {
        try (StatefulRedisConnection<String, String> waiting = client.connect()) {
            var popped = waiting.async().blpop(60.0, "first", "second").toCompletableFuture();
            node.awaitInfo("blocked_clients", "1");
            commands.rpush("second", "element");

            assertThat(popped.join()).isEqualTo(KeyValue.just("second", "element"));
            assertThat(waiting.sync().blpop(0.01, "second")).isNull();
        }
    }

    @Test
    void channel_pattern_and_shard_subscribers_receive_messages() {
        Queue<String> received = new ConcurrentLinkedQueue<>();
        try (StatefulRedisPubSubConnection<String, String> listening = client.connectPubSub()) {
            listening.addListener(new RedisPubSubAdapter<>() {
                @Override
                public void message(String channel, String message) {
                    received.add(channel + ":" + message);
                }

                @Override
                public void message(String pattern, String channel, String message) {
                    received.add(pattern + ":" + channel + ":" + message);
                }

                @Override
                public void smessage(String shardChannel, String message) {
                    received.add("shard:" + shardChannel + ":" + message);
                }
            });
            listening.sync().subscribe("news");
            listening.sync().psubscribe("n?ws");
            listening.sync().ssubscribe("news");
            assertThat(commands.pubsubNumsub("news")).isEqualTo(Map.of("news", 1L));
            assertThat(commands.pubsubShardNumsub("news")).isEqualTo(Map.of("news", 1L));
            assertThat(commands.publish("news", "hello")).isEqualTo(2);
            assertThat(commands.spublish("news", "hello")).isEqualTo(1);
            Awaitility.await().until(() -> received.size() == 3);
            assertThat(received).containsExactly("news:hello", "n?ws:news:hello", "shard:news:hello");
        }
    }

    // ------------------------------------------------------------------ several commands at once

    @Test
    void exec_aborts_if_a_watched_key_changed() {
        try (StatefulRedisConnection<String, String> other = client.connect()) {
            commands.watch("balance");
            commands.multi();
            commands.incrby("balance", 5);
            assertThat(commands.exec().wasDiscarded()).isFalse();
            commands.watch("balance");
            other.sync().set("balance", "0");
            commands.multi();
            commands.incrby("balance", 1);
            assertThat(commands.exec().wasDiscarded()).isTrue();
            assertThat(commands.get("balance")).isEqualTo("0");
        }
    }

    @Test
    void script_load_evalsha_and_eval_ro_work() {
        String script = "return {KEYS[1], redis.call('INCRBY', KEYS[1], ARGV[1]), false}";
        String digest = commands.scriptLoad(script);
        assertThat(digest).isEqualTo(commands.digest(script));
        String[] keys = {"n"};
        List<Object> answer = commands.evalsha(digest, ScriptOutputType.MULTI, keys, "7");
        assertThat(answer).containsExactly("n", 7L, null);
        String value = commands.evalReadOnly("return redis.call('GET', KEYS[1])", ScriptOutputType.VALUE, keys);
        assertThat(value).isEqualTo("7");
    }

    @Test
    void a_connection_pool_reuses_its_connection() throws Exception {
        try (var pool =
                ConnectionPoolSupport.createGenericObjectPool(client::connect, new GenericObjectPoolConfig<>())) {
            for (int i = 0; i < 20; i++) {
                try (StatefulRedisConnection<String, String> borrowed = pool.borrowObject()) {
                    borrowed.sync().incr("count");
                }
            }
            assertThat(pool.getNumIdle()).isEqualTo(1);
        }
        assertThat(commands.get("count")).isEqualTo("20");
    }

    // ------------------------------------------------------------------ keys

    @Test
    void scan_sscan_hscan_and_zscan_return_every_element() {
        for (int i = 0; i < 300; i++) {
            commands.set("key:" + i, "value");
            commands.sadd("set", "member:" + i);
            commands.hset("hash", "field:" + i, "value");
            commands.zadd("ranking", i, "member:" + i);
        }
        ScanArgs some = ScanArgs.Builder.limit(50);
        assertThat(ScanIterator.scan(commands, ScanArgs.Builder.limit(50).match("key:*")).stream()
                        .distinct())
                .hasSize(300);
        assertThat(ScanIterator.sscan(commands, "set", some).stream().distinct())
                .hasSize(300);
        assertThat(ScanIterator.hscan(commands, "hash", some).stream().distinct())
                .hasSize(300);
        assertThat(ScanIterator.zscan(commands, "ranking", some).stream().distinct())
                .hasSize(300);
    }

    @Test
    void expire_ttl_and_persist_work() {
        commands.set("key", "value");
        assertThat(commands.expire("key", 100, ExpireArgs.Builder.xx())).isFalse();
        assertThat(commands.expire("key", 100)).isTrue();
        assertThat(commands.ttl("key")).isBetween(90L, 100L);
        assertThat(commands.persist("key")).isTrue();
        commands.pexpire("key", 1);
        Awaitility.await().until(() -> commands.exists("key") == 0);
    }

    @Test
    void introspection_commands_work() {
        IntStream.range(0, 3).forEach(i -> commands.set("key:" + i, "value"));
        assertThat(commands.dbsize()).isEqualTo(3);
        assertThat(commands.configGet("maxmemory*")).containsKeys("maxmemory", "maxmemory-policy");
        assertThat(commands.commandInfo("get", "zadd")).hasSize(2);
        assertThat(commands.clientInfo()).contains("resp=" + (protocol == ProtocolVersion.RESP3 ? 3 : 2));
        assertThat(commands.time()).hasSize(2);
    }
}
