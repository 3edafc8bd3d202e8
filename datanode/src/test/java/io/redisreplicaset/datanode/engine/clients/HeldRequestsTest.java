package io.redisreplicaset.datanode.engine.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.HoldReason;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.limits.BufferLimits;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.membership.WriteVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HeldRequestsTest {
    private static final int MIB = 1 << 20;

    private final EngineUnderTest node = new EngineUnderTest();
    private final WritePath writePath = node.core.writePath();
    private final ClientUnderTest client = node.client();
    private final ClientUnderTest other = node.client();

    @Test
    void eval_on_a_new_master_stays_blocked_until_the_first_quorum_commit() {
        writePath.replyGate().on(true);
        writePath.mastership().begin(writePath.mastership().succession());
        client.send("EVAL", "return 1", "0");
        BlockReason held = client.client().blockReason();

        node.runIteration();
        assertThat(client.client().blockReason()).isNotNull().isSameAs(held);

        writePath.replyGate().committed(1, 1);
        node.runIteration();
        assertThat(client.received()).isEqualTo(":1");
    }

    @Test
    void a_read_resumes_after_client_pause_even_while_writes_wait_for_slow_replicas() {
        writePath.backPressure().limit(0, false);
        other.send("CLIENT PAUSE 10");
        other.send("SET a 1");
        assertThat(client.send("EXISTS a")).isEmpty();

        node.advanceTime(10);

        assertThat(client.received()).isEqualTo(":0");
        assertThat(other.received()).isEmpty();
    }

    @Test
    void a_delayed_read_runs_once_reads_are_allowed_even_if_writes_are_still_delayed() {
        node.dependencies.verdict = new WriteVerdict.Park();
        node.dependencies.readsAreParked = true;
        assertThat(client.send("EXISTS a")).isEmpty();
        other.send("SET a 1");

        node.dependencies.readsAreParked = false;
        node.runIteration();

        assertThat(client.received()).isEqualTo(":0");
        assertThat(other.received()).isEmpty();
    }

    @Test
    void a_ping_runs_once_its_client_drains_its_output_even_while_other_clients_await_a_quorum() {
        node.core.memoryLimits().use().bufferLimits(new BufferLimits(48 * MIB, 32 * MIB));
        writePath.replyGate().on(true);
        other.send("SET a " + "v".repeat(1000));
        other.send("MGET" + " a".repeat(4000));
        client.connection.pendingBytes = 2 * MIB;
        assertThat(client.send("PING")).isEmpty();

        client.connection.pendingBytes = 0;
        node.runIteration();

        assertThat(client.received()).isEqualTo("+PONG");
    }

    @Test
    void the_event_loop_does_not_sleep_while_a_delayed_request_is_ready_to_run() {
        other.send("CLIENT PAUSE 1000 WRITE");
        client.send("SET a 1");
        node.runIteration();
        assertThat(node.scheduler.maySleepNanos()).isPositive();

        other.send("CLIENT UNPAUSE");
        assertThat(node.scheduler.maySleepNanos()).isZero();

        node.runIteration();
        assertThat(node.scheduler.maySleepNanos()).isPositive();
        client.send("EVAL", "return 1", "0");
        assertThat(node.scheduler.maySleepNanos()).isZero();
    }

    @Test
    void writes_delayed_by_both_backpressure_and_client_pause_run_in_arrival_order() {
        writePath.backPressure().limit(0, false);
        client.send("INCR n");
        other.send("CLIENT PAUSE 10 WRITE");
        other.send("INCR n");
        node.runIteration();

        writePath.backPressure().limit(Long.MAX_VALUE, false);
        node.advanceTime(10);

        assertThat(client.received()).isEqualTo(":1");
        assertThat(other.received()).isEqualTo(":2");
    }

    @Test
    void a_paused_write_still_runs_after_other_paused_clients_disconnect() {
        ClientUnderTest last = node.client();
        other.send("CLIENT PAUSE 10 WRITE");
        List.of(other, client, last).forEach(each -> each.send("INCR n"));
        other.disconnect();
        last.disconnect();
        node.runIteration();
        assertThat(node.scheduler.maySleepNanos()).isPositive();

        node.advanceTime(10);

        assertThat(client.received()).isEqualTo(":1");
    }

    @Test
    void info_clients_counts_delayed_requests_by_their_current_cause() {
        writePath.backPressure().limitLarge(0);
        other.send("CLIENT PAUSE 10 WRITE");
        client.send("SET large " + "v".repeat(MIB));
        node.client().send("SET small 1");
        assertThat(other.send("INFO clients")).contains("held_requests:cluster=0,", "pause_write=2", "large_write=0");

        node.advanceTime(10);
        assertThat(other.send("INFO clients")).contains("pause_write=0", "large_write=1", "memory=0");

        writePath.backPressure().limitLarge(Long.MAX_VALUE);
        node.runIteration();
        assertThat(client.received()).isEqualTo("+OK");
        assertThat(other.send("INFO clients")).contains("large_write=0");
    }

    @Test
    void every_cause_of_delaying_a_request_is_listed_in_the_monitoring_docs() throws IOException {
        assertThat(Files.readString(Path.of("../docs/monitoring.md")))
                .containsSubsequence(Stream.of(HoldReason.values())
                        .map(reason -> "| `" + reason.name().toLowerCase(Locale.ROOT) + "` |")
                        .toList());
    }
}
