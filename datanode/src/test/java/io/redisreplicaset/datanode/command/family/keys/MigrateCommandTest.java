package io.redisreplicaset.datanode.command.family.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.KeyMigration;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the source side of MIGRATE. The test supplies the target server's replies.
final class MigrateCommandTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();
    private final ClientUnderTest other = node.client();

    private KeyMigration transfer() {
        return node.dependencies.transfers.getLast();
    }

    private String request(int key) {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        transfer().requests().writeTo(sent::write);
        return sent.toString(StandardCharsets.ISO_8859_1).split("(?=\\*\\d\r\n\\$7\r\nRESTORE)", -1)[key];
    }

    /// Makes the target accept all outstanding keys, and returns the reply to MIGRATE.
    private String taken() {
        while (!transfer().isOver()) {
            transfer().answered(null);
        }
        node.runIteration();
        return client.received();
    }

    @Test
    void the_key_is_deleted_only_after_the_target_acknowledges_it() {
        client.send("SET k v");
        node.takePropagated();

        assertThat(client.send("MIGRATE host 6379 k 9 500")).isEmpty();
        node.runIteration();
        assertThat(other.send("GET k")).isEqualTo("\"v\"");
        assertThat(taken()).isEqualTo("+OK");

        assertThat(other.send("GET k")).isEqualTo("nil");
        assertThat(node.takePropagated()).containsExactly("DEL k");
        assertThat(transfer().target()).isEqualTo(new KeyMigration.Target("host", 6379, 9, List.of(), 500));
    }

    @Test
    void the_target_receives_the_ttl() {
        client.send("SET k v PX 5000");
        client.send("MIGRATE host 6379 k 0 0 REPLACE");

        assertThat(request(0))
                .startsWith("*5\r\n$7\r\nRESTORE\r\n$1\r\nk\r\n$4\r\n5000\r\n$")
                .endsWith("\r\n$7\r\nREPLACE\r\n");
        assertThat(transfer().target().timeoutMillis()).isEqualTo(1000);
    }

    @Test
    void the_copy_option_keeps_the_source_key() {
        client.send("SET k v");
        client.send("MIGRATE host 6379 k 0 0 COPY");
        other.send("APPEND k w");

        assertThat(taken()).isEqualTo("+OK");
        assertThat(other.send("GET k")).isEqualTo("\"vw\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"APPEND k w", "DEL k", "FLUSHALL", "PERSIST k", "RENAME k l", "SWAPDB 0 1"})
    void a_key_modified_during_the_transfer_is_kept_and_migrate_fails(String change) {
        client.send("SET k v EX 100");
        client.send("MIGRATE host 6379 k 0 0");
        other.send(change);
        String left = node.control.info(List.of("keyspace"));
        node.takePropagated();

        assertThat(taken()).startsWith("-ERR 1 of the keys were changed or deleted here during the transfer");

        assertThat(node.control.info(List.of("keyspace"))).isEqualTo(left);
        assertThat(node.takePropagated()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "XACK k g 1-1",
                "XGROUP CREATE k h 0",
                "XGROUP SETID k g 0",
                "XGROUP DESTROY k g",
                "XREADGROUP GROUP g c STREAMS k >",
                "XCLAIM k g d 0 1-1",
                "XAUTOCLAIM k g d 0 0",
                "XSETID k 9-9"
            })
    void migrate_fails_if_the_stream_metadata_changes_during_the_transfer(String change) {
        for (int way = 0; way < 3; way++) {
            client.sendPipeline(
                    "DEL k",
                    "XADD k 1-1 a b",
                    "XADD k 2-2 a b",
                    "XGROUP CREATE k g 0",
                    "XREADGROUP GROUP g c COUNT 1 STREAMS k >");
            client.send("MIGRATE host 6379 k 0 0");
            switch (way) {
                case 0 -> other.send(change);
                case 1 -> other.sendPipeline("MULTI", change, "EXEC");
                default -> {
                    other.send("EVAL", "return redis.call('" + change.replace(" ", "', '") + "')", "0");
                    node.runIteration();
                }
            }

            assertThat(taken()).startsWith("-ERR 1 of the keys were changed or deleted here during the transfer");
            assertThat(client.send("EXISTS k")).isEqualTo(":1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"XACK k g 7-7", "XINFO STREAM k", "XACK l g 1-1", "XREAD STREAMS k 0"})
    void a_command_that_does_not_modify_the_key_does_not_fail_the_migration(String command) {
        for (String key : new String[] {"k", "l"}) {
            client.sendPipeline(
                    "XADD " + key + " 1-1 a b",
                    "XGROUP CREATE " + key + " g 0",
                    "XREADGROUP GROUP g c STREAMS " + key + " >");
        }
        client.send("MIGRATE host 6379 k 0 0");
        other.send(command);

        assertThat(taken()).isEqualTo("+OK");
    }

    @Test
    void a_key_that_expires_on_both_sides_counts_as_migrated() {
        client.send("SET k v PX 50");
        client.send("MIGRATE host 6379 k 0 0");
        node.advanceTime(60);

        assertThat(taken()).isEqualTo("+OK");
    }

    @Test
    void only_keys_accepted_by_the_target_are_deleted() {
        client.send("MSET a 1 b 2 c 3 d 4");
        node.takePropagated();
        client.send("MIGRATE", "host", "6379", "", "0", "0", "KEYS", "a", "none", "b", "c", "d");
        assertThat(transfer().size()).isEqualTo(4);

        transfer().answered(null);
        transfer().answered("BUSYKEY Target key name already exists.");
        transfer().answered(null);
        transfer().failed(KeyMigration.Failure.READING);
        node.runIteration();

        assertThat(client.received())
                .isEqualTo("-ERR Target instance replied with error: BUSYKEY Target key name already exists.");
        assertThat(other.send("EXISTS a b c d")).isEqualTo(":2");
        assertThat(node.takePropagated()).containsExactly("DEL a c");
    }

    @Test
    void a_key_that_is_named_twice_is_deleted_once() {
        client.send("SET k v");
        node.takePropagated();
        client.send("MIGRATE", "host", "6379", "", "0", "0", "REPLACE", "KEYS", "k", "k");

        assertThat(taken()).isEqualTo("+OK");
        assertThat(node.takePropagated()).containsExactly("DEL k");
    }

    @ParameterizedTest
    @CsvSource({
        "CONNECTING, -IOERR error or timeout connecting to the client",
        "WRITING, -IOERR error or timeout writing to target instance",
        "READING, -IOERR error or timeout reading to target instance"
    })
    void a_failed_transfer_keeps_the_key_and_returns_an_error_that_names_the_failed_step(
            KeyMigration.Failure failure, String error) {
        client.send("SET k v");
        client.send("MIGRATE host 6379 k 0 0");

        transfer().failed(failure);
        node.runIteration();

        assertThat(client.received()).isEqualTo(error);
        assertThat(other.send("EXISTS k")).isEqualTo(":1");
    }

    @Test
    void the_key_stays_when_the_target_rejects_authentication() {
        client.send("SET k v");
        client.send("MIGRATE host 6379 k 0 0 AUTH2 user secret");

        transfer().refused("WRONGPASS no");
        node.runIteration();

        assertThat(client.received()).isEqualTo("-ERR Target instance replied with error: WRONGPASS no");
        assertThat(other.send("EXISTS k")).isEqualTo(":1");
    }

    @Test
    void keys_are_not_deleted_during_a_client_pause_or_after_demotion() {
        client.send("MSET a 1 b 2");
        client.send("MIGRATE host 6379 a 0 0");
        other.send("CLIENT PAUSE 1000 WRITE");
        assertThat(taken()).isEmpty();
        assertThat(other.send("EXISTS a")).isEqualTo(":1");
        node.advanceTime(1001);
        assertThat(client.received()).isEqualTo("+OK");
        assertThat(other.send("EXISTS a")).isEqualTo(":0");

        client.send("MIGRATE host 6379 b 0 0");
        node.dependencies.isReplica = true;
        assertThat(taken()).startsWith("-READONLY");
        assertThat(other.send("EXISTS b")).isEqualTo(":1");
    }

    @Test
    void a_client_disconnect_ends_the_transfer_frees_its_memory_and_keeps_the_key() {
        client.send("SET k v");
        long taken = node.core.clientState().clients().queryBufferBudget().takenBytes();
        client.send("MIGRATE host 6379 k 0 0");
        assertThat(node.core.clientState().clients().queryBufferBudget().takenBytes())
                .isGreaterThan(taken);

        client.disconnect();

        assertThat(transfer().hasEnded()).isTrue();
        assertThat(node.core.clientState().clients().queryBufferBudget().takenBytes())
                .isEqualTo(taken);
        transfer().answered(null);
        node.runIteration();
        assertThat(other.send("EXISTS k")).isEqualTo(":1");
    }

    @Test
    void a_finished_migrate_frees_its_memory_and_the_client_can_migrate_again() {
        client.send("MSET a 1 b 2");
        long taken = node.core.clientState().clients().queryBufferBudget().takenBytes();
        client.send("MIGRATE host 6379 a 0 0");
        taken();
        assertThat(node.core.clientState().clients().queryBufferBudget().takenBytes())
                .isEqualTo(taken);

        assertThat(client.send("MIGRATE host 6379 b 0 0")).isEmpty();
        assertThat(taken()).isEqualTo("+OK");
    }

    @Test
    void migrate_is_rejected_in_transactions_and_scripts() {
        client.send("SET k v");
        client.send("MULTI");
        client.send("MIGRATE host 6379 k 0 0");
        client.send("MIGRATE host 6379 none 0 0");

        assertThat(client.send("EXEC"))
                .startsWith("[-ERR MIGRATE has to wait for another server")
                .endsWith(", +NOKEY]");
        client.send("EVAL", "return redis.call('MIGRATE', 'host', '6379', 'k', '0', '0')", "0");
        node.runIteration();
        assertThat(client.received()).startsWith("-ERR MIGRATE has to wait for another server");
        assertThat(node.dependencies.transfers).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "MIGRATE host 6379 k 0 0 AUTH, -ERR syntax error",
        "MIGRATE host 6379 k 0 0 AUTH2 user, -ERR syntax error",
        "MIGRATE host 6379 k 0 0 FAST, -ERR syntax error",
        "MIGRATE host 6379 k 0 soon, -ERR value is not an integer or out of range",
        "MIGRATE host 6379 k one 0, -ERR value is not an integer or out of range",
        "MIGRATE host 6379 none 0 0, +NOKEY",
        "MIGRATE host here k 0 0, -IOERR error or timeout connecting to the client",
        "MIGRATE host 65536 k 0 0, -IOERR error or timeout connecting to the client",
    })
    void invalid_arguments_start_no_transfer(String request, String answer) {
        client.send("SET k v");

        assertThat(client.send(request)).isEqualTo(answer);
        assertThat(node.dependencies.transfers).isEmpty();
    }

    @Test
    void migrate_appears_once_in_monitor_and_slowlog_with_its_credentials_redacted() {
        client.send("CONFIG SET slowlog-log-slower-than 0");
        other.send("MONITOR");
        client.send("SET k v");
        client.send("SLOWLOG RESET");
        client.send("MIGRATE host 6379 k 0 0 AUTH2 user secret");
        assertThat(taken()).isEqualTo("+OK");

        assertThat(other.received()).containsOnlyOnce("\"MIGRATE\"").doesNotContain("secret");
        assertThat(client.send("SLOWLOG GET"))
                .containsOnlyOnce("\"MIGRATE\"")
                .contains("\"(redacted)\", \"(redacted)\"")
                .doesNotContain("secret");
        assertThat(client.send("INFO commandstats")).contains("cmdstat_migrate:calls=1,");
    }
}
