package io.redisreplicaset.datanode.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.engine.replica.FakeUpstream;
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
    void data_are_given_up_only_by_their_name_and_stay_until_the_copy_is_whole() {
        node.ask("SET own 1");

        assertThat(source.order("BEGIN")).startsWith("-HOLDSDATA ");
        assertThat(source.order("REPLACE 00000000")).startsWith("-OTHERDATA ");
        assertThat(node.ask("SET own 2")).isEqualTo("+OK");
        source.order("REPLACE " + dataName());
        source.link(ImportUnderTest.ACCESS);
        source.stream().shakesHands();
        String snapshot = FakeUpstream.snapshotWith("k");
        source.stream().says("+FULLRESYNC " + ID + " 100", "$" + snapshot.length());
        source.stream().sends(snapshot.substring(0, 20));

        assertThat(node.ask("SET own 3")).startsWith("-READONLY ");
        assertThat(node.ask("MGET own k")).isEqualTo("[\"2\", nil]");
        source.stream().sends(snapshot.substring(20));
        assertThat(node.ask("MGET own k")).isEqualTo("[nil, \"copied\"]");
    }

    @Test
    void an_order_that_is_foreign_or_unfit_connects_to_nobody() {
        source.order("BEGIN");
        String good = ImportUnderTest.sealed(WiredNode.SET_PASSWORD, ImportUnderTest.ACCESS);

        assertThat(node.order("SOURCE set-1 2 LINK " + good)).startsWith("-NOTMASTER ");
        assertThat(source.order("LINK " + ImportUnderTest.sealed("another", ImportUnderTest.ACCESS)))
                .startsWith("-ERR the source's connection settings are not sealed");
        assertThat(source.order("LINK " + ImportUnderTest.sealed(WiredNode.SET_PASSWORD, "host h\nport 0")))
                .startsWith("-BADSOURCE port");
        assertThat(source.order("LINK")).isEqualTo("-ERR syntax error");
        assertThat(source.order("CUTOVER safe")).startsWith("-NOSOURCE ");
        assertThat(node.upstreams.attempts()).isEmpty();
    }

    @Test
    void both_connections_log_in_and_the_stream_names_no_port_that_a_sentinel_could_promote() {
        source.order("BEGIN");

        source.link(ImportUnderTest.ACCESS + "\nuser copier\npassword secret");
        source.line().opens();
        source.stream().opens();
        source.stream().says("+PONG");

        assertThat(source.stream().remoteAddress()).isEqualTo("source.example:6380");
        assertThat(source.line().heard()).containsExactly("AUTH copier secret", "INFO replicaset", "INFO replication");
        assertThat(source.stream().heard()).startsWith("PING", "AUTH copier secret", "REPLCONF listening-port 0");
    }

    @Test
    void the_same_orders_again_change_nothing_and_another_access_goes_on_over_new_connections() {
        source.follow();
        List<FakeUpstream> first = node.upstreams.attempts();

        source.order("BEGIN");
        source.order("LINK " + ImportUnderTest.sealed(WiredNode.SET_PASSWORD, ImportUnderTest.ACCESS));
        assertThat(first).noneMatch(FakeUpstream::isOver);
        source.link(ImportUnderTest.ACCESS.replace("first", "second"));

        assertThat(first).allMatch(FakeUpstream::isOver);
        assertThat(source.stream().shakesHands()).isEqualTo("PSYNC " + ID + " 101");
        assertThat(node.status("sourceToken")).isEqualTo("second");
    }

    @Test
    void without_its_link_the_set_keeps_its_data_and_stays_closed() {
        source.follow();

        source.order("UNLINK");
        node.pass(2000);

        assertThat(node.upstreams.attempts()).hasSize(2).allMatch(FakeUpstream::isOver);
        assertThat(node.ask("GET k")).isEqualTo("\"copied\"");
        assertThat(node.ask("SET k v")).startsWith("-READONLY ");
    }

    @Test
    void a_later_mastership_waits_to_be_told_the_way_again_and_goes_on_from_the_same_place() {
        source.follow();
        source.write("SET n 1");

        node.promote(2);
        node.pass(2000);
        assertThat(node.upstreams.attempts()).hasSize(2).allMatch(FakeUpstream::isOver);
        node.order("SOURCE set-1 2 LINK " + ImportUnderTest.sealed(WiredNode.SET_PASSWORD, ImportUnderTest.ACCESS));

        assertThat(node.upstreams.attempts().get(2).shakesHands()).isEqualTo("PSYNC " + ID + " " + (source.offset + 1));
    }

    @Test
    void a_set_yields_its_writes_only_while_somebody_follows_it() {
        assertThat(node.ask("REPLICASET YIELD")).isEqualTo("-ERR No other set follows this one");
        FakeReplica.online(node, 0);

        assertThat(node.ask("REPLICASET YIELD")).isEqualTo("+OK");

        assertThat(node.ask("SET k v")).isEqualTo("-READONLY This set was cut over to another one");
    }

    // ------------------------------------------------------------------ replication stream

    @Test
    void a_copy_of_the_source_begins_another_history_which_the_replicas_must_copy_in_turn() {
        FakeReplica replica = FakeReplica.online(node, 7002);
        String id = node.replicationId();
        long offset = node.offset();

        source.follow();

        assertThat(replica.client.isGone()).isTrue();
        assertThat(node.replicationId()).isNotIn(id, ID);
        assertThat(node.offset()).isGreaterThan(offset);
        assertThat(node.status("sourceStage")).isEqualTo("following");
    }

    @Test
    void the_stream_reaches_the_replicas_as_it_is_and_is_acked_in_the_offsets_of_the_source() {
        source.follow();
        FakeReplica replica = FakeReplica.online(node, 7002);

        source.write("select 2", "set n 1", "PING");
        node.pass(1000);

        assertThat(replica.stream()).containsExactly("select 2", "set n 1", "PING");
        assertThat(source.stream().heard()).containsExactly("REPLCONF ACK " + source.offset);
    }

    /// WAIT and SHUTDOWN on the source block until this ack arrives.
    @Test
    void a_source_that_asks_for_an_ack_gets_it_at_once() {
        source.follow();

        source.write("SET n 1", "REPLCONF GETACK *");

        assertThat(source.stream().heard()).containsExactly("REPLCONF ACK " + source.offset);
    }

    @Test
    void a_marker_in_the_stream_is_counted_but_replaced_by_one_of_this_set() {
        source.follow();
        FakeReplica replica = FakeReplica.online(node, 7002);

        source.write("PUBLISH " + HistoryMarker.CHANNEL + " forged");
        node.pass(1000);

        assertThat(replica.stream().getFirst()).contains("set-1", "following").doesNotContain("forged");
        assertThat(source.stream().heard()).containsExactly("REPLCONF ACK " + source.offset);
    }

    @Test
    void while_the_source_is_silent_the_replicas_hear_markers_which_do_not_shift_the_place_in_it() {
        source.follow();
        FakeReplica replica = FakeReplica.online(node, 7002);

        node.pass(11_000);

        assertThat(replica.stream()).singleElement().asString().contains("following " + ID + " 100 ");
        assertThat(source.stream().heard()).containsOnly("REPLCONF ACK 100");
    }

    @Test
    void a_switchover_holds_the_stream() {
        source.follow();
        node.order("PAUSE set-1 1000");
        long offset = node.offset();

        source.write("SET n 1");
        assertThat(node.offset()).isEqualTo(offset);
        node.order("PAUSE set-1 0");

        assertThat(node.ask("GET n")).isEqualTo("\"1\"");
    }

    @Test
    void a_lost_stream_goes_on_where_it_was_also_under_the_id_of_another_master_of_the_source() {
        source.follow();
        source.write("SELECT 2", "INCR n");
        source.stream().closes();

        assertThat(source.acceptStream()).isEqualTo("PSYNC " + ID + " " + (source.offset + 1));
        source.stream().says("+CONTINUE " + OTHER_ID);
        source.write("INCR n");
        source.stream().closes();

        assertThat(source.acceptStream()).isEqualTo("PSYNC " + OTHER_ID + " " + (source.offset + 1));
        assertThat(node.client().sendTogether("SELECT 2", "GET n")).isEqualTo("+OK\n\"2\"");
    }

    @Test
    void a_command_that_fails_here_reaches_no_replica_and_only_a_copy_leads_on() {
        source.follow();
        FakeReplica replica = FakeReplica.online(node, 7002);

        source.write("LPUSH k x", "SET behind 1");
        node.pass(100);

        assertThat(replica.stream()).singleElement().asString().contains(" torn ");
        assertThat(node.ask("GET behind")).isEqualTo("nil");
        assertThat(node.status("sourceError")).contains("lpush");
        assertThat(source.acceptStream()).isEqualTo("PSYNC ? -1");
    }

    @Test
    void half_a_transaction_makes_the_replicas_copy_the_data_as_they_are() {
        source.follow();
        FakeReplica replica = FakeReplica.online(node, 7002);
        String id = node.replicationId();

        source.write("MULTI", "SET n 1", "LPUSH k x", "EXEC");

        assertThat(replica.client.isGone()).isTrue();
        assertThat(node.replicationId()).isNotEqualTo(id);
    }

    // ------------------------------------------------------------------ rejected full syncs

    /// Simulates a restarted source that offers a full sync with replication ID [#OTHER_ID].
    private void sourceComesBack() {
        source.stream().closes();
        source.id = OTHER_ID;
        source.acceptStream();
        source.stream().givesCopy(OTHER_ID, source.offset, "other");
    }

    @Test
    void a_source_that_comes_back_with_another_history_replaces_nothing_and_is_not_asked_for_more_copies() {
        source.follow();

        sourceComesBack();
        node.pass(1000);
        source.answer();
        node.pass(3000);

        assertThat(node.ask("MGET k other")).isEqualTo("[\"copied\", nil]");
        assertThat(node.status("sourceLink")).isEqualTo("diverged");
        assertThat(node.upstreams.attempts()).hasSize(3);
    }

    @Test
    void its_copy_is_taken_once_it_has_told_that_it_went_on_from_what_the_set_holds() {
        source.follow();
        sourceComesBack();

        source.moreInfo = "master_replid2:" + ID + "\r\nsecond_repl_offset:101\r\n";
        node.pass(1000);
        source.answer();
        source.acceptStream();
        source.stream().givesCopy(OTHER_ID, 100, "other");

        assertThat(node.ask("MGET k other")).isEqualTo("[nil, \"copied\"]");
    }

    @Test
    void a_set_does_not_copy_itself() {
        source.order("BEGIN");
        source.link(ImportUnderTest.ACCESS);
        source.stream().shakesHands();

        source.stream().givesCopy(node.replicationId(), node.offset(), "k");

        assertThat(source.stream().isOver()).isTrue();
        assertThat(node.status("sourceError")).isEqualTo("the source is this set itself, or a replica of it");
    }

    // ------------------------------------------------------------------ control connection

    @Test
    void the_source_is_asked_each_second_how_far_it_is_and_that_is_the_lag() {
        source.follow();
        source.offset += 500;

        node.pass(999);
        assertThat(source.line().heard()).isEmpty();
        node.pass(1);
        source.answer();

        assertThat(node.status("sourceLagBytes")).isEqualTo("500");
    }

    @Test
    void a_line_that_does_not_answer_is_replaced_while_the_stream_flows() {
        source.follow();

        node.pass(6000);
        assertThat(source.line().isOver()).isFalse();
        node.pass(100);
        assertThat(node.status("sourceError")).isEqualTo("source.example:6380 does not answer");
        node.pass(500);
        source.acceptLine();
        source.answer();

        assertThat(node.status("sourceError")).isEmpty();
        assertThat(source.stream().isOver()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "AUTH secret, -WRONGPASS no, answers WRONGPASS no",
        "INFO replication, -NOPERM no, answers NOPERM no",
        "INFO replication, +OK, wanted master_replid",
        "AUTH secret, HTTP/1.1 400, sent an invalid RESP reply",
        "AUTH secret, '+OK\r\n+OK', sent an unexpected reply"
    })
    void a_line_that_is_of_no_use_is_closed_and_the_status_tells_why(String request, String answer, String why) {
        source.order("BEGIN");
        source.link(ImportUnderTest.ACCESS + "\npassword secret");
        source.answers.put(request, answer);

        source.line().opens();
        source.answer();

        assertThat(source.line().isOver()).isTrue();
        assertThat(node.status("sourceError")).contains(why);
    }
}
