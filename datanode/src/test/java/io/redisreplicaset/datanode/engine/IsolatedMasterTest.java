package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the replies of a master that cannot yet, or can no longer, reach a majority of its three voters.
final class IsolatedMasterTest {
    private static final String ONE = "1".repeat(40);
    private static final String TWO = "2".repeat(40);

    /// The isolation timeout, the grace period, and a tick.
    private static final long UNTIL_REFUSAL_MILLIS = 4200;

    @TempDir
    Path directory = Path.of("");

    private WiredNode newMaster(boolean isQuorum, String... configuration) {
        WiredNode node = WiredNode.closingWhenIsolated(directory, isQuorum, configuration);
        node.coordinatorCommand("PEERS set-1 cache-1 10.0.0.1 6379 cache-2 10.0.0.2 6379");
        node.heartbeatFrom("cache-1", ONE, 0);
        node.advance(100);
        node.coordinatorCommand("FENCE set-1 1 me");
        assertThat(node.coordinatorCommand("PROMOTE set-1 1 me 2 " + node.status("nodeId") + " " + ONE + " " + TWO))
                .doesNotStartWith("-");
        return node;
    }

    private WiredNode establishedMaster(boolean isQuorum) {
        WiredNode node = newMaster(isQuorum);
        node.client().send("SET k old");
        majorityAnswers(node);
        return node;
    }

    private static void majorityAnswers(WiredNode node) {
        node.heartbeatFrom("cache-1", ONE, 1);
        node.ackedBy(ONE, 1);
    }

    @ParameterizedTest(name = "quorum: {0}")
    @ValueSource(booleans = {false, true})
    void a_new_master_delays_commands_until_it_reaches_a_majority(boolean isQuorum) {
        WiredNode node = newMaster(isQuorum);
        ClientUnderTest writer = node.client();
        ClientUnderTest script = node.client();
        node.advance(2500);
        long offset = node.offset();

        assertThat(writer.send("SET k v")).isEmpty();
        assertThat(script.send("EVAL", "return redis.call('INCR', 'n')", "0")).isEmpty();
        node.advance(7000);
        assertThat(writer.received() + script.received()).isEmpty();
        assertThat(node.offset()).isEqualTo(offset);
        majorityAnswers(node);

        assertThat(writer.received()).isEqualTo("+OK");
        // In Quorum mode the script ran only after the first commit, so its own write needs a second one.
        majorityAnswers(node);
        assertThat(script.received()).isEqualTo(":1");
    }

    @Test
    void a_new_master_without_a_majority_returns_noreplicas_after_ten_seconds() {
        WiredNode node = newMaster(true);
        ClientUnderTest writer = node.client();
        node.advance(2500);
        writer.send("SET k v");

        node.advance(7400);
        assertThat(writer.received()).isEmpty();
        node.advance(100);

        assertThat(writer.received()).startsWith("-NOREPLICAS ");
    }

    @Test
    void an_uncommitted_write_on_a_new_master_gets_noquorum_after_ten_seconds() {
        WiredNode node = newMaster(true);
        ClientUnderTest writer = node.client();
        writer.send("SET k v");

        node.advance(9900);
        assertThat(writer.received()).isEmpty();
        node.advance(100);

        assertThat(writer.received()).startsWith("-NOQUORUM ");
    }

    @Test
    void a_new_master_delays_writes_until_min_replicas_to_write_is_met() {
        WiredNode node = newMaster(false, "min-replicas-to-write 1");
        ClientUnderTest writer = node.client();
        assertThat(writer.send("SET k v")).isEmpty();

        FakeReplica.online(node, 7001);

        assertThat(writer.received()).isEqualTo("+OK");
    }

    @Test
    void a_new_master_returns_noreplicas_if_min_replicas_to_write_is_unmet_for_ten_seconds() {
        WiredNode node = newMaster(false, "min-replicas-to-write 1");
        ClientUnderTest writer = node.client();
        writer.send("SET k v");

        for (int second = 0; second < 10; second++) {
            majorityAnswers(node);
            node.advance(1000);
        }

        assertThat(writer.received()).isEqualTo("-NOREPLICAS Not enough good replicas to write.");
    }

    @Test
    void after_a_process_freeze_the_master_delays_commands_until_a_majority_responds() {
        WiredNode node = establishedMaster(true);
        ClientUnderTest reader = node.client();
        ClientUnderTest writer = node.client();

        node.engine.clock.advanceMillis(60_000);
        assertThat(reader.send("GET k")).isEmpty();
        assertThat(writer.send("SET other v")).isEmpty();
        node.runUntilIdle();
        majorityAnswers(node);

        assertThat(reader.received()).isEqualTo("\"old\"");
        assertThat(writer.received()).isEqualTo("+OK");
    }

    @ParameterizedTest(name = "quorum: {0}")
    @ValueSource(booleans = {false, true})
    void reads_and_writes_are_delayed_and_then_rejected_after_the_grace_period(boolean isQuorum) {
        WiredNode node = establishedMaster(isQuorum);
        ClientUnderTest reader = node.client();
        node.advance(1900);
        assertThat(reader.send("GET k")).isEqualTo("\"old\"");

        node.advance(100);
        assertThat(reader.send("GET k")).isEmpty();
        node.advance(2000);

        assertThat(reader.received()).startsWith("-MASTERDOWN ");
        assertThat(reader.send("EVAL_RO", "return 1", "0")).startsWith("-MASTERDOWN ");
        assertThat(reader.send("SET k new")).startsWith("-NOREPLICAS ");
        assertThat(reader.send("PING")).isEqualTo("+PONG");
        assertThat(reader.send("INFO replication")).contains("role:master");
        assertThat(reader.send("CLIENT ID")).startsWith(":");
        majorityAnswers(node);
        assertThat(reader.send("GET k")).isEqualTo("\"old\"");
    }

    @Test
    void exec_of_reads_queued_before_the_isolation_fails_with_masterdown() {
        WiredNode node = establishedMaster(false);
        ClientUnderTest reader = node.client();
        reader.sendPipeline("MULTI", "GET k");

        node.advance(UNTIL_REFUSAL_MILLIS);

        assertThat(reader.send("EXEC")).startsWith("-EXECABORT ").contains("MASTERDOWN");
    }

    @Test
    void a_connection_to_the_master_port_is_closed_after_a_masterdown_error() {
        WiredNode node = establishedMaster(false);
        ClientUnderTest pooled = node.client();
        pooled.connection.asksForMaster = true;
        node.advance(UNTIL_REFUSAL_MILLIS);
        assertThat(pooled.isDisconnected()).isFalse();

        assertThat(pooled.send("GET k")).startsWith("-MASTERDOWN ");

        assertThat(pooled.isDisconnected()).isTrue();
    }

    @Test
    void an_isolated_master_disconnects_subscribed_blocked_and_tracking_clients() {
        WiredNode node = establishedMaster(true);
        ClientUnderTest subscriber = node.client();
        ClientUnderTest consumer = node.client();
        ClientUnderTest cache = node.client();
        ClientUnderTest monitor = node.client();
        subscriber.send("SUBSCRIBE news");
        consumer.send("BLPOP jobs 0");
        cache.sendPipeline("HELLO 3", "CLIENT TRACKING ON", "GET k");
        monitor.send("MONITOR");

        node.advance(3000);
        assertThat(subscriber.isDisconnected() || consumer.isDisconnected() || cache.isDisconnected())
                .isFalse();
        node.advance(1200);

        assertThat(subscriber.isDisconnected()).isTrue();
        assertThat(cache.isDisconnected()).isTrue();
        assertThat(consumer.received()).startsWith("-MASTERDOWN ");
        assertThat(consumer.isDisconnected()).isTrue();
        assertThat(monitor.isDisconnected()).isFalse();
    }

    @Test
    void a_blocked_client_gets_masterdown_despite_an_uncommitted_write_of_another_client() {
        WiredNode node = establishedMaster(true);
        ClientUnderTest consumer = node.client();
        consumer.send("BLPOP jobs 0");
        assertThat(node.client().send("SET k uncommitted")).isEmpty();

        node.advance(UNTIL_REFUSAL_MILLIS);

        assertThat(consumer.received()).startsWith("-MASTERDOWN ");
        assertThat(consumer.isDisconnected()).isTrue();
    }

    @Test
    void a_blocked_client_with_an_uncommitted_write_gets_noquorum_first() {
        WiredNode node = establishedMaster(true);
        ClientUnderTest consumer = node.client();
        consumer.sendPipeline("SET k uncommitted", "BLPOP jobs 0");

        node.advance(UNTIL_REFUSAL_MILLIS);
        assertThat(consumer.received()).isEmpty();
        node.advance(1000);

        assertThat(consumer.received()).startsWith("-NOQUORUM ");
        assertThat(consumer.isDisconnected()).isTrue();
    }

    @Test
    void a_client_that_subscribes_on_an_isolated_master_is_disconnected_shortly_afterwards() {
        WiredNode node = establishedMaster(true);
        node.advance(UNTIL_REFUSAL_MILLIS);
        ClientUnderTest subscriber = node.client();

        assertThat(subscriber.send("SUBSCRIBE news")).contains("subscribe");
        node.advance(1100);

        assertThat(subscriber.isDisconnected()).isTrue();
    }

    @Test
    void a_deposed_master_rejects_reads_until_it_replicates_from_the_new_master() {
        WiredNode node = establishedMaster(true);
        node.heartbeatFrom("cache-1", ONE, 2);
        node.advance(1100);

        assertThat(node.ask("GET k")).startsWith("-MASTERDOWN ");
        node.coordinatorCommand("FOLLOW set-1 2 10.0.0.1 6379");

        assertThat(node.ask("GET k")).isEqualTo("\"old\"");
    }
}
