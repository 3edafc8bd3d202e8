package io.redisreplicaset.datanode.transport.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.Sessions;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.TransportKind;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Sessions of a data node whose snapshot has no memory left for writes.
final class ClientSessionTest {
    private static final int MIB = 1 << 20;

    private final EngineUnderTest node = new EngineUnderTest();
    private final Memory memory = node.core.dataset().keyspace().memory();
    private final ClientUnderTest other = node.client();
    private final CountingMemory disk = new CountingMemory();
    private final MainEventLoop loop =
            new MainEventLoop(TransportKind.NIO, node.clock, new TlsPolicy(new Settings(), (_, _) -> {}));
    private final List<Peer> peers = new ArrayList<>();

    /// A client whose input, and the FIN behind it, arrive only while the session reads.
    private final class Peer implements SessionHandoff.Proxy {
        final ClientSession session =
                new ClientSession(node.sessions, loop, SessionHandoff.ofMasterPort(node.sessions, this));
        final EmbeddedChannel channel = new EmbeddedChannel(session);
        final ByteBuf unsent = Unpooled.buffer();
        final ByteBuf forwarded = Unpooled.buffer();
        boolean sendsFin;

        Peer send(String... words) {
            RespWriter request = new RespWriter();
            request.request(Request.of(words));
            unsent.writeBytes(request.toBytes());
            return this;
        }

        Peer sendPages(int size, int count) {
            int start = unsent.writerIndex();
            int length = send("SET", "page", "o".repeat(size)).unsent.writerIndex() - start;
            unsent.ensureWritable(length * (count - 1));
            for (int i = 1; i < count; i++) {
                unsent.writeBytes(unsent, start, length);
            }
            return this;
        }

        void transmit() {
            while (channel.isOpen() && channel.config().isAutoRead() && unsent.isReadable()) {
                channel.writeInbound(
                        unsent.readRetainedSlice(Math.min(unsent.readableBytes(), MainEventLoop.READ_BYTES)));
            }
            if (sendsFin && !unsent.isReadable()) {
                sendsFin = false;
                channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            }
            session.flush();
        }

        String received() {
            StringBuilder text = new StringBuilder();
            for (ByteBuf piece = channel.readOutbound(); piece != null; piece = channel.readOutbound()) {
                text.append(piece.toString(US_ASCII));
                piece.release();
            }
            return text.toString();
        }

        @Override
        public void forward(Sessions sessions, ChannelHandlerContext ctx, HandoffBuffer buffer) {
            ByteBuf all = buffer.allChunks();
            forwarded.writeBytes(all);
            all.release();
        }

        @Override
        public void sendBack(ChannelHandlerContext ctx, HandoffBuffer buffer) {
            throw new AssertionError("no other data node forwards this client");
        }
    }

    @BeforeEach
    void beginSnapshot() {
        node.core.memoryLimits().use().spill(disk::store);
        node.leaveFree(7 * MIB);
        memory.beginSnapshot(50L * MIB);
        node.core.memoryLimits().writeThrottle().snapshotBegan(node.clock.nanos());
    }

    @AfterEach
    void closingFreesAllBuffers() {
        peers.forEach(peer -> peer.channel.finishAndReleaseAll());
        loop.close();
        assertThat(disk.liveBytes).isZero();
    }

    private Peer connect() {
        Peer peer = new Peer();
        peers.add(peer);
        return peer;
    }

    private void run() {
        run(30);
    }

    private void run(int iterations) {
        for (int i = 0; i < iterations; i++) {
            peers.forEach(Peer::transmit);
            node.advanceTime(10);
        }
    }

    private void finish() {
        memory.endSnapshot();
        node.core.memoryLimits().use().process(() -> 0);
        run();
    }

    @ParameterizedTest
    @CsvSource({
        "true, 3, 1, false",
        "false, 1500000, 2, false",
        "true, 1500000, 2, false",
        "false, 100000, 30, false",
        "false, 12000000, 1, false",
        "false, 1500000, 20, false",
        "false, 1000, 20000, false",
        "false, 1500000, 3, true",
        "false, 1000, 3000, true"
    })
    void an_abandoned_pipeline_does_not_replace_a_later_write(
            boolean isProxied, int size, int writes, boolean isDiskFull) {
        disk.isFull = isDiskFull;
        Peer impatient = connect().sendPages(size, writes);
        if (isProxied) {
            impatient.session.markProxied();
        }
        impatient.sendsFin = true;
        run();
        overtake();

        finish();

        assertAbandoned(impatient);
    }

    @Test
    void a_pipeline_that_is_abandoned_during_a_short_wait_does_not_replace_a_later_write() {
        Peer impatient = connect().sendPages(1_500_000, 4);
        impatient.sendsFin = true;
        run(5);
        overtake();

        finish();

        assertAbandoned(impatient);
    }

    @Test
    void a_pipeline_that_waited_for_a_pause_and_then_for_a_full_sync_does_not_replace_a_later_write() {
        finish();
        node.core.writePath().backPressure().limitLarge(0);
        other.send("CLIENT PAUSE 100 WRITE");
        Peer impatient = connect().sendPages(500_000, 30);
        impatient.sendsFin = true;
        run();
        overtake();

        node.core.writePath().backPressure().limitLarge(Long.MAX_VALUE);
        run();

        assertAbandoned(impatient);
    }

    @Test
    void the_rest_of_an_abandoned_pipeline_does_not_replace_a_write_that_waited_with_it() {
        Peer impatient = connect().sendPages(1000, 20_000);
        impatient.sendsFin = true;
        run();
        other.send("SET page new");

        finish();

        assertThat(other.received()).isEqualTo("+OK");
        assertThat(other.send("GETRANGE page 0 2")).contains("new");
        assertThat(impatient.received()).startsWith("+OK").contains("-ERR this write and later commands did not run");
    }

    @ParameterizedTest
    @CsvSource({"1500000, 2, false", "1500000, 30, false", "10000, 4500, true"})
    void an_overtaken_pipeline_runs_whole_if_its_client_stays(int size, int writes, boolean isDiskFull) {
        disk.isFull = isDiskFull;
        Peer patient = connect().sendPages(size, writes);
        run();
        overtake();

        finish();
        run(100);

        assertThat(patient.received()).isEqualTo("+OK\r\n".repeat(writes));
        assertThat(patient.channel.isOpen()).isTrue();
    }

    @Test
    void repeated_close_checks_take_bounded_disk_space_during_a_full_sync() {
        finish();
        Peer loader = connect().sendPages(500_000, 200);
        for (int round = 0; round < 8; round++) {
            node.core.writePath().backPressure().limitLarge(0);
            run();
            assertThat(other.send("SET small v")).isEqualTo("+OK");
            long offset = node.core.writePath().stream().offset();
            node.core.writePath().backPressure().limitLarge(offset + MIB);
            run();
            assertThat(disk.liveBytes).isLessThan(66L * MIB);
        }

        node.core.writePath().backPressure().limitLarge(Long.MAX_VALUE);
        run(200);

        assertThat(loader.received()).isEqualTo("+OK\r\n".repeat(200));
    }

    @Test
    void the_rest_of_an_abandoned_pipeline_does_not_replace_a_write_that_waited_with_it_for_a_replica() {
        finish();
        node.core.writePath().backPressure().limit(0, false);
        Peer impatient = connect().sendPages(1000, 5000);
        impatient.sendsFin = true;
        run();
        other.send("SET page new");

        node.core.writePath().backPressure().limit(Long.MAX_VALUE, false);
        run();

        assertThat(other.received()).isEqualTo("+OK");
        assertThat(other.send("GETRANGE page 0 2")).contains("new");
        assertThat(impatient.received()).startsWith("+OK\r\n-ERR this write and later commands did not run");
    }

    @Test
    void a_write_that_is_abandoned_behind_a_large_reply_that_awaits_a_quorum_does_not_replace_a_later_write() {
        finish();
        other.send("SET large " + "v".repeat(2 * MIB));
        node.core.writePath().replyGate().on(true);
        Peer impatient = connect().send("INCR", "n").send("GET", "large");
        run();
        impatient.send("SET", "page", "old").sendsFin = true;
        run();
        other.send("SET page new");

        node.core.writePath().replyGate().on(false);
        run();

        assertThat(other.received()).isEqualTo("+OK");
        assertThat(other.send("GET page")).contains("new");
    }

    @Test
    void a_stall_of_the_main_thread_does_not_end_a_close_check() {
        Peer impatient = connect().sendPages(1_500_000, 20);
        impatient.sendsFin = true;
        run();
        overtake();
        node.advanceTime(1000);
        node.advanceTime(1000);

        finish();

        assertAbandoned(impatient);
    }

    @Test
    void a_close_check_ends_although_its_client_keeps_sending() {
        Peer steady = connect().sendPages(1_500_000, 1);
        run(5);
        overtake();
        memory.endSnapshot();
        node.core.memoryLimits().use().process(() -> 0);

        for (int i = 0; i < 230; i++) {
            steady.sendPages(20_000, 1);
            run(1);
        }

        assertThat(steady.received()).startsWith("+OK");
    }

    @Test
    void close_checks_without_disk_space_take_memory_one_at_a_time() {
        disk.isFull = true;
        List<Peer> loaders = List.of(connect(), connect(), connect());
        loaders.forEach(loader -> loader.sendPages(500_000, 70));
        run();
        overtake();
        memory.endSnapshot();
        node.core.memoryLimits().use().process(() -> 0);

        for (int i = 0; i < 300; i++) {
            loaders.forEach(Peer::transmit);
            assertThat(node.sessions.clients().queryBufferBudget().takenBytes()).isLessThan(40L * MIB);
            node.advanceTime(10);
        }

        assertThat(loaders).extracting(Peer::received).containsOnly("+OK\r\n".repeat(70));
    }

    @Test
    void a_wait_that_has_ended_does_not_count_against_a_later_write() {
        Peer client = connect().sendPages(1_500_000, 1);
        run(5);
        finish();
        assertThat(other.send("SET page new")).isEqualTo("+OK");

        client.send("SET", "k", "v").transmit();

        assertThat(client.received()).isEqualTo("+OK\r\n+OK\r\n");
    }

    @Test
    void a_client_that_closes_while_its_backlog_runs_does_not_replace_a_later_write() {
        Peer impatient = connect().sendPages(500_000, 90);
        run();
        overtake();
        memory.endSnapshot();
        node.core.memoryLimits().use().process(() -> 0);
        run(25);
        assertThat(impatient.received()).startsWith("+OK");

        impatient.sendsFin = true;
        run(5);
        assertThat(other.send("SET page new")).isEqualTo("+OK");
        run(100);

        assertThat(other.send("GETRANGE page 0 2")).contains("new");
    }

    @ParameterizedTest
    @CsvSource({"allkeys-lru, 15, +OK", "allkeys-lru, 40, +OK", "volatile-lru, 15, -OOM", "noeviction, 15, -OOM"})
    void a_full_cache_evicts_keys_for_a_large_write(String policy, int mib, String expected) {
        MemoryUse use = fillCache(policy, 4000);

        Peer writer = connect().sendPages(mib * MIB, 1);
        run(100);

        assertThat(writer.received()).startsWith(expected);
        assertThat(use.countedBytes()).isBetween(use.maxBytes() - 2 * MIB, use.maxBytes());
        assertThat(other.send("SET small v")).isEqualTo("+OK");
    }

    @Test
    void a_cache_that_is_full_of_padded_values_evicts_keys_for_a_large_write() {
        fillCache("allkeys-lru", 70_000);

        Peer writer = connect().sendPages(15 * MIB, 1);
        run(100);

        assertThat(writer.received()).isEqualTo("+OK\r\n");
    }

    @Test
    void a_full_cache_evicts_keys_while_a_large_transaction_is_queued() {
        fillCache("allkeys-lru", 4000);
        node.core.memoryLimits().use().spill(new CountingMemory()::store); // the backlog keeps the changes

        Peer writer = connect().send("MULTI").sendPages(20_000, 1000).send("EXEC");
        run(200);

        assertThat(writer.received()).endsWith("*1000\r\n" + "+OK\r\n".repeat(1000));
    }

    @ParameterizedTest
    @CsvSource({"PUBLISH, 15, on", "NOSUCH, 15, on", "SET, 15, -set", "SADD, 55, on"})
    void a_large_argument_that_cannot_be_stored_evicts_no_key(String command, int mib, String rule) {
        fillCache("allkeys-lru", 4000);
        String keys = other.send("DBSIZE");
        other.send("ACL SETUSER default " + rule);

        Peer client = connect().send(command, "k", "x".repeat(mib * MIB));
        run();

        assertThat(client.received()).isNotEmpty();
        assertThat(other.send("DBSIZE")).isEqualTo(keys);
    }

    @Test
    void a_large_write_for_which_nothing_can_be_evicted_lets_the_event_loop_sleep_while_it_waits_for_a_replica() {
        fillCache("volatile-lru", 4000);
        node.core.writePath().backPressure().limitLarge(0);

        connect().sendPages(15 * MIB, 1);
        run(35);

        assertThat(node.scheduler.maySleepNanos()).isPositive();
    }

    private MemoryUse fillCache(String policy, int valueBytes) {
        finish();
        other.send("CONFIG SET maxmemory-policy " + policy);
        MemoryUse use = node.core.memoryLimits().use();
        String value = "v".repeat(valueBytes);
        for (int i = 0; !use.isOverLimitWith(MIB); i++) {
            other.send("SET", "k" + i, value);
        }
        return use;
    }

    private void overtake() {
        node.core.memoryLimits().writeThrottle().ignoreSnapshot();
        assertThat(other.send("SET page new")).isEqualTo("+OK");
    }

    private void assertAbandoned(Peer impatient) {
        assertThat(other.send("GETRANGE page 0 2")).contains("new");
        assertThat(impatient.received()).startsWith("-ERR this write and later commands did not run");
        assertThat(other.send("INFO stats")).contains("abandoned_writes:1");
        assertThat(node.logged).anyMatch(line -> line.contains("did not run"));
    }

    @ParameterizedTest
    @CsvSource({"false, 1500000, 8", "true, 1500000, 2", "false, 1000, 3000", "true, 1000, 3000"})
    void a_half_closed_pipeline_that_waited_runs_in_order(boolean isDiskFull, int size, int writes) {
        disk.isFull = isDiskFull;
        Peer client = connect();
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
        Peer client = connect();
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
        Peer large = connect().send("SET", "large", "x".repeat(12 * MIB));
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
            Peer writer = connect();
            for (int each = 0; each < writes; each++) {
                writer.send("SET", "k", "x".repeat(size));
            }
        }
        List<Peer> writers = List.copyOf(peers);
        Peer reader = connect().send("EXISTS", "k".repeat(5000));
        run();
        assertThat(node.sessions.clients().queryBufferBudget().takenBytes()).isLessThan(3 * MIB);
        assertThat(reader.received()).isEqualTo(":0\r\n");

        finish();

        assertThat(writers).extracting(Peer::received).containsOnly("+OK\r\n".repeat(writes));
    }

    @ParameterizedTest
    @ValueSource(ints = {100_000, 600_000})
    void incomplete_writes_beyond_the_spare_memory_arrive_outside_the_heap(int size) {
        List<Peer> writers = beginWrites(size);
        assertThat(node.sessions.clients().queryBufferBudget().takenBytes()).isLessThan(13 * MIB);

        // The first writers still hold the heap, and need not finish before the last.
        Peer last = writers.getLast();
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
        Peer last = beginWrites(100_000).getLast();

        last.unsent.writeCharSequence("x".repeat(100_000 - 10) + "\r\n", US_ASCII);
        run();

        assertThat(last.received()).isEqualTo("+OK\r\n");
    }

    @Test
    void a_client_that_closes_during_an_incomplete_write_is_closed() {
        Peer last = beginWrites(100_000).getLast();

        last.sendsFin = true;
        run();

        assertThat(last.channel.isOpen()).isFalse();
        assertThat(other.send("EXISTS k")).isEqualTo(":0");
    }

    /// Sends the first ten bytes of 20 MB of values, without a snapshot and with 15 MiB free.
    private List<Peer> beginWrites(int size) {
        memory.endSnapshot();
        node.leaveFree(15 * MIB);
        String start = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + size + "\r\n" + "x".repeat(10);
        for (int i = 0; i < 20_000_000 / size; i++) {
            connect().unsent.writeCharSequence(start, US_ASCII);
        }
        run();
        return List.copyOf(peers);
    }

    @Test
    void a_switchover_forwards_the_input_that_was_read_ahead() {
        Peer client = connect().send("SET", "k", "x".repeat(2 * MIB)).send("GET", "k");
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
        peers.forEach(Peer::received);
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

        assertThat(peers).extracting(Peer::received).containsOnly(expected.toString());
    }

    @Test
    void a_close_for_lack_of_a_network_buffer_is_counted() {
        Peer client = connect().send("PING");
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
