package io.redisreplicaset.datanode.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.script.ScriptEngine;
import io.redisreplicaset.datanode.script.ScriptSources;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the replication of `notify-keyspace-events` and scripts within a set, in virtual time. `RuntimeStateIT` uses
/// real processes.
final class RuntimeStateTest {
    private static final String RECORD = "REPLCONF GETACK * replicaset-";
    private static final String OTHER_VOTER = "b".repeat(40);

    @TempDir
    private Path directory;

    private WiredNode node;

    @BeforeEach
    void start() {
        node = WiredNode.member(directory, "cache-0", "repl-backlog-size 8mb", "repl-ping-replica-period 3600");
    }

    /// A replica that receives the stream from the current offset on.
    private ClientUnderTest attach() {
        ClientUnderTest replica = node.client();
        replica.send("PSYNC " + node.replicationId() + " " + (node.offset() + 1));
        node.runUntilIdle();
        replica.receivedBytes();
        return replica;
    }

    private List<String> records(ClientUnderTest replica) {
        node.advance(200);
        return RequestText.lines(replica.receivedBytes().getBytes(ISO_8859_1)).stream()
                .filter(line -> line.startsWith(RECORD))
                .map(line -> line.substring(RECORD.length()))
                .toList();
    }

    private void receive(String name, String value) {
        node.engine.fromUpstream("REPLCONF", "GETACK", "*", "replicaset-" + name, value);
    }

    private String events() {
        return node.ask("CONFIG GET notify-keyspace-events").replaceAll(".*, \"(.*)\"]", "$1");
    }

    private String ask(String... words) {
        ClientUnderTest client = node.client();
        String atOnce = client.send(words);
        node.runUntilIdle();
        return atOnce + client.received();
    }

    private static String digest(String script) {
        return ScriptEngine.digest(script.getBytes(ISO_8859_1));
    }

    @Test
    void each_change_on_the_master_is_replicated_once() {
        node.promote(1);
        ClientUnderTest replica = attach();

        for (int i = 0; i < 2; i++) {
            node.ask("CONFIG SET notify-keyspace-events Egx");
            ask("SCRIPT", "LOAD", "return 1");
            ask("EVAL", "return 2", "0");
            ask("EVAL", "return 1", "0");
        }
        node.ask("CONFIG SET notify-keyspace-events bad!");
        ask("SCRIPT", "LOAD", "no Lua");
        node.ask("SCRIPT FLUSH");
        ask("CONFIG", "SET", "notify-keyspace-events", "");

        assertThat(records(replica))
                .containsExactly(
                        "events gxE,", "script-load return 1", "script-eval return 2", "script-flush ", "events ");
        assertThat(node.ask("SCRIPT EXISTS " + digest("return 1"))).isEqualTo("[:0]");
    }

    @Test
    void the_reply_waits_for_the_quorum() {
        node.promote(1, OTHER_VOTER);
        node.ackedBy(OTHER_VOTER, 1);
        ClientUnderTest setter = node.client();
        ClientUnderTest loader = node.client();

        assertThat(setter.send("CONFIG SET notify-keyspace-events Ex")).isEmpty();
        assertThat(loader.send("SCRIPT", "LOAD", "return 1")).isEmpty();
        assertThat(node.client().send("CONFIG SET timeout 100")).isEqualTo("+OK");
        node.ackedBy(OTHER_VOTER, 1);

        assertThat(setter.received()).isEqualTo("+OK");
        assertThat(loader.received()).contains(digest("return 1"));
    }

    @Test
    void the_stream_stands_still_during_a_switchover() {
        node.promote(1);
        ClientUnderTest replica = attach();
        node.coordinatorCommand("PAUSE set-1 10000");
        long offset = node.offset();
        ClientUnderTest setter = node.client();

        assertThat(setter.send("CONFIG SET notify-keyspace-events Ex")).isEmpty();
        assertThat(ask("SCRIPT", "LOAD", "return 1")).isEmpty();
        assertThat(ask("EVAL_RO", "return 2", "0")).isEqualTo(":2");
        node.advance(500);
        assertThat(node.offset()).isEqualTo(offset);

        node.coordinatorCommand("PAUSE set-1 0");
        assertThat(setter.received()).isEqualTo("+OK");
        ask("EVAL_RO", "return 2", "0");
        assertThat(records(replica)).containsExactly("events xE,", "script-load return 1", "script-eval return 2");
    }

    @Test
    void one_off_scripts_add_a_bounded_amount_to_the_stream() {
        node.promote(1);
        long offset = node.offset();
        String comment = " --" + "x".repeat(100_000);

        for (int i = 0; i < 30; i++) {
            ask("EVAL", "return " + i + comment, "0");
        }
        assertThat(node.offset() - offset).isBetween(100_000L, (long) ScriptSources.MAX_BYTES);

        node.advance(60_000);
        ClientUnderTest replica = attach();
        ask("EVAL", "return 30" + comment, "0");
        assertThat(records(replica)).hasSize(1);
    }

    @Test
    void a_new_master_reports_an_expiry_before_any_client_has_set_anything() {
        receive("events", "xE,");
        node.engine.fromUpstream("SET", "session", "1", "PX", "1000");
        node.promote(1);
        ClientUnderTest listener = node.client();
        listener.send("SUBSCRIBE __keyevent@0__:expired");

        node.advance(2000);

        assertThat(listener.received()).contains("session");
    }

    @Test
    void a_replicated_script_keeps_its_flags_and_the_permissions_of_its_caller() {
        String reader = "#!lua flags=no-writes\nreturn redis.call('SET', 'a', 1)";
        String writer = "#!lua\nreturn redis.call('SET', 'a', 1)";
        receive("script-load", reader);
        receive("script-eval", writer);
        node.promote(1);

        node.coordinatorCommand("PAUSE set-1 10000");
        assertThat(node.ask("EVALSHA " + digest(reader) + " 0")).contains("Write commands are not allowed");
        node.coordinatorCommand("PAUSE set-1 0");
        node.ask("ACL SETUSER app on nopass ~* +evalsha");
        ClientUnderTest app = node.client();
        app.send("AUTH app any");
        app.send("EVALSHA " + digest(writer) + " 0");
        node.runUntilIdle();
        assertThat(app.received()).contains("no permissions to run the 'set' command");
        assertThat(node.ask("EVALSHA " + digest(writer) + " 0")).isEqualTo("+OK");
    }

    @Test
    void a_flush_on_the_master_also_empties_the_cache_of_a_replica() {
        receive("script-load", "return 1");
        ask("SCRIPT", "LOAD", "return 2");
        String exists = "SCRIPT EXISTS " + digest("return 1") + " " + digest("return 2");
        assertThat(node.ask(exists)).isEqualTo("[:1, :1]");

        receive("script-flush", "");

        assertThat(node.ask(exists)).isEqualTo("[:0, :0]");
    }

    @Test
    void a_client_cannot_send_a_record() {
        node.promote(1);

        ask("REPLCONF", "GETACK", "*", "replicaset-events", "AKE,");

        assertThat(events()).isEmpty();
    }

    @Test
    void a_later_change_of_the_configuration_wins_for_good() {
        node.promote(1);
        node.ask("CONFIG SET notify-keyspace-events Ex");
        ClientUnderTest replica = attach();

        node.engine.core.dataset().runtimeState().eventsConfigured("gK");
        assertThat(events()).isEqualTo("gK");
        assertThat(records(replica)).containsExactly("events ");

        node.engine.core.dataset().runtimeState().eventsConfigured("");
        assertThat(events()).isEmpty();
    }

    @Test
    void a_value_that_was_set_under_another_configuration_does_not_apply() {
        receive("events", "xE,gK");
        assertThat(events()).isEmpty();

        node.engine.core.dataset().runtimeState().eventsConfigured("gK");
        assertThat(events()).isEqualTo("xE");
    }

    @Test
    void at_a_promotion_the_value_of_the_set_replaces_a_local_one() {
        receive("events", "xE,");
        node.ask("CONFIG SET notify-keyspace-events Kg");
        receive("events", "xE,");
        assertThat(events()).isEqualTo("gK");

        node.promote(1);

        assertThat(events()).isEqualTo("xE");
    }

    @Test
    void a_local_value_becomes_that_of_a_set_which_has_none() {
        node.ask("CONFIG SET notify-keyspace-events Kg");
        node.promote(1);

        assertThat(records(attach())).containsExactly("events gK,");
    }

    @Test
    void a_value_set_during_an_import_is_replicated_after_it() {
        node.promote(1);
        node.coordinatorCommand("SOURCE set-1 1 BEGIN");
        ClientUnderTest replica = attach();

        assertThat(node.ask("CONFIG SET notify-keyspace-events Ex")).isEqualTo("+OK");
        assertThat(records(replica)).isEmpty();

        node.coordinatorCommand("SOURCE set-1 1 END");
        assertThat(records(replica)).containsExactly("events xE,");
    }

    @Test
    void a_standalone_data_node_neither_sends_nor_applies_records() {
        node = WiredNode.standalone(directory);

        receive("events", "xE,");
        assertThat(events()).isEmpty();

        long offset = node.offset();
        node.ask("CONFIG SET notify-keyspace-events Ex");
        ask("SCRIPT", "LOAD", "return 1");
        assertThat(node.offset()).isEqualTo(offset);
    }

    @Test
    void other_changes_are_in_the_status_by_name_until_they_are_undone() {
        node.promote(1);

        node.ask("CONFIG SET timeout 4711 hz 10 masterauth hunter2 notify-keyspace-events Ex");
        node.ask("CONFIG SET maxmemory-policy nonsense");
        node.ask("ACL SETUSER app on >hunter2 ~secret:*");
        assertThat(node.coordinatorCommand("STATUS"))
                .contains("\"runtimeSettings\", [\"masterauth\", \"timeout\"], \"runtimeUsers\", [\"app\"]")
                .doesNotContain("hunter2", "secret:");

        node.ask("CONFIG SET timeout 5");
        node.ask("CONFIG SET timeout 0");
        node.ask("ACL DELUSER app");
        assertThat(node.coordinatorCommand("STATUS"))
                .contains("\"runtimeSettings\", [\"masterauth\"], \"runtimeUsers\", []");
    }
}
