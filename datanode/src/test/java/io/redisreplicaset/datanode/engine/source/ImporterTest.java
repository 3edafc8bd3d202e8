package io.redisreplicaset.datanode.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.engine.replica.FakeUpstream;
import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests a set's master while it replicates from an external source, up to the cut-over.
final class ImporterTest {
    private static final String ID = ImportUnderTest.SOURCE_ID;
    private static final String OTHER_ID = "b".repeat(40);
    private static final String GET_FENCE = "CONFIG GET min-replicas-to-write";

    private final ImportUnderTest source;
    private final WiredNode node;

    ImporterTest(@TempDir Path directory) {
        source = new ImportUnderTest(directory);
        node = source.node;
    }

    private String dataName() {
        return node.replicationId().substring(0, 8);
    }

    // ------------------------------------------------------------------ REPLICASET commands

    @Test
    void an_import_replaces_existing_data_only_after_confirmation_and_a_complete_full_sync() {
        node.ask("SET own 1");

        assertThat(source.sourceCommand("BEGIN")).startsWith("-HOLDSDATA ");
        assertThat(source.sourceCommand("REPLACE 00000000")).startsWith("-OTHERDATA ");
        assertThat(node.ask("SET own 2")).isEqualTo("+OK");
        source.sourceCommand("REPLACE " + dataName());
        source.link(ImportUnderTest.ACCESS);
        source.stream().completesHandshake();
        String snapshot = FakeUpstream.snapshotWith("k");
        source.stream().sendsLines("+FULLRESYNC " + ID + " 100", "$" + snapshot.length());
        source.stream().sends(snapshot.substring(0, 20));

        assertThat(node.ask("SET own 3")).startsWith("-READONLY ");
        assertThat(node.ask("MGET own k")).isEqualTo("[\"2\", nil]");
        source.stream().sends(snapshot.substring(20));
        assertThat(node.ask("MGET own k")).isEqualTo("[nil, \"copied\"]");
    }

    @Test
    void an_invalid_import_command_opens_no_connection() {
        source.sourceCommand("BEGIN");
        String good = ImportUnderTest.sealed(WiredNode.SET_PASSWORD, ImportUnderTest.ACCESS);

        assertThat(node.coordinatorCommand("SOURCE set-1 2 LINK " + good)).startsWith("-NOTMASTER ");
        assertThat(source.sourceCommand("LINK " + ImportUnderTest.sealed("another", ImportUnderTest.ACCESS)))
                .startsWith("-ERR the source's connection settings are not sealed");
        assertThat(source.sourceCommand("LINK " + ImportUnderTest.sealed(WiredNode.SET_PASSWORD, "host h\nport 0")))
                .startsWith("-BADSOURCE port");
        assertThat(source.sourceCommand("LINK")).isEqualTo("-ERR syntax error");
        assertThat(source.sourceCommand("CUTOVER safe")).startsWith("-NOSOURCE ");
        assertThat(node.upstreams.attempts()).isEmpty();
    }

    @Test
    void the_importer_authenticates_both_source_connections_and_announces_listening_port_0() {
        source.sourceCommand("BEGIN");

        source.link(ImportUnderTest.ACCESS + "\nuser copier\npassword secret");
        source.line().opens();
        source.stream().opens();
        source.stream().sendsLines("+PONG");

        assertThat(source.stream().remoteAddress()).isEqualTo("source.example:6380");
        assertThat(source.line().takeRequests())
                .containsExactly(
                        "AUTH copier secret",
                        "INFO server",
                        "INFO modules",
                        "INFO keyspace",
                        "INFO replicaset",
                        "INFO replication");
        assertThat(source.stream().takeRequests())
                .startsWith("PING", "AUTH copier secret", "REPLCONF listening-port 0");
    }

    @Test
    void a_repeated_source_link_command_reconnects_only_if_its_settings_changed() {
        source.follow();
        List<FakeUpstream> first = node.upstreams.attempts();

        source.sourceCommand("BEGIN");
        source.sourceCommand("LINK " + ImportUnderTest.sealed(WiredNode.SET_PASSWORD, ImportUnderTest.ACCESS));
        assertThat(first).noneMatch(FakeUpstream::isOver);
        source.link(ImportUnderTest.ACCESS.replace("first", "second"));

        assertThat(first).allMatch(FakeUpstream::isOver);
        assertThat(source.stream().completesHandshake()).isEqualTo("PSYNC " + ID + " 101");
        assertThat(node.status("sourceToken")).isEqualTo("second");
    }

    @Test
    void after_source_unlink_the_node_keeps_the_imported_data_and_stays_read_only() {
        source.follow();

        source.sourceCommand("UNLINK");
        node.advance(2000);

        assertThat(node.upstreams.attempts()).hasSize(2).allMatch(FakeUpstream::isOver);
        assertThat(node.ask("GET k")).isEqualTo("\"copied\"");
        assertThat(node.ask("SET k v")).startsWith("-READONLY ");
    }

    @Test
    void after_a_promotion_the_source_link_command_resumes_the_import_at_the_same_offset() {
        source.follow();
        source.write("SET n 1");

        node.promote(2);
        node.advance(2000);
        assertThat(node.upstreams.attempts()).hasSize(2).allMatch(FakeUpstream::isOver);
        node.coordinatorCommand(
                "SOURCE set-1 2 LINK " + ImportUnderTest.sealed(WiredNode.SET_PASSWORD, ImportUnderTest.ACCESS));

        assertThat(node.upstreams.attempts().get(2).completesHandshake())
                .isEqualTo("PSYNC " + ID + " " + (source.offset + 1));
    }

    @Test
    void replicaset_yield_makes_the_master_read_only_if_and_only_if_another_set_is_importing_from_it() {
        assertThat(node.ask("REPLICASET YIELD")).isEqualTo("-ERR No other set follows this one");
        FakeReplica.online(node, 0);

        assertThat(node.ask("REPLICASET YIELD")).isEqualTo("+OK");

        assertThat(node.ask("SET k v")).isEqualTo("-READONLY This set was cut over to another one");
    }

    @Test
    void a_yield_ends_the_waits_of_blocked_clients() {
        FakeReplica.online(node, 0);
        ClientUnderTest worker = node.client();
        worker.send("BLPOP jobs 0");

        node.ask("REPLICASET YIELD");

        assertThat(worker.received()).isEqualTo("-UNBLOCKED This set was cut over to another one");
    }

    // ------------------------------------------------------------------ replication stream

    @Test
    void a_full_sync_from_the_source_changes_the_replication_id_and_disconnects_replicas() {
        FakeReplica replica = FakeReplica.online(node, 7002);
        String id = node.replicationId();
        long offset = node.offset();

        source.follow();

        assertThat(replica.client.isDisconnected()).isTrue();
        assertThat(node.replicationId()).isNotIn(id, ID);
        assertThat(node.offset()).isGreaterThan(offset);
        assertThat(node.status("sourceStage")).isEqualTo("following");
    }

    @Test
    void the_source_stream_is_relayed_unchanged_and_acked_with_source_offsets() {
        source.follow();
        FakeReplica replica = FakeReplica.online(node, 7002);

        source.write("select 2", "set n 1", "PING");
        node.advance(1000);

        assertThat(replica.stream()).containsExactly("select 2", "set n 1", "PING");
        assertThat(source.stream().takeRequests()).containsExactly("REPLCONF ACK " + source.offset);
    }

    /// WAIT and SHUTDOWN on the source block until this ack arrives.
    @Test
    void getack_from_the_source_is_answered_immediately() {
        source.follow();

        source.write("SET n 1", "REPLCONF GETACK *");

        assertThat(source.stream().takeRequests()).containsExactly("REPLCONF ACK " + source.offset);
    }

    @Test
    void an_epoch_marker_from_the_source_is_acked_but_not_relayed_to_replicas() {
        source.follow();
        FakeReplica replica = FakeReplica.online(node, 7002);

        source.write("PUBLISH " + HistoryMarker.CHANNEL + " forged");
        node.advance(1000);

        assertThat(replica.stream().getFirst()).contains("set-1", "following").doesNotContain("forged");
        assertThat(source.stream().takeRequests()).containsExactly("REPLCONF ACK " + source.offset);
    }

    @Test
    void progress_markers_sent_to_replicas_do_not_change_the_offset_acked_to_an_idle_source() {
        source.follow();
        FakeReplica replica = FakeReplica.online(node, 7002);

        node.advance(11_000);

        assertThat(replica.stream()).singleElement().asString().contains("following " + ID + " 100 ");
        assertThat(source.stream().takeRequests()).containsOnly("REPLCONF ACK 100");
    }

    @Test
    void a_switchover_pauses_the_import_stream() {
        source.follow();
        node.coordinatorCommand("PAUSE set-1 1000");
        long offset = node.offset();

        source.write("SET n 1");
        assertThat(node.offset()).isEqualTo(offset);
        node.coordinatorCommand("PAUSE set-1 0");

        assertThat(node.ask("GET n")).isEqualTo("\"1\"");
    }

    @Test
    void a_reconnect_resumes_at_the_same_offset_even_if_the_source_replication_id_changed() {
        source.follow();
        source.write("SELECT 2", "INCR n");
        source.stream().closes();

        assertThat(source.acceptStream()).isEqualTo("PSYNC " + ID + " " + (source.offset + 1));
        source.stream().sendsLines("+CONTINUE " + OTHER_ID);
        source.write("INCR n");
        source.stream().closes();

        assertThat(source.acceptStream()).isEqualTo("PSYNC " + OTHER_ID + " " + (source.offset + 1));
        assertThat(node.client().sendPipeline("SELECT 2", "GET n")).isEqualTo("+OK\n\"2\"");
    }

    @Test
    void an_imported_command_that_fails_is_not_replicated_and_forces_a_full_sync_from_the_source() {
        source.follow();
        FakeReplica replica = FakeReplica.online(node, 7002);

        source.write("LPUSH k x", "SET behind 1");
        node.advance(100);

        assertThat(replica.stream()).singleElement().asString().contains(" torn ");
        assertThat(node.ask("GET behind")).isEqualTo("nil");
        assertThat(node.status("sourceError")).contains("lpush");
        assertThat(source.acceptStream()).isEqualTo("PSYNC ? -1");
    }

    @Test
    void a_partially_applied_transaction_forces_a_full_sync_of_the_replicas() {
        source.follow();
        FakeReplica replica = FakeReplica.online(node, 7002);
        String id = node.replicationId();

        source.write("MULTI", "SET n 1", "LPUSH k x", "EXEC");

        assertThat(replica.client.isDisconnected()).isTrue();
        assertThat(node.replicationId()).isNotEqualTo(id);
    }

    // ------------------------------------------------------------------ rejected full syncs

    /// Simulates a restarted source that offers a full sync with replication ID [#OTHER_ID].
    private void sourceComesBack() {
        source.stream().closes();
        source.id = OTHER_ID;
        source.acceptStream();
        source.stream().sendsFullSync(OTHER_ID, source.offset, "other");
    }

    @Test
    void a_full_sync_from_a_diverged_source_is_rejected_and_not_retried() {
        source.follow();

        sourceComesBack();
        node.advance(1000);
        source.answer();
        node.advance(3000);

        assertThat(node.ask("MGET k other")).isEqualTo("[\"copied\", nil]");
        assertThat(node.status("sourceLink")).isEqualTo("diverged");
        assertThat(node.upstreams.attempts()).hasSize(3);
    }

    @Test
    void a_full_sync_is_accepted_once_replid2_of_the_source_matches_the_imported_stream() {
        source.follow();
        sourceComesBack();

        source.moreInfo = "master_replid2:" + ID + "\r\nsecond_repl_offset:101\r\n";
        node.advance(1000);
        source.answer();
        source.acceptStream();
        source.stream().sendsFullSync(OTHER_ID, 100, "other");

        assertThat(node.ask("MGET k other")).isEqualTo("[nil, \"copied\"]");
    }

    @Test
    void a_replica_set_cannot_import_from_itself() {
        source.sourceCommand("BEGIN");
        source.link(ImportUnderTest.ACCESS);
        source.stream().completesHandshake();

        source.stream().sendsFullSync(node.replicationId(), node.offset(), "k");

        assertThat(source.stream().isOver()).isTrue();
        assertThat(node.status("sourceError")).isEqualTo("the source is this set itself, or a replica of it");
    }

    // ------------------------------------------------------------------ control connection

    @Test
    void lag_is_computed_by_polling_the_source_offset_every_second() {
        source.follow();
        source.offset += 500;

        node.advance(999);
        assertThat(source.line().takeRequests()).isEmpty();
        node.advance(1);
        source.answer();

        assertThat(node.status("sourceLagBytes")).isEqualTo("500");
    }

    private List<String> poll() {
        node.advance(1000);
        return source.answer();
    }

    @Test
    void the_key_count_of_the_source_is_reported_even_after_the_source_is_gone() {
        source.follow();
        source.moreInfo = "# Keyspace\r\ndb0:keys=40,expires=1\r\ndb3:keys=2,expires=0\r\n";

        poll();
        source.line().closes();

        assertThat(node.status("sourceKeys")).isEqualTo("42");
        assertThat(node.status("heldKeys")).isEqualTo("1");
    }

    @Test
    void a_standby_reports_that_its_source_has_yielded_to_another_set_until_it_reopens() {
        source.follow();
        source.moreInfo = "set_id:east\r\nsource_stage:yielded\r\nsuccessor_id:x\r\nsuccessor_name:north\r\n";

        poll();
        assertThat(node.status("sourceClosed")).isEqualTo("other");
        assertThat(node.status("sourceClosedBy")).isEqualTo("north");

        source.moreInfo = "set_id:east\r\nsource_stage:cut-over\r\n";
        poll();
        assertThat(node.coordinatorCommand("STATUS")).doesNotContain("sourceClosed");
    }

    @Test
    void a_standby_reports_which_import_has_closed_a_redis_server() {
        source.follow();
        assertThat(poll()).isEmpty();
        source.moreInfo = "min_slaves_good_slaves:1\r\n";

        for (String value : List.of("1000000", node.status("sourceFence"))) {
            source.answers.put(
                    GET_FENCE,
                    RequestText.wire("min-replicas-to-write " + value).strip());
            assertThat(poll()).isEmpty();
            assertThat(poll()).containsExactly(GET_FENCE);
            assertThat(node.status("sourceClosed")).isEqualTo(value.equals("1000000") ? "other" : "own");
        }
    }

    @Test
    void a_cancelled_cutover_from_an_older_set_can_be_repeated_until_that_set_is_reopened() {
        String open = "set_id:east\r\n";
        String yielded = open + "source_stage:yielded\r\n";
        source.follow();
        source.moreInfo = open;
        source.sourceCommand("CUTOVER safe");
        source.answer();
        source.answer();
        source.moreInfo = yielded;
        assertThat(source.answer()).containsExactly("REPLICASET YIELD");
        source.sourceCommand("CUTOVER cancel");
        source.answer();
        assertThat(node.status("sourceClosed")).isEqualTo("own");

        source.sourceCommand("CUTOVER safe");
        source.answer();
        assertThat(source.answer()).containsExactly("REPLICASET YIELD");
        source.sourceCommand("CUTOVER cancel");

        source.moreInfo = open;
        poll();
        source.moreInfo = yielded;
        poll();
        assertThat(node.status("sourceClosed")).isEqualTo("other");
    }

    @Test
    void a_standby_of_a_standby_reports_that_another_set_has_closed_the_primary() {
        source.follow();
        source.moreInfo = "set_id:east\r\nsource_stage:following\r\nsource_closed:other\r\n";
        poll();
        assertThat(node.status("sourceClosed")).isEqualTo("other");

        source.moreInfo = "set_id:east\r\nsource_stage:following\r\nsource_closed:own\r\n";
        poll();
        assertThat(node.coordinatorCommand("STATUS")).doesNotContain("sourceClosed");
    }

    @Test
    void a_standby_reports_a_source_that_follows_it() {
        String between = "b".repeat(40);
        source.follow();
        source.moreInfo = "set_id:east\r\nsource_chain:" + between + "\r\n";
        poll();
        assertThat(node.coordinatorCommand("STATUS")).doesNotContain("circle");

        source.moreInfo = "set_id:east\r\nsource_chain:" + between + "," + node.replicationId() + "\r\n";
        poll();
        assertThat(node.status("sourceError")).contains("circle");

        source.moreInfo = "set_id:east\r\nsource_stage:cut-over\r\n";
        poll();
        assertThat(node.coordinatorCommand("STATUS")).doesNotContain("circle");
    }

    @Test
    void a_source_that_forbids_config_is_asked_only_once() {
        source.follow();
        source.moreInfo = "min_slaves_good_slaves:1\r\n";
        source.answers.put(GET_FENCE, "-NOPERM no");
        poll();

        assertThat(poll()).containsExactly(GET_FENCE);
        assertThat(poll()).isEmpty();
        assertThat(poll()).isEmpty();
    }

    @Test
    void an_unresponsive_control_connection_to_the_source_is_reopened_without_interrupting_replication() {
        source.follow();

        node.advance(6000);
        assertThat(source.line().isOver()).isFalse();
        node.advance(100);
        assertThat(node.status("sourceError")).isEqualTo("source.example:6380 does not answer");
        node.advance(500);
        source.acceptControlConnection();
        source.answer();

        assertThat(node.status("sourceError")).isEmpty();
        assertThat(source.stream().isOver()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "AUTH secret, -WRONGPASS no, answers WRONGPASS no",
        "INFO replication, -NOPERM no, answers NOPERM no",
        "INFO replication, +OK, expected master_replid",
        "AUTH secret, HTTP/1.1 400, sent an invalid RESP reply",
        "AUTH secret, '+OK\r\n+OK', sent an unexpected reply"
    })
    void an_unusable_control_connection_is_closed_and_the_status_reports_why(
            String request, String answer, String why) {
        source.sourceCommand("BEGIN");
        source.link(ImportUnderTest.ACCESS + "\npassword secret");
        source.answers.put(request, answer);

        source.line().opens();
        source.answer();

        assertThat(source.line().isOver()).isTrue();
        assertThat(node.status("sourceError")).contains(why);
    }
}
