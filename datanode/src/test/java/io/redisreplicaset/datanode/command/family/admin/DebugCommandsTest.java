package io.redisreplicaset.datanode.command.family.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DebugCommandsTest {
    private final EngineUnderTest node = new EngineUnderTest("enable-debug-command yes");
    private final ClientUnderTest client = node.client();

    @Test
    void debug_error_replies_with_the_given_error() {
        assertThat(client.send("DEBUG", "ERROR", "WHATEVER it is")).isEqualTo("-WHATEVER it is");
    }

    @Test
    void skipping_checksum_validation_still_rejects_an_invalid_value() {
        byte[] string = HexFormat.of().parseHex("000161" + "0a00" + "0000000000000001");
        byte[] nothing = HexFormat.of().parseHex("630161" + "0a00" + "0000000000000001");
        assertThat(restore(string)).startsWith("-ERR DUMP payload version or checksum");

        client.send("DEBUG SET-SKIP-CHECKSUM-VALIDATION 1");
        assertThat(restore(nothing)).isEqualTo("-ERR Bad data format");
        assertThat(restore(string)).isEqualTo("+OK");
        assertThat(client.send("GET k")).isEqualTo("\"a\"");
        assertThat(client.send("INFO stats")).contains("dump_payload_sanitizations:2");
    }

    private String restore(byte[] payload) {
        return client.send(ascii("RESTORE"), ascii("k"), ascii("0"), payload);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void debug_pause_cron_suspends_periodic_tasks() {
        client.send("DEBUG PAUSE-CRON 1");
        node.advanceTime(200);
        assertThat(node.dependencies.recordedCalls).doesNotContain("tick");

        client.send("DEBUG PAUSE-CRON 0");
        node.advanceTime(200);
        assertThat(Collections.frequency(node.dependencies.recordedCalls, "tick"))
                .isEqualTo(1);
    }

    @Test
    void config_rewrite_force_all_writes_every_setting() {
        node.dependencies.fileLines = List.of("# mine", "hz 10");

        assertThat(client.send("DEBUG CONFIG-REWRITE-FORCE-ALL")).isEqualTo("+OK");

        assertThat(node.dependencies.fileLines)
                .startsWith("# mine", "hz 10")
                .contains("timeout 0", "maxclients 10000")
                .noneMatch(line -> line.startsWith("replicaof"));
        List<String> lines = node.dependencies.fileLines;
        EngineUnderTest again = new EngineUnderTest(lines.toArray(String[]::new));
        assertThat(again.client().send("CONFIG GET *")).isEqualTo(client.send("CONFIG GET *"));
    }

    @Test
    void serializedlength_is_the_size_of_the_value_in_a_snapshot() {
        client.sendPipeline("SET text bar", "SET number 12345", "SET long " + "a".repeat(1000));

        assertThat(client.send("DEBUG OBJECT text")).contains(" serializedlength:4 ");
        assertThat(client.send("DEBUG OBJECT number")).contains(" serializedlength:3 ");
        assertThat(client.send("DEBUG OBJECT long")).containsPattern(" serializedlength:\\d\\d ");
        client.send("CONFIG SET rdbcompression no");
        assertThat(client.send("DEBUG OBJECT long")).contains(" serializedlength:1002 ");
    }

    @Test
    void serializedlength_covers_all_elements_of_a_collection() {
        client.send("SADD set one three");

        assertThat(client.send("DEBUG OBJECT set")).contains(" serializedlength:11 ");
    }

    @Test
    void debug_htstats_reports_the_table_size_and_the_key_count() {
        client.send("DEBUG POPULATE 800");
        assertThat(client.send("DEBUG HTSTATS 0")).contains("table size: 800", "number of elements: 800");

        client.send("SET another key");
        assertThat(client.send("DEBUG HTSTATS 0")).contains("table size: 808", "number of elements: 801");
        assertThat(client.send("DEBUG HTSTATS 16")).isEqualTo("-ERR Out of range database");
    }
}
