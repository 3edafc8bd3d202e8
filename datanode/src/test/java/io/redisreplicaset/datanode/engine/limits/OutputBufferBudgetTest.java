package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;

final class OutputBufferBudgetTest {
    private static final int MB = 1 << 20;

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();
    private final ClientUnderTest other = node.client();

    /// These limits give clients a window of 3 MiB for held replies.
    OutputBufferBudgetTest() {
        node.core.memoryLimits().use().bufferLimits(new BufferLimits(48 * MB, 32 * MB));
    }

    @Test
    void a_request_is_delayed_until_the_client_reads_its_pending_replies() {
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
    void a_client_with_a_full_input_buffer_is_served_despite_unread_replies() {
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
    void data_commands_are_delayed_while_too_many_reply_bytes_await_a_quorum() {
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
    void output_goes_into_chunks_once_much_is_unread_and_closes_no_client() {
        OutputBufferBudget budget = node.sessions.outputBudget();
        other.connection.pendingBytes = 100 * MB;

        assertThat(budget.reserveBuffer(client.client(), MB / 4)).isTrue();
        assertThat(budget.reserveBuffer(other.client(), MB / 4)).isFalse();
        assertThat(budget.store(other.client(), new byte[MB / 4], 0, MB / 4)).isNotNull();
        assertThat(other.isDisconnected()).isFalse();
    }

    @Test
    void output_that_piles_up_leaves_the_reserve_to_new_replies() {
        OutputBufferBudget budget = node.sessions.outputBudget();
        node.leaveFree(MemoryBudget.ofStore(100 * MB).lowWaterBytes());
        other.connection.pendingBytes = 14_000;

        assertThat(budget.reserveBuffer(other.client(), 14_000)).isFalse();
        assertThat(budget.reserveBuffer(client.client(), 14_000)).isTrue();
    }

    @Test
    void a_client_is_closed_and_counted_only_if_neither_memory_nor_disk_holds_its_output() {
        OutputBufferBudget budget = node.sessions.outputBudget();
        CountingMemory disk = new CountingMemory();
        node.core.memoryLimits().use().spill(disk::store);
        node.leaveFree(MB / 8);

        assertThat(budget.reserveBuffer(client.client(), MB / 4)).isFalse();
        assertThat(budget.store(client.client(), new byte[MB / 4], 0, MB / 4)).isNotNull();
        assertThat(disk.liveBytes).isEqualTo(MB / 4);

        disk.isFull = true;
        assertThat(budget.store(client.client(), new byte[MB / 4], 0, MB / 4)).isNull();
        assertThat(budget.reserveOrClose(client.client(), MB / 4)).isFalse();
        assertThat(client.isDisconnected()).isTrue();
        assertThat(other.isDisconnected()).isFalse();
        assertThat(other.send("INFO stats")).contains("evicted_clients:1");
        assertThat(node.logged).anyMatch(line -> line.contains("memory is short"));
    }
}
