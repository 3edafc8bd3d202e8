package io.redisreplicaset.datanode.engine.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.WiredNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A standalone replica applies a JSON or Bloom command only if it means the same on its master.
final class ForeignMasterTest {
    private static final String ID = "a".repeat(40);
    private static final String CREATE = "JSON.SET k $ [1,2,3]";

    /// Empties the array in Valkey, and keeps it in Redis.
    private static final String TRIM = "JSON.ARRTRIM k $ 0 -1";

    private final WiredNode node;

    ForeignMasterTest(@TempDir Path directory) {
        node = WiredNode.standalone(directory, "port 7001");
    }

    private FakeUpstream syncedFrom(String recording) throws IOException {
        node.ask("REPLICAOF 10.0.0.2 6379");
        FakeUpstream upstream = node.upstreams.last();
        upstream.completesHandshake();
        String rdb = Files.readString(Path.of("src/test/resources/rdb", recording), ISO_8859_1);
        upstream.sends("+FULLRESYNC " + ID + " 100\r\n$" + rdb.length() + "\r\n" + rdb);
        return upstream;
    }

    private boolean isLinked() {
        return node.ask("INFO replication").contains("master_link_status:up");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void a_command_that_differs_in_valkey_fails_the_link(String isReadOnly) throws IOException {
        node.ask("CONFIG SET replica-read-only " + isReadOnly);
        FakeUpstream upstream = syncedFrom("valkey-9.1-json.rdb");
        upstream.streams(CREATE, "JSON.NUMINCRBY k $[*] 1");
        assertThat(isLinked()).isTrue();

        upstream.streams(TRIM);

        assertThat(isLinked()).isFalse();
    }

    @Test
    void the_commands_of_redis_8_are_applied_with_the_bloom_defaults_of_the_replica() throws IOException {
        node.ask("CONFIG SET bf-initial-size 7");

        syncedFrom("redis-8.8-json.rdb").streams(CREATE, TRIM, "BF.ADD f a");

        assertThat(isLinked()).isTrue();
        assertThat(node.ask("BF.INFO f CAPACITY")).isEqualTo("[:7]");
    }

    @Test
    void a_master_with_a_new_replication_id_is_held_to_the_strictest_rules() throws IOException {
        syncedFrom("redis-8.8-json.rdb").closes();
        FakeUpstream successor = node.upstreams.last();
        successor.completesHandshake();
        successor.sendsLines("+CONTINUE " + "b".repeat(40));
        successor.streams(CREATE, "BF.ADD f a");
        assertThat(isLinked()).isTrue();

        successor.streams(TRIM);

        assertThat(isLinked()).isFalse();
    }

    @Test
    void all_commands_of_a_data_node_are_applied() {
        String reply = node.ask("REPLCONF capa hash-field-expiry capa json");
        node.ask("REPLICAOF 10.0.0.2 6379");
        FakeUpstream upstream = node.upstreams.last();
        upstream.opens();
        upstream.sendsLines("+PONG", "+OK", reply);
        upstream.sendsFullSync(ID, 100, "other");

        upstream.streams(CREATE, "JSON.DEL k $[0:2]");

        assertThat(node.ask("JSON.GET k")).isEqualTo("\"[3]\"");
    }
}
