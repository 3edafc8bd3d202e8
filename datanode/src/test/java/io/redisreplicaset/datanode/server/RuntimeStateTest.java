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
                .filter(line -> line.startsWith(RECORD) && !line.startsWith(RECORD + "time "))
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
    void changes_to_the_script_cache_and_to_notify_keyspace_events_are_replicated_once() {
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
    void replicated_config_set_and_script_load_wait_for_the_quorum() {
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
    void runtime_state_changes_are_not_replicated_until_a_switchover_pause_ends() {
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
    void replication_of_the_script_cache_is_rate_limited_when_eval_sends_many_distinct_scripts() {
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
    void a_promoted_replica_sends_expired_events_using_the_replicated_setting() {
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
    void script_flush_on_the_master_clears_the_script_cache_of_a_replica() {
        receive("script-load", "return 1");
        ask("SCRIPT", "LOAD", "return 2");
        String exists = "SCRIPT EXISTS " + digest("return 1") + " " + digest("return 2");
        assertThat(node.ask(exists)).isEqualTo("[:1, :1]");

        receive("script-flush", "");

        assertThat(node.ask(exists)).isEqualTo("[:0, :0]");
    }

    @Test
    void a_client_cannot_inject_replicated_state_through_replconf() {
        node.promote(1);

        ask("REPLCONF", "GETACK", "*", "replicaset-events", "AKE,");

        assertThat(events()).isEmpty();
    }

    @Test
    void a_newly_configured_notify_keyspace_events_value_discards_the_value_from_config_set() {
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
    void a_replica_applies_replicated_notify_keyspace_events_only_if_it_is_configured_like_its_master() {
        receive("events", "xE,gK");
        assertThat(events()).isEmpty();

        node.engine.core.dataset().runtimeState().eventsConfigured("gK");
        assertThat(events()).isEqualTo("xE");
    }

    @Test
    void promotion_replaces_a_local_notify_keyspace_events_value_with_the_replicated_value() {
        receive("events", "xE,");
        node.ask("CONFIG SET notify-keyspace-events Kg");
        receive("events", "xE,");
        assertThat(events()).isEqualTo("gK");

        node.promote(1);

        assertThat(events()).isEqualTo("xE");
    }

    @Test
    void promotion_replicates_the_local_notify_keyspace_events_value_if_none_was_received() {
        node.ask("CONFIG SET notify-keyspace-events Kg");
        node.promote(1);

        assertThat(records(attach())).containsExactly("events gK,");
    }

    @Test
    void a_notify_keyspace_events_change_during_an_import_is_replicated_when_the_import_ends() {
        node.promote(1);
        node.coordinatorCommand("SOURCE set-1 1 BEGIN");
        ClientUnderTest replica = attach();

        assertThat(node.ask("CONFIG SET notify-keyspace-events Ex")).isEqualTo("+OK");
        assertThat(records(replica)).isEmpty();

        node.coordinatorCommand("SOURCE set-1 1 END");
        assertThat(records(replica)).containsExactly("events xE,");
    }

    @Test
    void a_standalone_node_neither_replicates_nor_applies_runtime_state() {
        node = WiredNode.standalone(directory);

        receive("events", "xE,");
        assertThat(events()).isEmpty();

        long offset = node.offset();
        node.ask("CONFIG SET notify-keyspace-events Ex");
        ask("SCRIPT", "LOAD", "return 1");
        assertThat(node.offset()).isEqualTo(offset);
    }

    @Test
    void status_lists_changed_settings_and_users_until_they_are_reverted() {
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
