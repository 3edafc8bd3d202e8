package io.redisreplicaset.datanode.engine.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.engine.state.TypesRecord;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a standalone replica (not a member of a set) through its upstream and client connections.
final class UpstreamFollowerTest {
    private static final String ID = "a".repeat(40);
    private static final String OTHER_ID = "b".repeat(40);

    private final WiredNode node;

    UpstreamFollowerTest(@TempDir Path directory) {
        node = WiredNode.standalone(directory, "port 7001", "repl-timeout 10");
    }

    private FakeUpstream follow() {
        node.ask("REPLICAOF 10.0.0.2 6379");
        return node.upstreams.last();
    }

    /// Completes a full sync: the node holds the key `k` at replication ID [#ID], offset 100.
    private FakeUpstream synced() {
        FakeUpstream upstream = follow();
        upstream.completesHandshake();
        upstream.sendsFullSync(ID, 100, "k");
        assertThat(upstream.takeRequests()).containsExactly("REPLCONF ACK 100");
        return upstream;
    }

    private FakeUpstream cut(FakeUpstream upstream) {
        upstream.closes();
        return node.upstreams.last();
    }

    @Test
    void a_large_replicated_element_may_use_the_memory_margin_that_clients_must_leave() {
        sendElement(synced(), 2, 9);

        assertThat(node.ask("LLEN l")).isEqualTo(":1");
    }

    @Test
    void the_copies_of_a_replicated_element_may_briefly_exceed_the_budget_by_one_margin() {
        sendElement(synced(), 8, 26);

        assertThat(node.ask("LLEN l")).isEqualTo(":1");
    }

    @Test
    void a_replicated_element_whose_copies_would_exceed_the_memory_limit_closes_the_link() {
        sendElement(synced(), 12, 22);

        assertThat(node.ask("LLEN l")).isEqualTo(":0");
        assertThat(node.ask("INFO replication")).contains("master_link_status:down");
    }

    private void sendElement(FakeUpstream upstream, int elementMib, long freeMib) {
        MemoryUse use = node.engine.core.memoryLimits().use();
        use.budget(MemoryBudget.ofStore(160 << 20));
        long otherBytes = use.freeBytes() - (freeMib << 20);
        use.process(() -> otherBytes);
        node.advance(1);
        String half = "x".repeat((elementMib << 20) / 2);

        upstream.arrives("*3\r\n$5\r\nRPUSH\r\n$1\r\nl\r\n$" + 2 * half.length() + "\r\n" + half);
        upstream.arrives(half + "\r\n");
        node.runUntilIdle();
    }

    // ------------------------------------------------------------------ the handshake

    @Test
    void the_handshake_sends_the_configured_auth_and_replconf_before_psync() {
        node.ask("CONFIG SET masteruser copier masterauth secret replica-announce-ip cache.example");
        FakeUpstream upstream = follow();

        upstream.opens();
        assertThat(upstream.remoteAddress()).isEqualTo("10.0.0.2:6379");
        assertThat(upstream.takeRequests()).containsExactly("PING");
        upstream.sendsLines("-NOAUTH Authentication required.", "+OK", "+OK", "+OK");
        assertThat(upstream.takeRequests())
                .containsExactly(
                        "AUTH copier secret",
                        "REPLCONF listening-port 7001",
                        "REPLCONF ip-address cache.example",
                        "REPLCONF capa eof capa psync2 capa hash-field-expiry"
                                + TypesRecord.OF_THIS_RELEASE.names().stream()
                                        .map(type -> " capa " + type)
                                        .collect(Collectors.joining()));
        upstream.sendsLines("+OK");

        assertThat(upstream.takeRequests()).containsExactly("PSYNC ? -1");
    }

    @Test
    void an_upstream_that_can_not_be_reached_is_retried_with_backoff() {
        follow();

        for (long pauseMillis : List.of(100L, 200L, 400L, 800L, 1000L, 1000L)) {
            FakeUpstream attempt = node.upstreams.last();
            attempt.isUnreachable();
            node.advance(pauseMillis - 1);
            assertThat(node.upstreams.last()).isSameAs(attempt);
            assertThat(node.engine.scheduler.maySleepNanos()).isLessThanOrEqualTo(1_000_000);
            node.advance(1);
            assertThat(node.upstreams.last()).isNotSameAs(attempt);
        }
    }

    @Test
    void a_partial_line_is_discarded_on_reconnect() {
        FakeUpstream first = follow();
        first.opens();
        first.sends("-ERR half");
        first.closes();
        node.advance(100);

        assertThat(node.upstreams.last().completesHandshake()).isEqualTo("PSYNC ? -1");
    }

    @Test
    void falls_back_to_sync_without_acks_if_psync_is_unsupported() {
        FakeUpstream upstream = follow();
        upstream.completesHandshake();
        String snapshot = FakeUpstream.snapshotWith("k");

        upstream.sendsLines("-ERR unknown command 'PSYNC'");
        upstream.sends("$" + snapshot.length() + "\r\n" + snapshot);
        upstream.streams("SET n 1", "REPLCONF GETACK *");
        node.advance(3000);

        assertThat(upstream.takeRequests()).containsExactly("SYNC");
        assertThat(node.ask("MGET k n")).isEqualTo("[\"copied\", \"1\"]");
        assertThat(cut(upstream).completesHandshake()).isEqualTo("PSYNC ? -1");
    }

    // ------------------------------------------------------------------ a full sync

    @ParameterizedTest
    @ValueSource(strings = {"disabled", "swapdb"})
    void commands_in_the_same_packet_as_the_rdb_are_applied_after_the_full_sync(String disklessLoad) {
        node.ask("CONFIG SET repl-diskless-load " + disklessLoad);
        node.ask("SET old 1");
        FakeUpstream upstream = follow();
        upstream.completesHandshake();
        String snapshot = FakeUpstream.snapshotWith("k");
        String stream = RequestText.wire("APPEND k +");

        upstream.sends("+FULLRESYNC " + ID + " 100\r\n$" + snapshot.length() + "\r\n" + snapshot + stream);

        assertThat(node.ask("MGET old k")).isEqualTo("[nil, \"copied+\"]");
        assertThat(node.replicationId()).isEqualTo(ID);
        assertThat(node.offset()).isEqualTo(100 + stream.length());
        assertThat(upstream.isRead()).isTrue();
    }

    @Test
    void a_diskless_full_sync_with_keepalives_loads_when_received_byte_by_byte() {
        FakeUpstream upstream = follow();
        upstream.completesHandshake();
        String mark = "e".repeat(40);
        String sync = "\n+FULLRESYNC " + ID + " 100\r\n\n$EOF:" + mark + "\r\n" + FakeUpstream.snapshotWith("k") + mark;

        (sync + RequestText.wire("SET n 1")).chars().forEach(each -> upstream.sends(Character.toString(each)));

        assertThat(upstream.takeRequests()).containsExactly("REPLCONF ACK 100");
        assertThat(node.ask("MGET k n")).isEqualTo("[\"copied\", \"1\"]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"disabled", "swapdb"})
    void an_interrupted_full_sync_keeps_the_data_and_the_replication_offset(String disklessLoad) {
        node.ask("CONFIG SET repl-diskless-load " + disklessLoad);
        FakeUpstream upstream = cut(synced());
        upstream.completesHandshake();
        String snapshot = FakeUpstream.snapshotWith("new");

        upstream.sends("+FULLRESYNC " + OTHER_ID + " 7\r\n$" + (snapshot.length() + 1) + "\r\n" + snapshot);
        upstream.closes();
        node.advance(100);

        assertThat(node.ask("MGET k new")).isEqualTo("[\"copied\", nil]");
        FakeUpstream again = node.upstreams.last();
        assertThat(again.completesHandshake()).isEqualTo("REPLCONF version 9.0.0");
        again.sendsLines("-ERR Unrecognized REPLCONF option: version");
        assertThat(again.takeRequests()).containsExactly("PSYNC " + ID + " 101");
    }

    @Test
    void with_swapdb_a_corrupt_snapshot_is_not_acked_and_keeps_the_old_data() {
        node.ask("CONFIG SET repl-diskless-load swapdb");
        FakeUpstream upstream = cut(synced());
        upstream.completesHandshake();
        String damaged = FakeUpstream.snapshotWith("new").replace("copied", "coPied");

        upstream.sends("+FULLRESYNC " + OTHER_ID + " 7\r\n$" + damaged.length() + "\r\n" + damaged);

        assertThat(upstream.isOver()).isTrue();
        assertThat(upstream.takeRequests()).isEmpty();
        assertThat(node.ask("MGET k new")).isEqualTo("[\"copied\", nil]");
    }

    @Test
    void a_slow_full_sync_sends_keepalives_and_times_out_only_when_idle() {
        FakeUpstream upstream = follow();
        upstream.completesHandshake();
        upstream.sends("+FULLRESYNC " + ID + " 100\r\n$200\r\nRED");

        node.advance(9000);
        upstream.sends("IS");
        node.advance(9000);
        assertThat(upstream.takeRequests()).hasSize(18).containsOnly("");
        assertThat(node.info("master_sync_left_bytes")).isEqualTo("195");
        node.advance(1100);

        assertThat(upstream.isOver()).isTrue();
        assertThat(node.info("master_sync_in_progress")).isEqualTo("0");
    }

    // ------------------------------------------------------------------ replication stream

    @Test
    void acks_every_second_and_immediately_on_getack() {
        FakeUpstream upstream = synced();

        long offset = 100 + upstream.streams("SET n 1");
        assertThat(upstream.takeRequests()).isEmpty();
        node.advance(1000);
        assertThat(upstream.takeRequests()).containsExactly("REPLCONF ACK " + offset);
        offset += upstream.streams("SET n 2", "REPLCONF GETACK *");

        assertThat(upstream.takeRequests()).containsExactly("REPLCONF ACK " + offset);
    }

    @Test
    void a_reconnect_resumes_after_the_last_complete_command_in_the_same_database() {
        FakeUpstream first = synced();
        long offset = 100 + first.streams("SELECT 3", "INCR n");
        first.sends(RequestText.wire("INCR n").substring(0, 12));

        FakeUpstream second = cut(first);
        assertThat(second.completesHandshake()).isEqualTo("PSYNC " + ID + " " + (offset + 1));
        second.sends("+CONTINUE " + ID + "\r\n" + RequestText.wire("INCR n"));

        assertThat(node.client().sendPipeline("SELECT 3", "GET n")).isEqualTo("+OK\n\"2\"");
    }

    @Test
    void a_partially_received_transaction_is_neither_applied_nor_acked() {
        FakeUpstream upstream = synced();
        upstream.streams("MULTI", "SET n 1");
        node.advance(1000);

        assertThat(upstream.takeRequests()).containsExactly("REPLCONF ACK 100");
        assertThat(cut(upstream).completesHandshake()).isEqualTo("PSYNC " + ID + " 101");
        assertThat(node.ask("GET n")).isEqualTo("nil");
    }

    @Test
    void a_continue_reply_with_a_new_replication_id_sets_replid2_and_disconnects_sub_replicas() {
        FakeUpstream first = synced();
        FakeReplica replica = FakeReplica.online(node, 7002);
        FakeUpstream second = cut(first);
        second.completesHandshake();
        assertThat(replica.client.isDisconnected()).isFalse();

        second.sendsLines("+CONTINUE " + OTHER_ID);

        assertThat(node.replicationId()).isEqualTo(OTHER_ID);
        assertThat(node.info("master_replid2")).isEqualTo(ID);
        assertThat(node.info("second_repl_offset")).isEqualTo("101");
        assertThat(replica.client.isDisconnected()).isTrue();
    }

    @Test
    void reconnects_immediately_after_repl_timeout() {
        FakeUpstream upstream = synced();
        node.advance(9000);
        long offset = 100 + upstream.streams("PING");

        node.advance(10_000);
        assertThat(upstream.isOver()).isFalse();
        node.advance(100);

        assertThat(upstream.isOver()).isTrue();
        assertThat(node.upstreams.last().completesHandshake()).isEqualTo("PSYNC " + ID + " " + (offset + 1));
    }

    @Test
    void client_pause_suspends_the_stream_without_causing_a_repl_timeout() {
        FakeUpstream upstream = synced();
        node.ask("CLIENT PAUSE 15000 WRITE");

        upstream.streams("SET n 1");
        node.advance(14_000);
        assertThat(upstream.isRead()).isFalse();
        assertThat(node.ask("GET n")).isEqualTo("nil");
        node.advance(1100);

        assertThat(upstream.isOver()).isFalse();
        assertThat(upstream.isRead()).isTrue();
        assertThat(node.ask("GET n")).isEqualTo("\"1\"");
    }

    @Test
    void a_protocol_error_closes_the_link_and_keeps_earlier_commands() {
        FakeUpstream upstream = synced();
        String whole = RequestText.wire("INCR n");

        upstream.sends(whole + "*2\r\n:broken\r\n" + whole);
        node.advance(100);

        assertThat(upstream.isOver()).isTrue();
        assertThat(node.ask("GET n")).isEqualTo("\"1\"");
        assertThat(node.upstreams.last().completesHandshake()).isEqualTo("PSYNC " + ID + " " + (101 + whole.length()));
    }

    @Test
    void reconnects_after_client_kill_type_master() {
        FakeUpstream upstream = synced();

        assertThat(node.ask("CLIENT KILL TYPE master")).isEqualTo(":1");

        assertThat(upstream.isOver()).isTrue();
        assertThat(node.upstreams.last().completesHandshake()).isEqualTo("PSYNC " + ID + " 101");
    }

    @Test
    void buffered_commands_of_the_old_master_are_dropped_after_replicaof() {
        FakeUpstream first = synced();
        node.ask("CLIENT PAUSE 500 WRITE");
        first.streams("SET n 1");

        node.ask("REPLICAOF 10.0.0.3 6379");
        node.advance(1000);

        assertThat(first.isOver()).isTrue();
        assertThat(node.upstreams.last().remoteAddress()).isEqualTo("10.0.0.3:6379");
        assertThat(node.upstreams.last().completesHandshake()).isEqualTo("PSYNC " + ID + " 101");
        assertThat(node.ask("GET n")).isEqualTo("nil");
    }
}
