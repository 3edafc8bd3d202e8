package io.redisreplicaset.datanode.transport.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Many writes arrive at once, and together exceed the spare memory.
final class IncompleteWriteTest extends SessionsShortOfMemory {
    @ParameterizedTest
    @ValueSource(ints = {100_000, 600_000})
    void incomplete_writes_beyond_the_spare_memory_arrive_outside_the_heap(int size) {
        List<SocketPeer> writers = beginWrites(size);
        assertThat(node.sessions.clients().queryBufferBudget().takenBytes()).isLessThan(13 * MIB);

        // The first writers still hold the heap, and need not finish before the last.
        SocketPeer last = writers.getLast();
        last.unsent.writeCharSequence("x".repeat(size - 10) + "\r\n", US_ASCII);
        last.sendsFin = true;
        assertThat(other.send("SET overtaking v")).isEqualTo("+OK");
        run(3);

        assertThat(last.received()).isEqualTo("+OK\r\n");
        assertThat(other.send("STRLEN k")).isEqualTo(":" + size);
    }

    @Test
    void an_incomplete_write_arrives_on_the_heap_if_the_disk_is_full() {
        disk.isFull = true;
        SocketPeer last = beginWrites(100_000).getLast();

        last.unsent.writeCharSequence("x".repeat(100_000 - 10) + "\r\n", US_ASCII);
        run();

        assertThat(last.received()).isEqualTo("+OK\r\n");
    }

    @Test
    void a_client_that_closes_during_an_incomplete_write_is_closed() {
        SocketPeer last = beginWrites(100_000).getLast();

        last.sendsFin = true;
        run();

        assertThat(last.channel.isOpen()).isFalse();
        assertThat(other.send("EXISTS k")).isEqualTo(":0");
    }

    /// Sends the first ten bytes of 20 MB of values, without a snapshot and with 15 MiB free.
    private List<SocketPeer> beginWrites(int size) {
        memory.endSnapshot();
        node.leaveFree(15 * MIB);
        String start = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + size + "\r\n" + "x".repeat(10);
        for (int i = 0; i < 20_000_000 / size; i++) {
            connect().unsent.writeCharSequence(start, US_ASCII);
        }
        run();
        return List.copyOf(peers);
    }
}
