package io.redisreplicaset.datanode.engine.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.engine.replica.FakeUpstream;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFixture;
import io.redisreplicaset.datanode.replication.FullSyncLog;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how a standalone node serves its replicas and changes its role.
final class ReplicationTest {
    private static final String UPSTREAM_ID = "a".repeat(40);

    private final WiredNode node;

    ReplicationTest(@TempDir Path directory) {
        node = WiredNode.standalone(directory, "repl-timeout 30", "repl-backlog-size 16kb", "repl-backlog-ttl 20");
    }

    /// Makes the node a replica that holds [#UPSTREAM_ID] up to offset 100.
    private FakeUpstream follow() {
        node.ask("REPLICAOF 10.0.0.2 6379");
        FakeUpstream upstream = node.upstreams.last();
        upstream.completesHandshake();
        upstream.sendsFullSync(UPSTREAM_ID, 100, "k");
        upstream.takeRequests();
        return upstream;
    }

    private String psync(String id, long from) {
        return new FakeReplica(node, 7009).sendAndReceive("PSYNC " + id + " " + from);
    }

    // ------------------------------------------------------------------ PSYNC and SYNC

    @Test
    void after_a_diskless_full_sync_the_master_streams_writes_only_once_the_replica_acks() {
        node.ask("SET before 1");
        String digest = node.engine.digest();
        FakeReplica replica = new FakeReplica(node, 7002);

        String[] sync = replica.sendAndReceive("PSYNC ? -1").split("\r\n", 3);
        node.ask("SET behind 2");

        assertThat(sync[0]).isEqualTo("+FULLRESYNC " + node.replicationId() + " 0");
        assertThat(sync[1]).isEqualTo("$EOF:" + sync[2].substring(sync[2].length() - 40));
        SnapshotFixture copy = new SnapshotFixture();
        copy.load(sync[2].substring(0, sync[2].length() - 40).getBytes(ISO_8859_1), false);
        assertThat(copy.digest()).isEqualTo(digest);
        assertThat(replica.stream()).isEmpty();
        replica.sendWithoutReply("REPLCONF ACK 0");
        assertThat(replica.stream()).containsExactly("SELECT 0", "SET behind 2");
    }

    @Test
    void full_sync_attempts_are_counted_per_replica_excluding_rdb_downloads() {
        FullSyncLog log = node.engine.core.diagnostics().stats().fullSyncLog();
        FakeReplica interrupted = new FakeReplica(node, 7009);
        interrupted.sendAndReceive("PSYNC " + UPSTREAM_ID + " 1");
        node.advance(200);
        interrupted.client.disconnect();
        FakeReplica second = FakeReplica.online(node, 7009);
        node.advance(200);
        second.acksAll();
        node.advance(200);
        assertThat(log.syncs()).map(FullSyncLog.Sync::attempts).containsExactly(2);

        second.client.disconnect();
        psync("?", -1);
        node.client().send("SYNC");

        assertThat(log.syncs()).map(FullSyncLog.Sync::attempts).containsExactly(1);
    }

    @Test
    void the_legacy_sync_command_gets_a_length_prefixed_rdb_and_later_writes_without_acking() {
        ClientUnderTest tool = node.client();

        tool.send("SYNC");
        node.runUntilIdle();
        String[] sync = tool.receivedBytes().split("\r\n", 2);
        node.ask("SET behind 2");

        assertThat(sync[0]).isEqualTo("$" + sync[1].length());
        assertThat(tool.receivedBytes()).isEqualTo(RequestText.wire("SELECT 0", "SET behind 2"));
    }

    @Test
    void a_reconnecting_replica_gets_a_partial_resync_of_the_missing_bytes() {
        FakeReplica first = FakeReplica.online(node, 7002);
        node.ask("SET seen 1");
        long held = node.offset();
        first.client.disconnect();
        node.ask("SET missed 2");

        assertThat(psync(node.replicationId(), held + 1))
                .isEqualTo("+CONTINUE " + node.replicationId() + "\r\n" + RequestText.wire("SET missed 2"));
        assertThat(node.info("sync_partial_ok")).isEqualTo("1");
    }

    @Test
    void an_offset_outside_the_backlog_or_an_unknown_id_gets_a_full_sync() {
        FakeReplica.online(node, 7002).client.disconnect();
        for (int i = 0; i < 20; i++) {
            node.ask("SET k " + "v".repeat(10_000));
        }
        node.advance(100);

        assertThat(psync(node.replicationId(), 1)).startsWith("+FULLRESYNC ");
        assertThat(psync(node.replicationId(), node.offset() + 2)).startsWith("+FULLRESYNC ");
        assertThat(psync(UPSTREAM_ID, node.offset() + 1)).startsWith("+FULLRESYNC ");
        assertThat(psync("malformed", node.offset() + 1)).startsWith("+FULLRESYNC ");
        assertThat(node.info("sync_partial_err")).isEqualTo("4");
    }

    @Test
    void psync_is_rejected_if_the_client_has_unsent_replies() {
        assertThat(node.client().sendPipeline("PING", "PSYNC ? -1"))
                .isEqualTo("+PONG\n-ERR SYNC and PSYNC are invalid with pending output");
        assertThat(node.info("connected_slaves")).isEqualTo("0");
    }

    @Test
    void a_full_sync_with_field_ttls_requires_the_hash_field_expiry_capability() {
        node.ask("HSET h f v");
        node.ask("HEXPIRE h 100 FIELDS 1 f");
        FakeReplica replica = new FakeReplica(node, 7002);

        assertThat(replica.sendAndReceive("PSYNC ? -1")).startsWith("-NOMASTERLINK The data has hash fields with TTLs");
        replica.client.send("REPLCONF capa hash-field-expiry");

        assertThat(replica.sendAndReceive("PSYNC ? -1")).startsWith("+FULLRESYNC ");
    }

    // ------------------------------------------------------------------ REPLCONF

    @ParameterizedTest
    @CsvSource({
        "capa of-a-later-release, +OK",
        "listening-port, -ERR syntax error",
        "listening-port 65536, -ERR value is not an integer or out of range",
        "rdb-filter-only keys, -ERR Unsupported rdb-filter-only option: keys",
        "colour blue, -ERR Unrecognized REPLCONF option: colour"
    })
    void replconf_ignores_unknown_capabilities_but_rejects_invalid_options(String words, String answer) {
        assertThat(node.ask("REPLCONF " + words)).isEqualTo(answer);
    }

    @Test
    void role_and_info_report_the_announced_address_and_acked_offset_of_a_replica() {
        FakeReplica replica = new FakeReplica(node, 7002);
        replica.client.send("REPLCONF ip-address cache.example");
        replica.sendAndReceive("PSYNC ? -1");
        node.ask("SET k v");

        replica.sendWithoutReply("REPLCONF ACK 23");
        node.advance(2000);

        assertThat(node.ask("ROLE")).isEqualTo("[\"master\", :50, [[\"cache.example\", \"7002\", \"23\"]]]");
        assertThat(node.info("slave0")).isEqualTo("ip=cache.example,port=7002,state=online,offset=23,lag=2");
    }

    @Test
    void concurrent_wait_commands_share_one_getack() {
        FakeReplica replica = FakeReplica.online(node, 7002);
        ClientUnderTest first = node.client();
        ClientUnderTest second = node.client();

        first.sendPipeline("SET a 1", "WAIT 1 0");
        second.sendPipeline("SET b 2", "WAIT 1 0");

        assertThat(replica.stream()).containsExactly("SELECT 0", "SET a 1", "SET b 2", "REPLCONF GETACK *");
        assertThat(first.received()).isEmpty();
        replica.acksAll();
        assertThat(List.of(first.received(), second.received())).containsOnly(":1");
    }

    // ------------------------------------------------------------------ timeouts and pings

    @Test
    void a_silent_replica_stops_counting_for_min_replicas_and_then_times_out() {
        FakeReplica replica = FakeReplica.online(node, 7002);
        node.ask("CONFIG SET min-replicas-to-write 1 min-replicas-max-lag 5");

        node.advance(5000);
        assertThat(node.ask("SET k v")).isEqualTo("+OK");
        node.advance(1000);
        assertThat(node.ask("SET k v")).startsWith("-NOREPLICAS");
        node.advance(24_000);
        assertThat(replica.client.isDisconnected()).isFalse();
        node.advance(100);

        assertThat(replica.client.isDisconnected()).isTrue();
    }

    @Test
    void a_master_pings_in_the_stream_while_a_replica_is_attached() {
        FakeReplica replica = FakeReplica.online(node, 7002);

        node.advance(20_000);
        assertThat(replica.stream()).containsExactly("PING", "PING");
        long offset = node.offset();
        replica.client.disconnect();
        node.advance(15_000);

        assertThat(node.offset()).isEqualTo(offset);
    }

    @Test
    void psync_gets_a_full_sync_after_repl_backlog_ttl_has_freed_the_backlog() {
        FakeReplica replica = FakeReplica.online(node, 7002);
        node.advance(25_000);
        String id = node.replicationId();
        long held = node.offset();
        replica.client.disconnect();

        node.advance(20_000);
        assertThat(node.info("repl_backlog_active")).isEqualTo("1");
        node.advance(100);
        assertThat(node.info("repl_backlog_active")).isEqualTo("0");
        assertThat(node.replicationId()).isNotEqualTo(id);
        node.ask("SET unrecorded 1");
        FakeReplica.online(node, 7003);

        assertThat(psync(id, held + 1)).startsWith("+FULLRESYNC ");
    }

    // ------------------------------------------------------------------ role changes

    @Test
    void a_demoted_master_unblocks_clients_rejects_writes_and_tries_a_partial_sync() {
        FakeReplica.online(node, 7002);
        ClientUnderTest waiting = node.client();
        waiting.send("BLPOP list 0");
        node.ask("SET k v");

        node.ask("REPLICAOF 10.0.0.2 6379");

        assertThat(waiting.received()).startsWith("-UNBLOCKED ");
        assertThat(node.ask("SET k w")).startsWith("-READONLY ");
        assertThat(node.upstreams.last().completesHandshake()).isEqualTo("PSYNC " + node.replicationId() + " 51");
    }

    @Test
    void replicaof_with_the_current_master_keeps_the_link() {
        FakeUpstream upstream = follow();

        assertThat(node.ask("REPLICAOF 10.0.0.2 6379")).isEqualTo("+OK Already connected to specified master");

        assertThat(upstream.isOver()).isFalse();
        assertThat(node.ask("ROLE")).isEqualTo("[\"slave\", \"10.0.0.2\", :6379, \"connected\", :100]");
    }

    @Test
    void a_disconnected_replica_rejects_psync_and_honors_replica_serve_stale_data() {
        follow().closes();
        node.advance(3000);

        assertThat(psync(UPSTREAM_ID, 101)).startsWith("-NOMASTERLINK ");
        assertThat(node.info("master_link_down_since_seconds")).isEqualTo("3");
        assertThat(node.ask("GET k")).isEqualTo("\"copied\"");
        node.ask("CONFIG SET replica-serve-stale-data no");
        assertThat(node.ask("GET k")).startsWith("-MASTERDOWN ");
    }

    @Test
    void a_replica_relays_the_stream_of_its_master_unchanged() {
        node.ask("CONFIG SET replica-read-only no");
        FakeUpstream upstream = follow();
        FakeReplica replica = FakeReplica.online(node, 7002);

        upstream.streams("select 2", "set k v", "REPLCONF GETACK *");
        assertThat(node.ask("SET local 1")).isEqualTo("+OK");
        node.advance(15_000);

        assertThat(replica.stream()).containsExactly("select 2", "set k v", "REPLCONF GETACK *");
    }

    @Test
    void a_promoted_replica_grants_a_partial_resync_only_to_replicas_that_are_not_ahead_of_it() {
        FakeUpstream upstream = follow();
        FakeReplica replica = FakeReplica.online(node, 7002);

        node.ask("REPLICAOF NO ONE");
        node.ask("SET k v");

        assertThat(upstream.isOver()).isTrue();
        assertThat(replica.client.isDisconnected()).isTrue();
        assertThat(node.replicationId()).isNotEqualTo(UPSTREAM_ID);
        assertThat(psync(UPSTREAM_ID, 101))
                .isEqualTo("+CONTINUE " + node.replicationId() + "\r\n" + RequestText.wire("SELECT 0", "SET k v"));
        assertThat(psync(UPSTREAM_ID, 102)).startsWith("+FULLRESYNC ");
    }

    // ------------------------------------------------------------------ cycles

    @Test
    void a_node_drops_an_upstream_that_answers_with_its_own_replication_id() {
        FakeReplica.online(node, 7002);
        node.ask("REPLICAOF 10.0.0.1 7002");
        FakeUpstream upstream = node.upstreams.last();
        upstream.completesHandshake();

        upstream.sendsLines("+CONTINUE " + node.replicationId());

        assertThat(upstream.isOver()).isTrue();
    }

    @Test
    void a_node_disconnects_from_its_upstream_on_detecting_a_replication_loop() {
        FakeUpstream first = follow();
        FakeReplica replica = FakeReplica.online(node, 7002);
        first.closes();
        FakeUpstream second = node.upstreams.last();
        second.completesHandshake();
        String probe = "REPLCONF ACK 100 PROBE "
                + node.engine.core.diagnostics().identity().runId();

        second.sendsLines("+CONTINUE");
        assertThat(second.takeRequests()).containsExactly(probe + ":1");
        replica.sendWithoutReply(probe + ":3");

        assertThat(second.isOver()).isTrue();
    }

    @Test
    void a_loop_detection_probe_is_forwarded_up_to_the_hop_limit() {
        FakeUpstream upstream = follow();
        FakeReplica replica = FakeReplica.online(node, 7002);
        String probe = "REPLCONF ACK 100 PROBE " + "c".repeat(40);

        replica.sendWithoutReply(probe + ":63");
        replica.sendWithoutReply(probe + ":64");
        replica.sendWithoutReply(probe + ":malformed");

        assertThat(upstream.takeRequests()).containsExactly(probe + ":64");
        assertThat(upstream.isOver()).isFalse();
    }

    @Test
    void replconf_ip_address_rejects_values_that_could_inject_info_fields() {
        var client = new FakeReplica(node, 7002).client;

        assertThat(client.send("REPLCONF", "ip-address", "a\r\nrole:slave")).startsWith("-ERR ");
        assertThat(client.send("REPLCONF", "ip-address", "a,port=1")).startsWith("-ERR ");
        assertThat(client.send("REPLCONF", "ip-address", "fe80::1%eth0")).isEqualTo("+OK");
    }
}
