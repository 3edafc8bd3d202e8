package io.redisreplicaset.datanode.command.family.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// Tests RESTORE with the payloads of servers later than Redis 7.0.
final class LaterPayloadsTest {

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    private String restore(String ttl, String hex) {
        return client.send(
                Ascii.bytes("RESTORE"),
                Ascii.bytes("k"),
                Ascii.bytes(ttl),
                HexFormat.of().parseHex(hex));
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/rdb/later-payloads.csv")
    void restore_is_propagated_in_the_oldest_rdb_format_that_supports_the_value(
            String name, int type, int version, String hex) {
        assertThat(restore("0", hex)).as(name).isEqualTo("+OK");

        assertThat(node.takePropagated().getLast())
                .matches("(?s)RESTORE k 0 \\x%02x.*\\x%02x\\x00.{1,8}".formatted(type, version));
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/rdb/later-payloads.csv")
    void restoring_a_newer_payload_leaves_master_and_replica_identical(String name, int type, int version, String hex) {
        assertThat(restore("5000", hex)).as(name).isEqualTo("+OK");

        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void restoring_an_unknown_rdb_version_requires_rdb_version_check_relaxed() {
        String ofVersion99 = "00017663000040da5fa3f7cd91";
        assertThat(restore("0", ofVersion99)).contains("version or checksum are wrong");

        client.send("CONFIG SET rdb-version-check relaxed");

        assertThat(restore("0", ofVersion99)).isEqualTo("+OK");
        assertThat(node.replica().client().send("GET k")).isEqualTo("\"v\"");
    }
}
