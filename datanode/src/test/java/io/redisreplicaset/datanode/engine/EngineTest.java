package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.port.WritePauseReason;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests the engine's work around commands: connections, paused clients and timers.
final class EngineTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    @Test
    void a_protocol_error_is_sent_and_closes_the_connection() {
        node.engine.beginBurst(client.client());
        node.engine.protocolError(client.client(), new RespProtocolException("invalid multibulk length"));
        node.engine.endBurst(client.client());

        assertThat(client.received()).isEqualTo("-ERR Protocol error: invalid multibulk length");
        assertThat(client.connection.closesAfterFlush).isTrue();
        assertThat(node.logged).singleElement().asString().contains("invalid multibulk length", "10.0.0.1:40001");
    }

    @Test
    void time_spent_in_an_earlier_pipelined_command_does_not_shorten_a_new_ttl() {
        node.engine.beginBurst(client.client());
        node.clock.advanceMillis(1_000);
        node.engine.run(client.client(), Request.of("KEYS", "*"));
        node.engine.run(client.client(), Request.of("SET", "lock", "mine", "PX", "500"));
        node.engine.endBurst(client.client());

        assertThat(node.client().send("PTTL lock")).isEqualTo(":500");
    }

    @Test
    void large_replies_are_flushed_before_the_pipeline_ends() {
        client.send("SET large " + "x".repeat(700_000));
        node.engine.beginBurst(client.client());
        for (int i = 0; i < 2; i++) {
            node.engine.run(client.client(), Request.of("GET", "large"));
        }

        assertThat(client.connection.takeSent()).hasSizeGreaterThan(1_400_000);
        node.engine.run(client.client(), Request.of("PING"));
        node.engine.endBurst(client.client());
        assertThat(client.received()).isEqualTo("+PONG");
    }

    @Test
    void net_output_bytes_includes_replies_flushed_early() {
        client.send("SET large " + "x".repeat(700_000));
        long before = node.core.diagnostics().stats().netOutputBytes;

        String replies = client.sendPipeline("GET large", "GET large", "PING");

        assertThat(node.core.diagnostics().stats().netOutputBytes - before).isEqualTo(2 * 700_011L + 7);
        assertThat(replies).endsWith("+PONG");
    }

    @Test
    void client_pause_all_blocks_a_pipeline_until_the_timeout() {
        ClientUnderTest other = node.client();
        client.send("CLIENT PAUSE 1000 ALL");

        assertThat(other.sendPipeline("GET a", "PING")).isEmpty();
        node.advanceTime(999);
        assertThat(other.received()).isEmpty();
        node.advanceTime(1);

        assertThat(other.received()).isEqualTo("nil");
        assertThat(other.connection.resumed).isEqualTo(1);
    }

    @Test
    void client_unpause_ends_a_pause() {
        ClientUnderTest other = node.client();
        client.send("CLIENT PAUSE 1000000 ALL");
        other.send("PING");

        assertThat(client.send("CLIENT UNPAUSE")).isEqualTo("+OK");
        node.runIteration();

        assertThat(other.received()).isEqualTo("+PONG");
    }

    @Test
    void client_pause_write_blocks_writes_but_not_reads() {
        client.send("CLIENT PAUSE 1000 WRITE");

        assertThat(client.send("GET a")).isEqualTo("nil");
        assertThat(node.client().send("PUBLISH c m")).isEmpty();
        assertThat(client.send("SET a 1")).isEmpty();
        node.advanceTime(1000);
        assertThat(client.received()).isEqualTo("+OK");
    }

    @Test
    void a_paused_write_gets_readonly_if_the_node_became_a_replica() {
        client.send("CLIENT PAUSE 1000 WRITE");
        client.send("SET a 1");
        node.dependencies.isReplica = true;

        node.advanceTime(1000);

        assertThat(client.received()).isEqualTo("-READONLY You can't write against a read only replica.");
    }

    @Test
    void a_paused_write_is_dropped_when_its_client_disconnects() {
        client.send("CLIENT PAUSE 1000 ALL");
        ClientUnderTest other = node.client();
        other.send("SET a 1");

        other.disconnect();
        node.advanceTime(1000);

        assertThat(node.stored(0)).isZero();
        assertThat(node.core.clientState().clients().size()).isEqualTo(1);
        assertThat(node.dependencies.recordedCalls).contains("client gone");
    }

    @Test
    void a_disconnect_removes_subscriptions_and_watches() {
        client.send("SUBSCRIBE c");
        ClientUnderTest other = node.client();
        other.send("WATCH a");

        client.disconnect();
        other.disconnect();

        ClientUnderTest third = node.client();
        assertThat(third.send("PUBLISH c m")).isEqualTo(":0");
        assertThat(third.send("SET a 1")).isEqualTo("+OK");
    }

    @Test
    void a_shutdown_blocks_writes_until_it_is_aborted() {
        node.core.clientState().pause().holdWrites(WritePauseReason.SHUTDOWN, true);
        assertThat(client.send("SET a 1")).isEmpty();
        node.advanceTime(100_000);
        assertThat(client.received()).isEmpty();

        node.core.clientState().pause().holdWrites(WritePauseReason.SHUTDOWN, false);
        node.runIteration();

        assertThat(client.received()).isEqualTo("+OK");
    }

    @Test
    void the_idle_timeout_closes_idle_clients_except_subscribers() {
        client.send("CONFIG SET timeout 10");
        ClientUnderTest subscriber = node.client();
        subscriber.send("SUBSCRIBE c");
        ClientUnderTest busy = node.client();

        node.advanceTime(6_000);
        busy.send("PING");
        node.advanceTime(6_000);

        assertThat(client.connection.isClosed).isTrue();
        assertThat(subscriber.connection.isClosed).isFalse();
        assertThat(busy.connection.isClosed).isFalse();
    }

    @Test
    void the_idle_timeout_does_not_close_a_monitor() {
        client.send("CONFIG SET timeout 10");
        client.send("MONITOR");

        node.advanceTime(12_000);

        assertThat(client.connection.isClosed).isFalse();
    }

    @Test
    void the_idle_timeout_of_a_blocked_client_starts_when_it_is_served() {
        client.send("CONFIG SET timeout 10");
        client.send("BLPOP jobs 0");
        node.advanceTime(12_000);

        node.client().send("RPUSH jobs first");
        node.advanceTime(6_000);
        assertThat(client.connection.isClosed).isFalse();

        node.advanceTime(6_000);
        assertThat(client.connection.isClosed).isTrue();
    }

    @Test
    void the_idle_timeout_starts_after_a_slow_command_finishes() {
        client.send("CONFIG SET timeout 10");
        node.engine.beginBurst(client.client());
        node.clock.advanceMillis(12_000);
        node.engine.run(client.client(), Request.of("KEYS", "*"));
        node.engine.endBurst(client.client());

        node.runIteration();

        assertThat(client.connection.isClosed).isFalse();
    }

    @Test
    void a_client_reading_a_large_reply_does_not_time_out() {
        client.send("CONFIG SET timeout 10");
        for (int left = 3; left > 0; left--) {
            client.connection.pendingBytes = left * 1_000_000L;
            node.advanceTime(6_000);
        }
        assertThat(client.connection.isClosed).isFalse();

        node.advanceTime(12_000);
        assertThat(client.connection.isClosed).isTrue();
    }

    @Test
    void an_idle_client_is_not_closed_by_default() {
        node.advanceTime(100_000_000);

        assertThat(client.connection.isClosed).isFalse();
    }

    @Test
    void periodic_tasks_run_hz_times_per_second() {
        client.send("CONFIG SET hz 50");
        node.advanceTime(100);
        node.dependencies.recordedCalls.clear();

        for (int i = 0; i < 1000; i++) {
            node.advanceTime(1);
        }

        assertThat(Collections.frequency(node.dependencies.recordedCalls, "tick"))
                .isBetween(49, 51);
    }

    @Test
    void the_event_loop_sleeps_at_most_until_the_next_periodic_tick_or_scheduled_task() {
        node.runIteration();
        assertThat(node.scheduler.maySleepNanos()).isEqualTo(100_000_000);
        node.clock.advanceMillis(40);
        assertThat(node.scheduler.maySleepNanos()).isEqualTo(60_000_000);

        node.dependencies.taskDueInNanos = 5;
        assertThat(node.scheduler.maySleepNanos()).isEqualTo(5);
    }

    @Test
    void a_role_change_disconnects_ordinary_clients_but_not_replicas_or_the_operator() {
        ClientUnderTest waiting = node.client();
        ClientUnderTest replica = node.client();
        replica.client().kind(Client.Kind.REPLICA);
        ClientUnderTest coordinator = node.client();
        coordinator.client().loggedIn(InternalUser.OPERATOR.user());
        client.send("CLIENT PAUSE 1000 WRITE");
        waiting.send("SET a 1");

        node.wiring.roleChange().dropClients("READONLY somebody else is the master");

        assertThat(waiting.received()).isEqualTo("-READONLY somebody else is the master");
        assertThat(waiting.connection.closesAfterFlush).isTrue();
        assertThat(client.connection.isClosed).isTrue();
        assertThat(client.received()).isEmpty();
        assertThat(replica.connection.isClosed).isFalse();
        assertThat(coordinator.connection.isClosed).isFalse();
        node.advanceTime(1000);
        assertThat(node.stored(0)).isZero();
    }

    @Test
    void a_client_blocked_in_wait_gets_an_error_on_demotion() {
        client.send("SET a 1");
        client.send("WAIT 1 0");

        node.wiring.roleChange().endWaits("UNBLOCKED somebody else is the master");

        assertThat(client.received()).isEqualTo("-UNBLOCKED somebody else is the master");
        assertThat(client.connection.closesAfterFlush).isTrue();
    }

    @Test
    void a_role_change_closes_a_client_blocked_in_wait_without_a_reply_if_its_write_is_uncommitted() {
        node.core.writePath().replyGate().on(true);
        client.sendPipeline("SET a 1", "WAIT 1 0");

        node.wiring.roleChange().endWaits("UNBLOCKED somebody else is the master");

        assertThat(client.received()).isEmpty();
        assertThat(client.connection.isClosed).isTrue();
        assertThat(node.core.writePath().replyGate().heldReplies()).isZero();
    }

    @Test
    void an_empty_line_from_a_replica_counts_as_a_keepalive() {
        client.client().kind(Client.Kind.REPLICA);

        client.send(new byte[0][]);

        assertThat(node.dependencies.recordedCalls).containsExactly("heard from a replica");
    }

    @Test
    void scan_returns_every_key_after_the_table_grows_and_periodic_tasks_run() {
        List<String> keys = IntStream.range(0, 5000).mapToObj(i -> "k" + i).toList();
        keys.forEach(key -> client.send("SET " + key + " v"));
        node.advanceTime(100);

        assertThat(client.send("DBSIZE")).isEqualTo(":5000");
        assertThat(client.send("SCAN 0 COUNT 10000").split("\"", -1))
                .filteredOn(word -> word.startsWith("k"))
                .containsExactlyInAnyOrderElementsOf(keys);
    }

    @Test
    void a_subscribed_publisher_gets_the_publish_reply_before_its_own_message() {
        client.send("HELLO 3");

        assertThat(client.sendPipeline("SUBSCRIBE c", "PUBLISH c m", "PING"))
                .isEqualTo(">[\"subscribe\", \"c\", :1]\n:1\n>[\"message\", \"c\", \"m\"]\n+PONG");
    }

    @Test
    void each_start_generates_a_new_run_id() {
        assertThat(node.core.diagnostics().identity().runId()).matches("[0-9a-f]{40}");
        assertThat(new EngineUnderTest(new java.util.Random(2))
                        .core
                        .diagnostics()
                        .identity()
                        .runId())
                .isNotEqualTo(node.core.diagnostics().identity().runId());
    }

    @Test
    void scan_limits_its_reply_size_when_keys_are_long() {
        EngineUnderTest tested = new EngineUnderTest();
        ClientUnderTest tester = tested.client();
        for (int i = 0; i < 40; i++) {
            tester.send("SET " + i + "k".repeat(500_000) + " v");
        }

        assertThat(tester.send("SCAN 0 COUNT 10000").length()).isLessThan(15_000_000);
    }
}
