package io.redisreplicaset.datanode.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.replication.replica.StreamReader.After;
import io.redisreplicaset.datanode.resp.PrefetchHook;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.testing.TestSeed;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

final class StreamReaderTest {
    /// Tracks MULTI and EXEC as a node would, and records the commands and the bytes reported as applied.
    private static final class Recorder implements StreamReader.Applier {
        @Override
        public boolean applied(Chunks bytes) {
            bytes.writeTo(this::applied);
            return true;
        }

        final List<String> ran = new ArrayList<>();
        final ByteArrayOutputStream applied = new ByteArrayOutputStream();
        final List<Integer> appliedUpTo = new ArrayList<>();
        boolean isOpen;
        String stopsAt = "nowhere";
        String reportsAt = "nowhere";
        boolean shouldContinue = true;

        @Override
        public After run(Request request) {
            String name = request.count() == 0 ? "" : request.text(0);
            ran.add(name);
            if (name.equals("MULTI")) {
                isOpen = true;
            } else if (name.equals("EXEC")) {
                isOpen = false;
            }
            if (name.equals(stopsAt)) {
                return After.STOP;
            }
            if (name.equals(reportsAt)) {
                return After.COMPLETE_REPORT_NOW;
            }
            return isOpen ? After.OPEN : After.COMPLETE;
        }

        @Override
        public boolean applied(byte[] bytes, int offset, int length) {
            applied.write(bytes, offset, length);
            assertThat(occurrences("MULTI"))
                    .as("offset reported inside a transaction")
                    .isEqualTo(occurrences("EXEC"));
            appliedUpTo.add(applied.size());
            return shouldContinue;
        }

        private long occurrences(String word) {
            return Pattern.compile(word)
                    .matcher(applied.toString(StandardCharsets.ISO_8859_1))
                    .results()
                    .count();
        }
    }

    private final StreamReader reader = new StreamReader(_ -> null, new CountingMemory(), PrefetchHook.NONE);
    private final Recorder node = new Recorder();

    private static byte[] requests(String... names) {
        RespWriter writer = new RespWriter();
        for (String name : names) {
            writer.request(name.getBytes(StandardCharsets.UTF_8));
        }
        return writer.toBytes();
    }

    private void take(byte[] bytes) {
        reader.take(bytes, 0, bytes.length, node);
    }

    @Test
    void a_large_argument_arrives_intact_however_long_its_allocation_is_deferred() {
        byte[] value = new byte[SharedBytes.MIN_BYTES];
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) (i % 251);
        }
        RespWriter writer = new RespWriter();
        writer.request("SET".getBytes(StandardCharsets.UTF_8), new byte[1], value);
        byte[] bytes = writer.toBytes();
        int readBytes = 200_000;
        for (int deferrals = 0; deferrals <= bytes.length / readBytes; deferrals++) {
            try (Memory memory = CheckedMemory.reserve()) {
                AtomicInteger left = new AtomicInteger(deferrals);
                StreamReader deferring = new StreamReader(
                        SharedBytes.Source.of(memory::allocateDetached, _ -> left.getAndDecrement() > 0),
                        new CountingMemory(),
                        PrefetchHook.NONE);
                Recorder replica = new Recorder();
                for (int at = 0; at < bytes.length; at += readBytes) {
                    assertThat(memory.detachedBytes() > 0).isEqualTo(at > deferrals * readBytes);
                    deferring.take(bytes, at, Math.min(bytes.length, at + readBytes), replica);
                }
                assertThat(replica.applied.toByteArray()).isEqualTo(bytes);
            }
        }
    }

    @Test
    void reports_the_applied_offset_once_per_batch() {
        byte[] bytes = requests("SET", "DEL", "PING");
        take(bytes);
        assertThat(node.ran).containsExactly("SET", "DEL", "PING");
        assertThat(node.appliedUpTo).containsExactly(bytes.length);
    }

    @Test
    void the_offset_excludes_a_transaction_until_exec() {
        byte[] begin = requests("SET", "MULTI", "INCR");
        byte[] end = requests("INCR", "EXEC");
        take(begin);
        assertThat(node.applied.size()).isEqualTo(requests("SET").length);
        assertThat(reader.pendingBytes()).isEqualTo(requests("MULTI", "INCR").length);
        take(end);
        assertThat(node.applied.size()).isEqualTo(begin.length + end.length);
        assertThat(reader.pendingBytes()).isZero();
    }

    @Test
    void reset_discards_an_open_transaction() {
        take(requests("MULTI", "INCR"));
        node.isOpen = false;
        reader.reset();
        take(requests("SET"));
        assertThat(node.applied.toByteArray()).isEqualTo(requests("SET"));
    }

    @Test
    void the_applied_offset_is_reported_before_and_after_a_command_that_needs_an_exact_offset() {
        node.reportsAt = "MARKER";
        take(requests("SET", "MARKER", "DEL"));
        assertThat(node.appliedUpTo)
                .containsExactly(
                        requests("SET").length,
                        requests("SET", "MARKER").length,
                        requests("SET", "MARKER", "DEL").length);
    }

    @Test
    void a_failed_command_stops_processing_and_is_excluded_from_the_offset() {
        node.stopsAt = "BAD";
        take(requests("SET", "BAD", "DEL"));
        assertThat(node.ran).containsExactly("SET", "BAD");
        // SET has been applied, so it must count towards the offset, or it would run again after a reconnect.
        assertThat(node.applied.toByteArray()).isEqualTo(requests("SET"));
        assertThat(reader.pendingBytes()).isZero();
    }

    @Test
    void stops_processing_when_the_offset_callback_closes_the_link() {
        node.reportsAt = "MARKER";
        node.shouldContinue = false;
        take(requests("MARKER", "DEL"));
        assertThat(node.ran).containsExactly("MARKER");
        assertThat(reader.pendingBytes()).isZero();
    }

    @Test
    void empty_lines_count_towards_the_offset() {
        byte[] bytes = "\r\n*1\r\n$4\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII);
        take(bytes);
        assertThat(node.ran).containsExactly("", "PING");
        assertThat(node.applied.toByteArray()).isEqualTo(bytes);
    }

    @Test
    void rejects_malformed_resp() {
        assertThatThrownBy(() -> take("*x\r\n".getBytes(StandardCharsets.US_ASCII)))
                .isInstanceOf(RespProtocolException.class);
    }

    @RepeatedTest(300)
    void applied_commands_are_independent_of_chunk_boundaries() {
        long seed = TestSeed.next();
        SplittableRandom random = new SplittableRandom(seed);
        List<String> names = new ArrayList<>();
        RespWriter writer = new RespWriter();
        for (int i = 0; i < 40; i++) {
            if (random.nextInt(4) == 0) {
                add(writer, names, "MULTI", 0);
                for (int j = random.nextInt(5); j >= 0; j--) {
                    add(writer, names, "INCR", random.nextInt(300));
                }
                add(writer, names, "EXEC", 0);
            } else {
                add(writer, names, "SET", random.nextInt(300));
            }
        }
        byte[] stream = writer.toBytes();
        int longest = 1 + random.nextInt(400);
        for (int at = 0; at < stream.length; ) {
            int to = Math.min(stream.length, at + 1 + random.nextInt(longest));
            // Use a new array for each chunk, because real socket reads overwrite their shared buffer.
            byte[] piece = java.util.Arrays.copyOfRange(stream, at, to);
            reader.take(piece, 0, piece.length, node);
            at = to;
            assertThat(node.applied.size() + reader.pendingBytes())
                    .as("seed %d", seed)
                    .isEqualTo(at);
        }
        assertThat(node.ran).as("seed %d", seed).isEqualTo(names);
        assertThat(node.applied.toByteArray()).as("seed %d", seed).isEqualTo(stream);
    }

    private static void add(RespWriter writer, List<String> names, String name, int argumentBytes) {
        names.add(name);
        if (argumentBytes == 0) {
            writer.request(name.getBytes(StandardCharsets.UTF_8));
        } else {
            writer.request(name.getBytes(StandardCharsets.UTF_8), new byte[argumentBytes]);
        }
    }
}
