package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.JedisShardedPubSub;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.args.BitOP;
import redis.clients.jedis.args.ExpiryOption;
import redis.clients.jedis.args.GeoUnit;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.args.SortedSetOption;
import redis.clients.jedis.params.GeoSearchParam;
import redis.clients.jedis.params.GetExParams;
import redis.clients.jedis.params.LCSParams;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.params.SortingParams;
import redis.clients.jedis.params.XAutoClaimParams;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.params.ZParams;
import redis.clients.jedis.resps.Tuple;

/// Tests typical Jedis usage in RESP2 and RESP3: every data type and every other feature of its API.
/// [ClientLibrariesIT] covers connection setup.
@ParameterizedClass
@EnumSource(
        value = RedisProtocol.class,
        names = {"RESP2", "RESP3"})
@Tag("smoke")
final class JedisTourIT {
    /// Long enough for a node that has just started on a busy machine.
    private static final int TIMEOUT_MILLIS = 30_000;

    private static Server node;

    private final RedisProtocol protocol;
    private final RedisClient client;

    JedisTourIT(RedisProtocol protocol) {
        this.protocol = protocol;
        client = RedisClient.builder()
                .hostAndPort("127.0.0.1", node.port())
                .clientConfig(DefaultJedisClientConfig.builder()
                        .protocol(protocol)
                        .timeoutMillis(TIMEOUT_MILLIS)
                        .build())
                .build();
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
        client.flushAll();
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    // ------------------------------------------------------------------ data types

    @Test
    void string_and_bitmap_commands_work() {
        assertThat(client.set("key", "value", SetParams.setParams().nx().px(100_000)))
                .isEqualTo("OK");
        assertThat(client.getEx("key", GetExParams.getExParams().persist())).isEqualTo("value");
        assertThat(client.append("key", "s")).isEqualTo(6);
        assertThat(client.getrange("key", 1, -2)).isEqualTo("alue");
        assertThat(client.setGet("key", "valid")).isEqualTo("values");
        client.set("other", "value");
        assertThat(client.lcs("key", "other", LCSParams.LCSParams()).getMatchString())
                .isEqualTo("val");
        assertThat(client.lcs("key", "other", LCSParams.LCSParams().idx()).getMatches())
                .hasSize(1);
        assertThat(client.incrByFloat("number", 2.5)).isEqualTo(2.5);
        assertThat(client.setbit("bits", 7, true)).isFalse();
        assertThat(client.bitop(BitOP.NOT, "others", "bits")).isEqualTo(1);
        assertThat(client.bitcount("others")).isEqualTo(7);
        assertThat(client.bitfield("bits", "INCRBY", "u8", "0", "5", "GET", "u4", "4"))
                .containsExactly(6L, 6L);
    }

    @Test
    void list_commands_work() {
        assertThat(client.rpush("list", "a", "b", "c", "d", "b")).isEqualTo(5);
        assertThat(client.lrange("list", 1, 2)).containsExactly("b", "c");
        assertThat(client.lpos("list", "none")).isNull();
        assertThat(client.lmove("list", "other", ListDirection.RIGHT, ListDirection.LEFT))
                .isEqualTo("b");
        assertThat(client.lmpop(ListDirection.LEFT, 2, "none", "list").getValue())
                .containsExactly("a", "b");
        assertThat(client.lpop("list", 9)).containsExactly("c", "d");
        assertThat(client.lpop("list")).isNull();
    }

    @Test
    void set_commands_work() {
        client.sadd("odd", "1", "3", "5");
        client.sadd("small", "1", "2", "3");
        assertThat(client.smembers("odd")).containsExactlyInAnyOrder("1", "3", "5");
        assertThat(client.sinter("odd", "small")).containsExactlyInAnyOrder("1", "3");
        assertThat(client.smismember("odd", "1", "2")).containsExactly(true, false);
        assertThat(client.sunionstore("all", "odd", "small")).isEqualTo(4);
        assertThat(client.spop("all", 9)).hasSize(4);
        assertThat(client.sort("odd", new SortingParams().desc())).containsExactly("5", "3", "1");
    }

    @Test
    void sorted_set_commands_work() {
        client.zadd("ranking", Map.of("a", 1.0, "b", 2.5, "c", Double.POSITIVE_INFINITY));
        assertThat(client.zrangeWithScores("ranking", 0, -1))
                .containsExactly(new Tuple("a", 1.0), new Tuple("b", 2.5), new Tuple("c", Double.POSITIVE_INFINITY));
        assertThat(client.zincrby("ranking", 0.25, "b")).isEqualTo(2.75);
        assertThat(client.zmscore("ranking", "a", "none")).containsExactly(1.0, null);
        assertThat(client.zrank("ranking", "c")).isEqualTo(2);
        assertThat(client.zunionWithScores(new ZParams().weights(1, 2), "ranking", "ranking"))
                .contains(new Tuple("a", 3.0));
        assertThat(client.zmpop(SortedSetOption.MIN, "ranking").getValue()).containsExactly(new Tuple("a", 1.0));
        assertThat(client.zpopmax("ranking")).isEqualTo(new Tuple("c", Double.POSITIVE_INFINITY));
        assertThat(client.bzpopmin(1, "ranking").getValue()).isEqualTo(new Tuple("b", 2.75));
    }

    @Test
    void hash_commands_work() {
        assertThat(client.hset("hash", Map.of("a", "1", "b", "2"))).isEqualTo(2);
        assertThat(client.hgetAll("hash")).isEqualTo(Map.of("a", "1", "b", "2"));
        assertThat(client.hmget("hash", "b", "none")).containsExactly("2", null);
        assertThat(client.hincrBy("hash", "a", 4)).isEqualTo(5);
        assertThat(client.hrandfieldWithValues("hash", 9)).contains(Map.entry("a", "5"));
        assertThat(client.hincrByFloat("hash", "a", 0.5)).isEqualTo(5.5);
    }

    @Test
    void geo_and_hyperloglog_commands_work() {
        client.geoadd("places", 13.361389, 38.115556, "Palermo");
        client.geoadd("places", 15.087269, 37.502669, "Catania");
        assertThat(client.geodist("places", "Palermo", "Catania", GeoUnit.KM)).isEqualTo(166.2742);
        var near = client.geosearch(
                "places",
                GeoSearchParam.geoSearchParam()
                        .fromLonLat(15, 37)
                        .byRadius(100, GeoUnit.KM)
                        .withCoord()
                        .withDist());
        assertThat(near).singleElement().satisfies(place -> {
            assertThat(place.getMemberByString()).isEqualTo("Catania");
            assertThat(place.getDistance()).isEqualTo(56.4413);
            assertThat(place.getCoordinate().getLongitude()).isCloseTo(15.087269, within(1e-5));
        });
        client.pfadd("visitors", "a", "b", "c", "a");
        assertThat(client.pfcount("visitors")).isEqualTo(3);
    }

    @Test
    void stream_and_consumer_group_commands_work() {
        assertThat(client.xgroupCreate("stream", "group", new StreamEntryID(), true))
                .isEqualTo("OK");
        StreamEntryID first = client.xadd("stream", StreamEntryID.NEW_ENTRY, Map.of("field", "1"));
        StreamEntryID second = client.xadd("stream", StreamEntryID.NEW_ENTRY, Map.of("field", "2"));
        var unread = Map.of("stream", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY);
        var read = client.xreadGroupAsMap(
                "group", "one", XReadGroupParams.xReadGroupParams().count(9), unread);
        assertThat(read.get("stream")).hasSize(2).first().satisfies(entry -> {
            assertThat(entry.getID()).isEqualTo(first);
            assertThat(entry.getFields()).isEqualTo(Map.of("field", "1"));
        });
        assertThat(client.xreadGroupAsMap(
                        "group", "one", XReadGroupParams.xReadGroupParams().block(1), unread))
                .isNull();
        assertThat(client.xack("stream", "group", first)).isEqualTo(1);
        assertThat(client.xpending("stream", "group").getConsumerMessageCount()).isEqualTo(Map.of("one", 1L));
        var claimed = client.xautoclaim(
                "stream", "group", "two", 0, new StreamEntryID(), XAutoClaimParams.xAutoClaimParams());
        assertThat(claimed.getValue())
                .singleElement()
                .satisfies(entry -> assertThat(entry.getID()).isEqualTo(second));
        assertThat(client.xinfoStream("stream").getLastEntry().getID()).isEqualTo(second);
        assertThat(client.xinfoStreamFull("stream").getGroups()).hasSize(1);
        assertThat(client.xinfoGroups("stream"))
                .singleElement()
                .satisfies(group -> assertThat(group.getPending()).isEqualTo(1));
        assertThat(client.xinfoConsumers2("stream", "group")).hasSize(2);
    }

    // ------------------------------------------------------------------ blocking commands and Pub/Sub

    @Test
    void blpop_receives_an_element_pushed_by_another_connection() {
        CompletableFuture<String> popped = CompletableFuture.supplyAsync(
                () -> client.blpop(60.0, "first", "second").getValue());
        node.awaitInfo("blocked_clients", "1");
        client.rpush("second", "element");

        assertThat(popped.join()).isEqualTo("element");
        assertThat(client.blpop(0.01, "second")).isNull();
    }

    @Test
    void channel_and_pattern_subscribers_receive_messages() {
        Queue<String> received = new ConcurrentLinkedQueue<>();
        JedisPubSub listener = new JedisPubSub() {
            @Override
            public void onSubscribe(String channel, int count) {
                psubscribe("n?ws");
            }

            @Override
            public void onPSubscribe(String pattern, int count) {
                client.publish("news", "hello");
            }

            @Override
            public void onMessage(String channel, String message) {
                received.add(channel + ":" + message);
                unsubscribe();
            }

            @Override
            public void onPMessage(String pattern, String channel, String message) {
                received.add(pattern + ":" + channel + ":" + message);
                punsubscribe();
            }
        };
        client.subscribe(listener, "news");

        assertThat(received).containsExactly("news:hello", "n?ws:news:hello");
    }

    @Test
    void shard_channel_subscribers_receive_messages() {
        Queue<String> received = new ConcurrentLinkedQueue<>();
        JedisShardedPubSub listener = new JedisShardedPubSub() {
            @Override
            public void onSSubscribe(String channel, int count) {
                client.executeCommand(
                        new CommandArguments(Command.SPUBLISH).add(channel).add("hello"));
            }

            @Override
            public void onSMessage(String channel, String message) {
                received.add(channel + ":" + message);
                sunsubscribe();
            }
        };
        try (Connection connection = client.getPool().getResource()) {
            listener.proceed(connection, "news");
        }

        assertThat(received).containsExactly("news:hello");
    }

    // ------------------------------------------------------------------ several commands at once

    @Test
    void exec_aborts_if_a_watched_key_changed() {
        client.set("balance", "5");
        try (AbstractTransaction transaction = client.transaction(false)) {
            transaction.watch("balance");
            transaction.multi();
            var changed = transaction.incrBy("balance", 1);
            assertThat(transaction.exec()).containsExactly(6L);
            assertThat(changed.get()).isEqualTo(6);
            transaction.watch("balance");
            client.set("balance", "0");
            transaction.multi();
            transaction.incrBy("balance", 1);
            assertThat(transaction.exec()).isNull();
        }
        assertThat(client.get("balance")).isEqualTo("0");
    }

    @Test
    void script_load_evalsha_and_eval_ro_work() {
        String script = "return {KEYS[1], redis.call('INCRBY', KEYS[1], ARGV[1]), false}";
        String digest = client.scriptLoad(script);
        assertThat(client.scriptExists(List.of(digest, "0".repeat(40)))).containsExactly(true, false);
        assertThat(client.evalsha(digest, List.of("n"), List.of("7")))
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .containsExactly("n", 7L, null);
        assertThat(client.evalReadonly("return redis.call('GET', KEYS[1])", List.of("n"), List.of()))
                .isEqualTo("7");
    }

    @Test
    void a_pipeline_of_a_thousand_writes_succeeds() {
        try (var pipeline = client.pipelined()) {
            IntStream.range(0, 1_000).forEach(i -> pipeline.set("key:" + i, "value"));
            var size = pipeline.get("key:999");
            pipeline.sync();
            assertThat(size.get()).isEqualTo("value");
        }
    }

    @Test
    void a_pool_serves_more_threads_than_it_has_connections() {
        IntStream.range(0, 64).parallel().forEach(i -> client.incrBy("count", i));

        assertThat(client.get("count")).isEqualTo("2016");
        assertThat(client.getPool().getNumIdle()).isPositive();
    }

    // ------------------------------------------------------------------ keys

    @Test
    void scan_sscan_hscan_and_zscan_return_matching_elements() {
        IntStream.range(0, 300).forEach(i -> {
            client.set("key:" + i, "value");
            client.sadd("set", "member:" + i);
            client.hset("hash", "field:" + i, "value");
            client.zadd("ranking", i, "member:" + i);
        });
        assertThat(client.scanIteration(50, "key:*").collect(new HashSet<>())).hasSize(300);
        ScanParams some = new ScanParams().match("*1").count(1_000);
        assertThat(client.sscan("set", "0", some).getResult()).contains("member:1", "member:291");
        assertThat(client.hscan("hash", "0", some).getResult()).contains(Map.entry("field:1", "value"));
        assertThat(client.zscan("ranking", "0", some).getResult()).contains(new Tuple("member:11", 11.0));
    }

    @Test
    void expire_ttl_and_persist_work() {
        client.set("key", "value");
        assertThat(client.expire("key", 100, ExpiryOption.XX)).isZero();
        assertThat(client.expire("key", 100)).isEqualTo(1);
        assertThat(client.ttl("key")).isBetween(90L, 100L);
        assertThat(client.persist("key")).isEqualTo(1);
        client.pexpire("key", 1);
        Awaitility.await().until(() -> !client.exists("key"));
        assertThat(client.ttl("key")).isEqualTo(-2);
    }

    @Test
    void introspection_commands_work() {
        client.set("key", "value");
        assertThat(client.objectEncoding("key")).isEqualTo("embstr");
        assertThat(client.memoryUsage("key")).isPositive();
        assertThat(client.configGet("maxmemory*")).containsKeys("maxmemory", "maxmemory-policy");
        assertThat(client.info("server")).contains("redis_version:7.4");
        assertThat(client.waitReplicas("key", 0, 1)).isZero();
        assertThat((byte[]) client.executeCommand(new CommandArguments(Command.CLIENT).add("INFO")))
                .asString(StandardCharsets.UTF_8)
                .contains("resp=" + protocol.version());
    }
}
