package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;

final class OutputBufferBudgetTest {
    private static final int MB = 1 << 20;

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();
    private final ClientUnderTest other = node.client();

    /// These limits give clients an output buffer budget of 12 MiB.
    OutputBufferBudgetTest() {
        node.core.memoryLimits().use().bufferLimits(new BufferLimits(48 * MB, 32 * MB));
    }

    @Test
    void a_request_waits_until_its_client_has_read_the_replies_before() {
        client.connection.pendingBytes = 2 * MB;

        assertThat(client.send("INCR n")).isEmpty();
        node.runIteration();
        assertThat(other.send("INCR n")).isEqualTo(":1");
        assertThat(node.scheduler.maySleepNanos()).isPositive();

        client.connection.pendingBytes = 0;
        assertThat(node.scheduler.maySleepNanos()).isZero();
        node.runIteration();
        assertThat(client.received()).isEqualTo(":2");
    }

    @Test
    void a_client_that_writes_its_whole_pipeline_before_it_reads_is_not_waited_for() {
        client.connection.pendingBytes = 2 * MB;
        assertThat(client.send("INCR n")).isEmpty();

        client.connection.inputBytes = Connection.MAX_BYTES_AHEAD + 1;
        node.runIteration();

        assertThat(client.received()).isEqualTo(":1");
    }

    @Test
    void a_subscriber_that_has_fallen_behind_can_unsubscribe() {
        client.send("SUBSCRIBE news");
        client.connection.pendingBytes = 2 * MB;

        client.send("UNSUBSCRIBE news");
        node.runIteration();

        assertThat(other.send("PUBLISH news more")).isEqualTo(":0");
    }

    @Test
    void requests_for_data_wait_while_too_much_waits_for_a_quorum() {
        node.core.writePath().replyGate().on(true);
        client.send("SET", "large", "x".repeat(4 * MB));
        client.send("GET large");

        assertThat(other.send("PING")).isEqualTo("+PONG");
        other.send("INCR n");
        node.runIteration();
        assertThat(node.stored(0)).isEqualTo(1);

        node.core
                .writePath()
                .replyGate()
                .committed(
                        node.core.writePath().stream().offset(),
                        node.core.writePath().stream().offset());
        node.runIteration();
        assertThat(node.stored(0)).isEqualTo(2);
    }

    @Test
    void the_client_with_the_largest_buffer_is_evicted_for_a_reply() {
        node.sessions.outputBudget().reserveOutput(other.client(), 10 * MB);
        other.connection.pendingBytes = 10 * MB;

        node.sessions.outputBudget().reserveOutput(client.client(), 3 * MB);

        assertThat(other.isDisconnected()).isTrue();
        assertThat(client.isDisconnected()).isFalse();
    }

    @Test
    void sent_replies_use_no_budget() {
        node.sessions.outputBudget().reserveOutput(other.client(), 10 * MB);
        node.sessions.outputBudget().reserveOutput(client.client(), 10 * MB);

        assertThat(other.isDisconnected()).isFalse();
        assertThat(client.isDisconnected()).isFalse();
    }

    @Test
    void buffers_that_are_not_freed_yet_are_unavailable_for_a_large_reply() {
        node.sessions.outputBudget().reserveOutput(other.client(), 11 * MB);
        other.connection.pendingBytes = 11 * MB;
        other.connection.freesLater = true;

        node.sessions.outputBudget().reserveOutput(client.client(), 3 * MB);

        assertThat(client.isDisconnected()).isTrue();
    }
}
