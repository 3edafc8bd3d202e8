package io.redisreplicaset.datanode.transport.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientSessionTest extends SessionsShortOfMemory {
    @ParameterizedTest
    @CsvSource({"false, 1500000, 8", "true, 1500000, 2", "false, 1000, 3000", "true, 1000, 3000"})
    void a_half_closed_pipeline_that_waited_runs_in_order(boolean isDiskFull, int size, int writes) {
        disk.isFull = isDiskFull;
        SocketPeer client = connect();
        StringBuilder expected = new StringBuilder();
        for (int i = 0; i < writes; i++) {
            client.send("SET", "k", "x".repeat(size + i % 9)).send("STRLEN", "k");
            expected.append("+OK\r\n:").append(size + i % 9).append("\r\n");
        }
        client.sendsFin = true;
        run();
        assertThat(disk.liveBytes).isLessThan(9 * MIB);

        finish();

        assertThat(client.received()).isEqualTo(expected.toString());
        assertThat(client.channel.isOpen()).isFalse();
        assertThat(node.sessions.clients().queryBufferBudget().takenBytes()).isZero();
    }

    @Test
    void an_argument_above_proto_max_bulk_len_gets_the_error_of_redis_and_is_counted() {
        SocketPeer client = connect();
        client.unsent.writeCharSequence("*2\r\n$4\r\nECHO\r\n$600000000\r\n", StandardCharsets.US_ASCII);

        client.transmit();

        assertThat(client.received()).startsWith("-ERR Protocol error: invalid bulk length");
        assertThat(other.send("INFO stats")).contains("oom_refused_requests:1");
    }

    @Test
    void a_large_write_that_waits_for_a_full_sync_leaves_the_spare_memory_to_small_writes() {
        memory.endSnapshot();
        node.leaveFree(25 * MIB);
        node.core.writePath().backPressure().limitLarge(0);
        SocketPeer large = connect().send("SET", "large", "x".repeat(12 * MIB));
        run();
        assertThat(memory.detachedBytes()).isZero();
        assertThat(other.send("SET small v")).isEqualTo("+OK");

        node.core.writePath().backPressure().limitLarge(Long.MAX_VALUE);
        run();

        assertThat(large.received()).isEqualTo("+OK\r\n");
    }

    @Test
    void paused_input_goes_to_disk_only_once() {
        int[] stores = {0};
        node.core.memoryLimits().use().spill((bytes, offset, length) -> {
            stores[0]++;
            return disk.store(bytes, offset, length);
        });
        for (int i = 0; i < 200; i++) {
            connect().send("SET", "k", "x".repeat(16_000));
        }
        run();
        int before = stores[0];

        peers.getFirst().channel.finishAndReleaseAll(); // the heap is now just below its threshold
        run();

        assertThat(stores[0]).isEqualTo(before).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"100000, 1", "50000, 1", "1000, 100"})
    void many_writers_wait_outside_the_heap_while_reads_go_on(int size, int writes) {
        for (int i = 0; i < 100; i++) {
            SocketPeer writer = connect();
            for (int each = 0; each < writes; each++) {
                writer.send("SET", "k", "x".repeat(size));
            }
        }
        List<SocketPeer> writers = List.copyOf(peers);
        SocketPeer reader = connect().send("EXISTS", "k".repeat(5000));
        run();
        assertThat(node.sessions.clients().queryBufferBudget().takenBytes()).isLessThan(3 * MIB);
        assertThat(reader.received()).isEqualTo(":0\r\n");

        finish();

        assertThat(writers).extracting(SocketPeer::received).containsOnly("+OK\r\n".repeat(writes));
    }

    @Test
    void a_switchover_forwards_the_input_that_was_read_ahead() {
        SocketPeer client = connect().send("SET", "k", "x".repeat(2 * MIB)).send("GET", "k");
        ByteBuf sent = client.unsent.copy();
        run();

        assertThat(client.session.handOff(new byte[0], ByteBuffer.allocate(0))).isTrue();

        assertThat(client.forwarded).isEqualTo(sent);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_burst_of_short_messages_goes_to_disk_and_stays_in_order(boolean waitsForQuorum) {
        for (int i = 0; i < 50; i++) {
            connect().send("SUBSCRIBE", "c").transmit();
        }
        peers.forEach(SocketPeer::received);
        node.core.writePath().replyGate().on(waitsForQuorum);
        StringBuilder expected = new StringBuilder();
        other.send("MULTI");
        for (int i = 0; i < 160; i++) {
            String text = i + "x".repeat(i == 100 ? 3000 : 1000);
            other.send("PUBLISH", "c", text);
            expected.append("*3\r\n$7\r\nmessage\r\n$1\r\nc\r\n$" + text.length() + "\r\n" + text + "\r\n");
        }
        other.send("EXEC");
        assertThat(disk.liveBytes).isGreaterThan(3 * MIB);

        node.core.writePath().replyGate().on(false);
        run();

        assertThat(peers).extracting(SocketPeer::received).containsOnly(expected.toString());
    }

    @Test
    void a_close_for_lack_of_a_network_buffer_is_counted() {
        SocketPeer client = connect().send("PING");
        client.channel.config().setAllocator(new AbstractByteBufAllocator() {
            @Override
            protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
                return UnpooledByteBufAllocator.DEFAULT.heapBuffer(initialCapacity, maxCapacity);
            }

            @Override
            protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
                throw new OutOfMemoryError("no direct memory");
            }

            @Override
            public boolean isDirectBufferPooled() {
                return false;
            }
        });

        client.transmit();

        assertThat(client.channel.isOpen()).isFalse();
        assertThat(node.sessions.stats().evictedClients).isOne();
    }
}
