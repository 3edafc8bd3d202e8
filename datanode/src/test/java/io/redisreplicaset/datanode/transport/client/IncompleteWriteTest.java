package io.redisreplicaset.datanode.transport.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.testing.TestSeed;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Many writes arrive at once, and together exceed the spare memory.
final class IncompleteWriteTest extends SessionsShortOfMemory {
    /// TCP's initial congestion window.
    private static final int FIRST_FLIGHT_BYTES = 14_000;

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

    @ParameterizedTest
    @ValueSource(ints = {1448, 4000})
    void a_write_that_arrives_in_many_packets_runs(int packetBytes) {
        beginWrites(100_000);
        node.leaveFree(12 * MIB);
        SocketPeer slow = connect();

        sendInParts(List.of(slow), request("SET", "slow", "x".repeat(900_000)), packetBytes);
        run(100);

        assertThat(slow.received()).isEqualTo("+OK\r\n");
    }

    @Test
    void incomplete_writes_on_disk_let_the_event_loop_sleep() {
        memory.endSnapshot();
        node.leaveFree(15 * MIB);
        for (int i = 0; i < 200; i++) {
            connect().unsent.writeBytes(request("SET", "k", "x".repeat(100_000)), 0, FIRST_FLIGHT_BYTES);
        }

        run();

        assertThat(disk.liveBytes).isPositive();
        assertThat(node.sessions.uploads().isDue()).isFalse();
    }

    @Test
    void writes_that_began_before_a_shortage_leave_the_heap() {
        memory.endSnapshot();
        node.leaveFree(12 * MIB);
        byte[] request = largeHashWrite();
        List<SocketPeer> writers = Stream.generate(this::connect).limit(100).toList();

        sendInParts(writers, Arrays.copyOf(request, request.length - 1), FIRST_FLIGHT_BYTES);
        assertThat(node.sessions.clients().queryBufferBudget().takenBytes()).isLessThan(5 * MIB);
        sendInParts(writers, new byte[] {'\n'}, 1);
        run();

        assertThat(writers).extracting(SocketPeer::received).containsOnly(":100\r\n", ":0\r\n");
    }

    @Test
    void writes_that_are_completed_together_return_to_the_heap_one_at_a_time() {
        beginWrites(100_000);
        node.leaveFree(12 * MIB);
        List<SocketPeer> writers = Stream.generate(this::connect).limit(40).toList();

        sendInParts(writers, request("SET", "k", "x".repeat(600_000)), FIRST_FLIGHT_BYTES);

        assertThat(writers).allMatch(writer -> writer.session.inputBytes() < FIRST_FLIGHT_BYTES);
        run(200);
        assertThat(writers).extracting(SocketPeer::received).containsOnly("+OK\r\n");
    }

    @Test
    void a_write_that_begins_behind_a_completed_one_does_not_keep_its_heap() {
        beginWrites(100_000);
        node.leaveFree(12 * MIB);
        long heapBytes = node.sessions.clients().queryBufferBudget().takenBytes();
        List<SocketPeer> writers = Stream.generate(this::connect).limit(40).toList();
        byte[] request = request("SET", "k", "x".repeat(600_000));
        byte[] withNextStart = Arrays.copyOf(request, request.length + 100);
        System.arraycopy(request, 0, withNextStart, request.length, 100);

        sendInParts(writers, withNextStart, FIRST_FLIGHT_BYTES);
        run(200);

        assertThat(writers).extracting(SocketPeer::received).containsOnly("+OK\r\n");
        assertThat(node.sessions.clients().queryBufferBudget().takenBytes()).isLessThan(heapBytes + MIB);
    }

    @Test
    void writes_with_many_arguments_arrive_outside_the_heap() {
        beginWrites(100_000);
        node.leaveFree(12 * MIB);
        long heapBytes = node.sessions.clients().queryBufferBudget().takenBytes();
        byte[] request = largeHashWrite();
        List<SocketPeer> writers = Stream.generate(this::connect).limit(100).toList();

        sendInParts(writers, Arrays.copyOf(request, request.length - 1), FIRST_FLIGHT_BYTES);
        assertThat(node.sessions.clients().queryBufferBudget().takenBytes()).isLessThan(heapBytes + MIB);
        sendInParts(writers, new byte[] {'\n'}, 1);
        run();

        assertThat(writers).extracting(SocketPeer::received).containsOnly(":100\r\n", ":0\r\n");
    }

    @Test
    void timeout_closes_an_incomplete_write_only_if_its_client_is_silent() {
        List<SocketPeer> sending = beginWrites(100_000);
        node.leaveFree(12 * MIB);
        SocketPeer silent = connect();
        silent.unsent.writeBytes(request("SET", "k", "x".repeat(100_000)), 0, FIRST_FLIGHT_BYTES);
        other.send("CONFIG SET timeout 2");

        for (int i = 0; i < 8; i++) {
            sending.forEach(writer -> writer.unsent.writeByte('x'));
            run(50);
        }

        assertThat(silent.channel.isOpen()).isFalse();
        assertThat(sending).allMatch(writer -> writer.channel.isOpen());
    }

    @Test
    void pipelines_run_in_order_however_their_packets_are_split() {
        RandomGenerator random = new SplittableRandom(TestSeed.next());
        beginWrites(100_000);
        node.leaveFree(12 * MIB);
        for (int round = 0; round < 20; round++) {
            ByteArrayOutputStream pipeline = new ByteArrayOutputStream();
            StringBuilder expected = new StringBuilder();
            for (int i = 0; i < 8; i++) {
                List<String> words = new ArrayList<>(List.of("MSET"));
                int maxBytes = 1 << random.nextInt(16);
                random.ints(1 + random.nextInt(10), 0, maxBytes)
                        .forEach(size -> words.addAll(List.of("k", "x".repeat(size))));
                pipeline.writeBytes(request(words.toArray(String[]::new)));
                pipeline.writeBytes(request("STRLEN", "k"));
                expected.append("+OK\r\n:").append(words.getLast().length()).append("\r\n");
            }
            SocketPeer writer = connect();

            sendInParts(List.of(writer), pipeline.toByteArray(), random.nextInt(1000, 70_000));
            run();

            assertThat(writer.received()).isEqualTo(expected.toString());
        }
    }

    private static byte[] largeHashWrite() {
        List<String> words = new ArrayList<>(List.of("HSET", "hash"));
        IntStream.range(0, 100).forEach(field -> words.addAll(List.of("f" + field, "x".repeat(1000))));
        return request(words.toArray(String[]::new));
    }

    private static byte[] request(String... words) {
        RespWriter request = new RespWriter();
        request.request(Request.of(words));
        return request.toBytes();
    }

    private void sendInParts(List<SocketPeer> writers, byte[] request, int partBytes) {
        for (int at = 0, length = FIRST_FLIGHT_BYTES; at < request.length; at += length, length = partBytes) {
            for (SocketPeer writer : writers) {
                writer.unsent.writeBytes(request, at, Math.min(length, request.length - at));
            }
            run(1);
        }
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
