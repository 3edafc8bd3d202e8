package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests MIGRATE between data nodes, and to and from Redis.
final class MigrateIT {
    private static final int LONG_LIST = 200_000;

    @TempDir
    Path directory = Path.of("");

    private static String migrate(Wire client, Server target, String timeout, String... keysAndOptions) {
        List<String> words =
                new ArrayList<>(List.of("MIGRATE", "127.0.0.1", Integer.toString(target.port()), "", "3", timeout));
        words.addAll(List.of(keysAndOptions));
        return client.callText(words.toArray(String[]::new));
    }

    private static void fill(Wire client) {
        client.callText("SELECT", "3");
        client.callText("SET", "string", "value", "EX", "1000");
        client.callText("SADD", "set", "a", "b", "1");
        client.callText("HSET", "hash", "a", "1", "b", "2");
        client.callText("ZADD", "sorted", "1.5", "a", "-inf", "b");
        client.callText("XADD", "stream", "5-1", "field", "value");
        String[] push = new String[LONG_LIST];
        push[0] = "RPUSH";
        push[1] = "list";
        for (int i = 2; i < LONG_LIST; i++) {
            push[i] = "element " + i * 7919L;
        }
        client.callText(push);
    }

    @ParameterizedTest
    @CsvSource({"NODE, NODE", "NODE, REDIS", "REDIS, NODE"})
    void migrates_keys_of_every_type(Program from, Program to) throws IOException {
        try (Server source = from.start(directory, "source");
                Server target = to.start(directory, "target");
                Wire client = source.wire()) {
            fill(client);
            String data = source.digest();

            assertThat(migrate(
                            client, target, "20000", "KEYS", "string", "set", "hash", "none", "sorted", "stream",
                            "list"))
                    .isEqualTo("OK");

            assertThat(target.digest()).isEqualTo(data);
            assertThat(client.callText("DBSIZE")).isEqualTo("0");
        }
    }

    @Test
    void a_slow_target_blocks_no_other_client() throws IOException {
        try (Server source = Program.NODE.start(directory, "source");
                Server target = Program.NODE.start(directory, "target");
                Wire client = source.wire();
                Wire other = source.wire()) {
            client.callText("SELECT", "3");
            client.callText("MSET", "a", "1", "b", "2");
            target.signal("STOP");

            assertThat(migrate(client, target, "100", "KEYS", "a")).startsWith("-IOERR error or timeout");
            client.send("MIGRATE", "127.0.0.1", Integer.toString(target.port()), "b", "3", "20000");
            assertThat(other.callText("PING")).isEqualTo("PONG");
            assertThat(client.poll(Duration.ofMillis(1))).isEmpty();

            target.signal("CONT");
            assertThat(client.readText()).isEqualTo("OK");
            assertThat(client.callText("KEYS", "*")).isEqualTo("[a]");
        }
    }

    @Test
    void reconnects_after_the_target_closes_the_cached_connection() throws IOException {
        try (Server source = Program.NODE.start(directory, "source");
                Server target = Program.NODE.start(directory, "target", "--requirepass", "secret");
                Wire client = source.wire();
                Wire there = target.wire()) {
            client.callText("SELECT", "3");
            client.callText("MSET", "a", "1", "b", "2", "c", "3");
            assertThat(migrate(client, target, "20000", "KEYS", "a")).contains("NOAUTH");
            assertThat(migrate(client, target, "20000", "AUTH", "wrong", "KEYS", "a"))
                    .contains("WRONGPASS");
            assertThat(migrate(client, target, "20000", "AUTH", "secret", "KEYS", "a"))
                    .isEqualTo("OK");
            assertThat(source.info("migrate_cached_sockets")).isEqualTo("1");

            there.callText("AUTH", "secret");
            there.callText("CLIENT", "KILL", "TYPE", "normal");

            assertThat(migrate(client, target, "20000", "AUTH2", "default", "secret", "KEYS", "b"))
                    .isEqualTo("OK");
            assertThat(migrate(client, target, "20000", "AUTH", "secret", "KEYS", "c"))
                    .isEqualTo("OK");
            there.callText("SELECT", "3");
            assertThat(there.callText("DBSIZE")).isEqualTo("3");
        }
    }
}
