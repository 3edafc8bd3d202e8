package io.redisreplicaset.datanode.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how an import identifies its source, and applies only the commands that mean the same here.
final class SourceDialectTest {
    private static final String REDIS = "redis_version:8.8.0";
    private static final String VALKEY = "redis_version:7.2.4\r\nvalkey_version:9.1.0";
    private static final String CAPACITY = "bf-initial-size";

    private final ImportUnderTest source;
    private final WiredNode node;

    SourceDialectTest(@TempDir Path directory) {
        source = new ImportUnderTest(directory);
        node = source.node;
        source.runs(REDIS, "bf", 80800);
        setting("bf-error-rate", "0.01");
        setting(CAPACITY, "100");
        setting("bf-expansion-factor", "2");
    }

    private void setting(String name, String value) {
        source.answers.put(
                "CONFIG GET " + name, RequestText.wire(name + " " + value).strip());
    }

    private void poll() {
        node.advance(1000);
        source.answer();
    }

    private void failOverTo(String infoServer, String module, int version) {
        source.stream().closes();
        source.id = "b".repeat(40);
        source.runs(infoServer, module, version);
        source.acceptStream();
        source.stream().sendsLines("+CONTINUE " + source.id);
    }

    private void assertNeedsFullSync() {
        node.advance(100);
        assertThat(source.acceptStream()).isEqualTo("PSYNC ? -1");
    }

    @Test
    void the_commands_of_a_source_with_our_defaults_are_applied() {
        source.follow();

        source.write("BF.ADD f a");

        assertThat(node.ask("BF.EXISTS f a")).isEqualTo(":1");
        assertThat(node.coordinatorCommand("STATUS")).doesNotContain("sourceWarning");
    }

    @Test
    void a_refused_command_is_neither_applied_nor_forwarded_and_neither_is_its_transaction() {
        source.runs(VALKEY, "bf", 10000);
        source.follow();
        FakeReplica replica = FakeReplica.online(node, 7002);

        source.write("MULTI", "SET partial 1", "BF.ADD f a", "EXEC");

        assertThat(node.ask("EXISTS partial f")).isEqualTo(":0");
        assertThat(replica.stream()).singleElement().asString().contains(" torn ");
        assertThat(node.status("sourceError")).contains("'bf.add'", "another hash function");
        assertNeedsFullSync();

        source.stream().sendsFullSync(source.id, source.offset, "k");
        assertThat(node.status("sourceError")).isEmpty();
        assertThat(node.status("sourceWarning")).contains("the last full sync was needed", "'bf.add'");
    }

    @Test
    void a_json_command_that_valkey_understands_otherwise_is_applied_only_from_redis() {
        source.runs(REDIS, "ReJSON", 80800);
        source.follow();
        source.write("JSON.SET d $ [1,2,3]", "JSON.ARRTRIM d $ 1 -1");
        assertThat(node.ask("JSON.GET d")).isEqualTo("\"[2,3]\"");

        failOverTo(VALKEY, "json", 10002);
        source.answer();
        source.write("JSON.ARRAPPEND d $ 4", "JSON.ARRTRIM d $ 1 -1");

        assertThat(node.ask("JSON.GET d")).isEqualTo("\"[2,3,4]\"");
        assertNeedsFullSync();
    }

    @Test
    void an_unidentified_source_is_treated_most_strictly() {
        source.answers.put("INFO server", "-NOPERM no");
        source.answers.put("INFO modules", "-NOPERM no");
        source.follow();

        source.write("SET plain 1", "BF.ADD f a");

        assertThat(node.ask("EXISTS plain f")).isEqualTo(":1");
        assertNeedsFullSync();
    }

    @Test
    void one_of_our_own_data_nodes_is_trusted_and_not_asked_for_settings() {
        source.runs("redis_version:7.4.7\r\nrrs_version:0.5.0", "bf", 80800);
        source.follow();
        node.advance(1000);
        assertThat(source.answer()).isEmpty();

        source.write("BF.ADD f a");

        assertThat(node.ask("BF.EXISTS f a")).isEqualTo(":1");
    }

    @Test
    void another_default_is_reported_and_a_filter_that_depends_on_it_needs_a_full_sync() {
        setting(CAPACITY, "1000");
        source.follow();
        assertThat(node.status("sourceWarning")).contains("bf-initial-size is 1000");

        source.write("BF.RESERVE explicit 0.01 50 EXPANSION 2", "BF.ADD explicit a", "BF.ADD implicit a");

        assertThat(node.ask("EXISTS explicit implicit")).isEqualTo(":1");
        assertNeedsFullSync();
    }

    @Test
    void a_setting_that_changed_between_two_polls_needs_a_full_sync_and_holds_up_the_cutover() {
        source.follow();
        setting(CAPACITY, "1000");
        source.write("BF.ADD f a");

        source.sourceCommand("CUTOVER unfenced");
        source.answer();

        assertThat(node.status("sourceStage")).isEqualTo("torn");
        assertNeedsFullSync();
    }

    @Test
    void refused_settings_fail_no_batch_and_are_asked_for_only_once_a_minute() {
        source.answers.replaceAll((request, reply) -> request.startsWith("CONFIG") ? "-NOPERM no" : reply);
        source.follow();

        node.advance(1000);
        assertThat(source.answer()).isEmpty();
        assertThat(node.status("sourceError")).isEmpty();
        assertThat(node.status("sourceWarning")).contains("cannot be read");
    }

    @Test
    void after_a_failover_of_the_source_the_stream_waits_until_the_new_master_is_identified() {
        source.follow();
        failOverTo(VALKEY, "bf", 10000);

        source.write("SET plain 1", "BF.ADD f a");
        assertThat(node.ask("EXISTS plain f")).isEqualTo(":0");
        source.answer();
        source.answer();

        assertThat(node.ask("EXISTS plain f")).isEqualTo(":1");
        assertNeedsFullSync();
    }

    @Test
    void the_stream_keeps_waiting_if_the_control_connection_to_the_former_master_ends_after_the_new_link() {
        source.follow();
        failOverTo(REDIS, "bf", 80800);
        source.write("BF.ADD f a");

        source.line().closes();
        node.advance(600);
        source.acceptControlConnection();
        source.answer();

        assertThat(node.ask("BF.EXISTS f a")).isEqualTo(":1");
    }

    @Test
    void a_data_node_is_trusted_by_its_handshake_even_if_the_control_connection_cannot_identify_it() {
        source.answers.put("INFO server", "-NOPERM no");
        source.answers.put("INFO modules", "-NOPERM no");
        source.follow();
        source.stream().closes();
        source.acceptStreamAsDataNode();
        source.stream().sendsLines("+CONTINUE");

        source.write("BF.ADD f a");

        assertThat(node.ask("BF.EXISTS f a")).isEqualTo(":1");
    }

    @Test
    void a_new_session_identifies_the_source_again_without_a_full_sync() {
        source.follow();
        source.link(ImportUnderTest.ACCESS.replace("first", "second"));
        assertThat(source.stream().completesHandshake()).startsWith("PSYNC " + source.id);
        source.stream().sendsLines("+CONTINUE");
        source.write("BF.ADD f a");

        source.line().opens();
        source.answer();
        source.answer();

        assertThat(node.ask("BF.EXISTS f a")).isEqualTo(":1");
    }

    @Test
    void a_module_upgrade_that_is_noticed_after_its_commands_needs_a_full_sync() {
        source.follow();
        source.write("BF.ADD f a");
        source.runs(REDIS, "bf", 81000);

        poll();

        assertNeedsFullSync();
    }

    @Test
    void a_command_that_fails_only_here_needs_a_full_sync() {
        source.follow();

        source.write("BF.ADD k a");

        assertThat(node.status("sourceError")).contains("WRONGTYPE");
        assertNeedsFullSync();
    }
}
