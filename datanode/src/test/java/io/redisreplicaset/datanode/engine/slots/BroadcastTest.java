package io.redisreplicaset.datanode.engine.slots;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.RoutingMap;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// One node of shard 0 with a fake replication stream and fake links.
final class BroadcastTest {
    private static final int MAX_QUEUE_BYTES = 1 << 20;
    private static final String LARGE = "x".repeat(100_000);

    private final EngineUnderTest node = new EngineUnderTest("replicaset-shard 0");
    private final ClusterState cluster = node.core.cluster();
    private final ClientUnderTest publisher = node.client();
    private final ClientUnderTest subscriber = node.client();
    private final FakeStream stream = new FakeStream();
    private final List<FakeLink> links = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private final Broadcast broadcast = new Broadcast(
            node.core.env(),
            cluster,
            node.core.clientState().pubSub(),
            stream,
            (host, _) -> open(host),
            node.core.memoryLimits().reservations(),
            () -> MAX_QUEUE_BYTES);
    private boolean peersAnswer = true;

    @BeforeEach
    void connect() {
        cluster.broadcaster(broadcast);
        node.dependencies.replicaset = in -> broadcast.receive(in.client(), in.request(), in.reply());
        pushMap(1);
        subscriber.send("PSUBSCRIBE news");
    }

    private void pushMap(long ownEpoch) {
        cluster.map(RoutingMap.parse("""
                id %1$d
                shard 0 s0 service0 6379 - %1$d
                master 0 n%1$d own%1$d 6379
                shard 1 s1 service1 6379 - 7
                master 1 m other 6379
                slots 0-16383:0:1.0:%2$s
                """.formatted(ownEpoch, Migration.Id.NONE)));
    }

    private void advance(long millis) {
        node.clock.advanceMillis(millis);
        broadcast.tick(node.clock.nanos());
        for (int i = 0; i < 10; i++) {
            broadcast.endOfIteration(node.clock.nanos());
            node.runIteration();
            links.stream().filter(_ -> peersAnswer).forEach(link -> link.unansweredBytes = 0);
        }
    }

    private String dropped() {
        StringBuilder text = new StringBuilder();
        broadcast.describe("replicaset", new InfoLines(text));
        return text.toString().strip();
    }

    @Test
    void a_pubsub_message_is_sent_to_other_shards_only_once_it_is_committed() {
        stream.announceableOffset = 0;
        publisher.sendPipeline("PUBLISH news a", "PUBLISH news b");
        advance(0);
        assertThat(sent).isEmpty();

        stream.announceableOffset = stream.offset();
        advance(0);
        assertThat(sent).containsExactly("other: REPLICASET PUBLISH 7 SHARD news a SHARD news b");
    }

    @Test
    void a_deposed_master_drops_its_uncommitted_messages() {
        stream.announceableOffset = 0;
        publisher.send("PUBLISH news a");
        advance(0);
        stream.isMaster = false;
        stream.announceableOffset = Long.MAX_VALUE;
        advance(0);

        assertThat(sent).isEmpty();
        assertThat(dropped()).endsWith(":1");
    }

    @Test
    void a_replica_forwards_publish_to_its_master() {
        stream.isMaster = false;
        assertThat(publisher.send("PUBLISH news a")).isEqualTo(":1");
        advance(0);
        assertThat(subscriber.received()).isEmpty();

        node.fromUpstream("PUBLISH", "news", "a");
        advance(0);
        assertThat(subscriber.received()).endsWith("\"a\"]");
        assertThat(sent).containsExactly("own1: REPLICASET PUBLISH 1 ALL news a");
    }

    @Test
    void a_master_relays_messages_from_its_replicas_to_other_shards_but_not_messages_from_other_shards() {
        assertThat(publisher.send("REPLICASET PUBLISH 1 SHARD news a ALL news b"))
                .isEqualTo("+OK");
        advance(0);

        assertThat(subscriber.received()).hasLineCount(2);
        assertThat(stream.appended).containsExactly("PUBLISH news a", "PUBLISH news b");
        assertThat(sent).containsExactly("other: REPLICASET PUBLISH 7 SHARD news b");
    }

    @Test
    void messages_received_during_a_switchover_are_forwarded_to_the_new_master() {
        stream.mayAppend = false;
        publisher.send("REPLICASET PUBLISH 1 SHARD news a");
        advance(100);
        stream.isMaster = false;
        advance(100);
        assertThat(broadcast.nanosUntilNextRun(node.clock.nanos())).isPositive();
        pushMap(2);
        advance(0);

        assertThat(subscriber.received()).isEmpty();
        assertThat(sent).containsExactly("own2: REPLICASET PUBLISH 2 SHARD news a");
    }

    @Test
    void a_failed_connect_loses_no_message() {
        peersAnswer = false;
        publisher.send("PUBLISH news a");
        advance(0);
        links.getFirst().close("refused");
        advance(499);
        assertThat(links).hasSize(1);
        assertThat(sent).isEmpty();

        peersAnswer = true;
        advance(1);
        assertThat(sent).hasSize(1);
    }

    @Test
    void a_slow_shard_delays_publishers_and_loses_no_messages() {
        congest();
        peersAnswer = true;
        advance(0);

        assertThat(publisher.received()).isEqualTo(":0");
        assertThat(sent).hasSize(4);
    }

    @Test
    void a_stalled_shard_loses_its_oldest_messages_and_stops_delaying_publishers() {
        congest();
        advance(1000);
        assertThat(publisher.received()).isEqualTo(":0");
        for (int i = 0; i < 20; i++) {
            assertThat(publisher.send("PUBLISH", "large", LARGE)).isEqualTo(":0");
            advance(0);
        }
        assertThat(dropped()).endsWith(":14");

        advance(10_001);
        assertThat(dropped()).endsWith(":24");
    }

    private void congest() {
        peersAnswer = false;
        for (int i = 0; i < 4; i++) {
            assertThat(publisher.send("PUBLISH", "large", LARGE)).isEqualTo(i < 3 ? ":0" : "");
            advance(0);
        }
        assertThat(publisher.received()).isEmpty();
    }

    @Test
    void a_large_forwarded_publish_is_acknowledged_only_once_it_can_be_replicated() {
        stream.mayAppend = false;
        assertThat(publisher.send("REPLICASET PUBLISH 1 SHARD large " + LARGE.repeat(3)))
                .isEmpty();
        stream.mayAppend = true;
        advance(0);

        assertThat(publisher.received()).isEqualTo("+OK");
    }

    @Test
    void messages_above_the_queue_limit_reach_a_healthy_shard() {
        publisher.send("EVAL", "for i = 1, 3 do redis.call('publish', 'large', ('x'):rep(1500000)) end", "0");
        advance(0);

        assertThat(sent.size()).isEqualTo(3);
        assertThat(dropped()).endsWith(":0");
    }

    @Test
    void a_message_without_memory_is_refused_and_counted() {
        node.leaveFree(5 << 20);

        assertThat(publisher.send("PUBLISH", "news", LARGE.repeat(6))).startsWith("-OOM");
        assertThat(publisher.send("INFO stats")).contains("oom_refused_requests:1");
        assertThat(publisher.send("PUBLISH news a")).isEqualTo(":1");
    }

    @Test
    void malformed_messages_are_refused() {
        for (String rest : List.of("", " x", " 1 ALL a", " 1 SOME a b", " 1 ALL " + HistoryMarker.CHANNEL + " b")) {
            assertThat(publisher.send("REPLICASET PUBLISH" + rest)).startsWith("-ERR");
        }
        advance(0);

        assertThat(subscriber.received()).isEmpty();
        assertThat(stream.appended).isEmpty();
    }

    private static String text(byte[]... words) {
        return Stream.of(words)
                .map(word -> new String(word, StandardCharsets.UTF_8))
                .collect(Collectors.joining(" "));
    }

    private ShardLink open(String host) {
        links.add(new FakeLink(host));
        return links.getLast();
    }

    /// Records the batches that have messages.
    private final class FakeLink implements ShardLink {
        private final String host;
        private long unansweredBytes;
        private Optional<String> failure = Optional.empty();

        FakeLink(String host) {
            this.host = host;
        }

        @Override
        public void send(byte[]... arguments) {
            unansweredBytes += text(arguments).length();
            if (arguments.length > 3) {
                sent.add(host + ": " + text(arguments));
            }
        }

        @Override
        public long unansweredBytes() {
            return unansweredBytes;
        }

        @Override
        public void checkDeadline(long nowNanos) {}

        @Override
        public Optional<String> failure() {
            return failure;
        }

        @Override
        public void close(String why) {
            failure = Optional.of(why);
        }
    }

    private final class FakeStream implements Broadcast.LocalStream {
        private final List<String> appended = new ArrayList<>();
        private boolean isMaster = true;
        private boolean mayAppend = true;
        private long announceableOffset = Long.MAX_VALUE;

        @Override
        public boolean isMaster() {
            return isMaster;
        }

        @Override
        public boolean mayAppend() {
            return mayAppend;
        }

        @Override
        public void append(byte[]... command) {
            appended.add(text(command));
        }

        @Override
        public long offset() {
            return node.core.writePath().stream().offset();
        }

        @Override
        public long announceableOffset() {
            return announceableOffset;
        }
    }
}
