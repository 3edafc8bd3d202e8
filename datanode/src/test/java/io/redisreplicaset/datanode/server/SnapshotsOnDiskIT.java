package io.redisreplicaset.datanode.server;

import static io.redisreplicaset.datanode.server.NodeProcess.info;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import io.redisreplicaset.datanode.wire.Wire;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.util.SafeEncoder;

/// Tests RDB snapshots of a real node process: signals, exit codes, disk failures and resource limits.
final class SnapshotsOnDiskIT {
    private static final String NO_SAVE_POINTS = "";

    @TempDir
    Path directory = Path.of("");

    private static void populate(Jedis client, int keys, String prefix, int valueBytes) {
        Random random = new Random(keys);
        byte[] value = new byte[valueBytes];
        try (Pipeline pipeline = client.pipelined()) {
            for (int i = 0; i < keys; i++) {
                random.nextBytes(value);
                pipeline.set((prefix + i).getBytes(java.nio.charset.StandardCharsets.US_ASCII), value.clone());
            }
        }
    }

    private static void awaitNoSave(Jedis client) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> info(client, "rdb_bgsave_in_progress").equals("0"));
    }

    private List<String> temporaries() throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.startsWith("temp-"))
                    .toList();
        }
    }

    @Test
    void sigterm_saves_and_the_next_start_has_the_data() throws IOException {
        String digest;
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", "3600 1"))) {
            try (Jedis client = node.client()) {
                populate(client, 20_000, "key", 50);
                client.select(3);
                client.set("expires", "later", SetParams.setParams().px(4_000_000_000L));
            }
            digest = node.digest();
            node.signal("TERM");
            assertThat(node.exitCode()).isZero();
            assertThat(node.log())
                    .contains("Received SIGTERM scheduling shutdown...")
                    .contains("DB saved on disk")
                    .contains("Redis is now ready to exit, bye bye...");
        }
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", NO_SAVE_POINTS));
                Jedis client = node.client()) {
            assertThat(node.digest()).isEqualTo(digest);
            assertThat(info(client, "rdb_last_load_keys_loaded")).isEqualTo("20001");
            assertThat(node.log()).contains("DB loaded from disk: ");
        }
    }

    @Test
    void kill_9_during_a_background_save_keeps_the_old_file() throws IOException {
        String saved;
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", NO_SAVE_POINTS));
                Jedis client = node.client()) {
            populate(client, 100, "old", 100);
            client.save();
            saved = node.digest();
            populate(client, 20_000, "new", 100);
            client.configSet("rdb-key-save-delay", "1000");
            client.bgsave();
            Awaitility.await()
                    .until(() -> !temporaries().isEmpty()
                            && Integer.parseInt(info(client, "current_save_keys_processed")) > 10);
            node.killAtOnce();
        }
        assertThat(temporaries()).hasSize(1);
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", NO_SAVE_POINTS))) {
            assertThat(node.digest()).isEqualTo(saved);
            assertThat(temporaries()).isEmpty();
            assertThat(node.log()).contains("Removed snapshots that were never finished: temp-");
        }
    }

    @Test
    void clients_get_a_loading_error_until_the_rdb_is_loaded() throws IOException {
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", NO_SAVE_POINTS));
                Jedis client = node.client()) {
            populate(client, 5000, "key", 50);
            client.save();
        }
        LaunchOptions slow = LaunchOptions.in(directory, "--save", NO_SAVE_POINTS, "--key-load-delay", "10000");
        try (NodeProcess node = NodeProcess.started(slow)) {
            Awaitility.await().atMost(Duration.ofSeconds(60)).ignoreExceptions().until(() -> {
                try (Jedis client = node.client()) {
                    return info(client, "loading").equals("1");
                }
            });
            try (Jedis client = node.client()) {
                assertThatThrownBy(() -> client.get("key1"))
                        .isInstanceOf(JedisDataException.class)
                        .hasMessage("LOADING Redis is loading the dataset in memory");
                assertThat(Long.parseLong(info(client, "loading_total_bytes"))).isGreaterThan(250_000);
                assertThat(client.configSet("key-load-delay", "0")).isEqualTo("OK");
                Awaitility.await().until(() -> info(client, "loading").equals("0"));
                assertThat(client.dbSize()).isEqualTo(5000);
            }
        }
    }

    @Test
    void sigterm_during_loading_leaves_the_rdb_file_unchanged() throws IOException {
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", NO_SAVE_POINTS));
                Jedis client = node.client()) {
            populate(client, 5000, "key", 50);
            client.save();
        }
        byte[] file = Files.readAllBytes(directory.resolve("dump.rdb"));
        LaunchOptions slow = LaunchOptions.in(directory, "--save", "3600 1", "--key-load-delay", "10000");
        try (NodeProcess node = NodeProcess.started(slow)) {
            node.awaitLog("Loading RDB produced by version");
            node.signal("TERM");
            assertThat(node.exitCode()).isZero();
        }
        assertThat(directory.resolve("dump.rdb")).hasBinaryContent(file);
    }

    @Test
    void a_truncated_rdb_file_fails_startup_and_is_left_unchanged() throws IOException {
        Path file = directory.resolve("dump.rdb");
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", NO_SAVE_POINTS));
                Jedis client = node.client()) {
            populate(client, 1000, "key", 50);
            client.save();
        }
        byte[] whole = Files.readAllBytes(file);
        byte[] half = Arrays.copyOf(whole, whole.length / 2);
        Files.write(file, half);
        try (NodeProcess node = NodeProcess.started(LaunchOptions.in(directory))) {
            assertThat(node.exitCode()).isEqualTo(1);
            assertThat(node.log().lines().filter(line -> line.contains(" # ")))
                    .singleElement()
                    .asString()
                    .contains("Internal error in RDB " + file + ", offset ")
                    .contains("got the end")
                    .contains("Terminating server after rdb file reading failure.");
        }
        assertThat(file).hasBinaryContent(half);
    }

    @Test
    void a_full_disk_keeps_the_old_file_logs_the_error_and_stops_writes() throws IOException {
        LaunchOptions cramped =
                LaunchOptions.in(directory, "--save", "3600 1000000").withFilesUpToKilobytes(300);
        try (NodeProcess node = NodeProcess.serving(cramped);
                Jedis client = node.client()) {
            client.set("small", "1");
            client.save();
            byte[] old = Files.readAllBytes(directory.resolve("dump.rdb"));
            populate(client, 10_000, "key", 100);
            client.bgsave();
            awaitNoSave(client);

            assertThat(info(client, "rdb_last_bgsave_status")).isEqualTo("err");
            assertThat(node.log())
                    .contains("Write error saving DB on disk: can't write ")
                    .contains("File too large");
            assertThat(directory.resolve("dump.rdb")).hasBinaryContent(old);
            assertThat(temporaries()).isEmpty();
            assertThatThrownBy(() -> client.set("more", "2"))
                    .isInstanceOf(JedisDataException.class)
                    .hasMessageStartingWith("MISCONF");
            client.configSet("stop-writes-on-bgsave-error", "no");
            client.flushAll();
            awaitNoSave(client);
            client.save();
            assertThat(info(client, "rdb_last_bgsave_status")).isEqualTo("ok");
        }
    }

    @Test
    void flushall_is_answered_only_when_its_snapshot_is_on_disk() throws IOException {
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", "3600 1"));
                Wire client = new Wire(node.port())) {
            for (String flush : List.of("FLUSHALL", "EVAL \"return redis.call('FLUSHALL')\" 0")) {
                client.callText("SET", "flushed", "1");
                client.callText("SAVE");

                // Pipeline both commands, so that no background save can finish between them.
                client.sendText(flush + "\r\nINFO persistence\r\n");

                assertThat(client.readText()).isEqualTo("OK");
                assertThat(client.readText()).contains("rdb_changes_since_last_save:0");
                assertThat(Files.readString(directory.resolve("dump.rdb"), StandardCharsets.ISO_8859_1))
                        .doesNotContain("flushed");
            }
        }
    }

    @Test
    void bgsave_does_not_copy_the_dataset_onto_the_heap() throws IOException {
        // 60 MB of values and a 110 MB heap: a second copy of the values, or of the RDB file, would not fit.
        LaunchOptions tight = LaunchOptions.in(directory, "--save", NO_SAVE_POINTS)
                .withJvmOptions("-Xmx110m", "-XX:MaxDirectMemorySize=32m", "-XX:+ExitOnOutOfMemoryError");
        try (NodeProcess node = NodeProcess.serving(tight);
                Jedis client = node.client()) {
            populate(client, 60_000, "key", 1000);
            String before = node.digest();
            client.configSet("rdb-key-save-delay", "1000");
            client.bgsave();
            // Overwrite about 1/6 of the keys during the save.
            populate(client, 10_000, "key", 1000);
            client.configSet("rdb-key-save-delay", "0");
            awaitNoSave(client);
            assertThat(info(client, "rdb_last_bgsave_status")).isEqualTo("ok");
            assertThat(Long.parseLong(info(client, "rdb_last_cow_size"))).isGreaterThan(1_000_000);
            client.flushAll();
            awaitNoSave(client);
            assertThat(client.sendCommand(() -> SafeEncoder.encode("DEBUG"), "RELOAD", "NOSAVE"))
                    .isNotNull();
            assertThat(node.digest()).isEqualTo(before);
        }
    }

    @Test
    void shutdown_fails_if_saving_fails_but_shutdown_nosave_exits() throws IOException {
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", "3600 1"));
                Jedis client = node.client()) {
            client.set("a", "1");
            Files.createDirectories(directory.resolve("dump.rdb/full"));
            assertThatThrownBy(() -> client.sendCommand(() -> SafeEncoder.encode("SHUTDOWN")))
                    .isInstanceOf(JedisDataException.class)
                    .hasMessage("ERR Errors trying to SHUTDOWN. Check logs.");
            assertThat(client.set("b", "2")).isEqualTo("OK");
            assertThat(node.log()).contains("Error trying to save the DB, can't exit.");
            assertThatThrownBy(() -> client.sendCommand(() -> SafeEncoder.encode("SHUTDOWN"), "NOSAVE"))
                    .isInstanceOf(JedisConnectionException.class);
            assertThat(node.exitCode()).isZero();
        }
    }

    @Test
    void a_second_sigint_aborts_the_final_save_and_removes_its_temp_file() throws IOException {
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", "3600 1"));
                Jedis client = node.client()) {
            populate(client, 50, "key", 10);
            client.configSet("rdb-key-save-delay", "1000000");
            node.signal("INT");
            Awaitility.await().until(() -> !temporaries().isEmpty());
            node.signal("INT");
            assertThat(node.exitCode()).isEqualTo(1);
            assertThat(node.log()).contains("You insist... exiting now.");
        }
        assertThat(temporaries()).isEmpty();
        assertThat(directory.resolve("dump.rdb")).doesNotExist();
    }

    @Test
    void shutdown_nosave_aborts_a_running_bgsave() throws IOException {
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", "3600 1"));
                Jedis client = node.client()) {
            populate(client, 50, "key", 10);
            client.configSet("rdb-key-save-delay", "1000000");
            client.bgsave();
            Awaitility.await().until(() -> !temporaries().isEmpty());
            assertThatThrownBy(() -> client.sendCommand(() -> SafeEncoder.encode("SHUTDOWN"), "NOSAVE"))
                    .isInstanceOf(JedisConnectionException.class);
            assertThat(node.exitCode()).isZero();
        }
        assertThat(temporaries()).isEmpty();
        assertThat(directory.resolve("dump.rdb")).doesNotExist();
    }

    @Test
    void bgsave_in_a_transaction_saves_the_whole_transaction() throws IOException {
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", NO_SAVE_POINTS));
                Jedis client = node.client()) {
            var transaction = client.multi();
            transaction.set("a", "1");
            var scheduled = transaction.sendCommand(() -> SafeEncoder.encode("BGSAVE"), new String[0]);
            transaction.set("b", "2");
            transaction.exec();
            assertThat(NodeProcess.text(scheduled.get())).isEqualTo("Background saving scheduled");
            Awaitility.await().until(() -> info(client, "rdb_saves").equals("1"));
            awaitNoSave(client);
            String digest = node.digest();
            client.set("a", "changed");
            client.sendCommand(() -> SafeEncoder.encode("DEBUG"), "RELOAD", "NOSAVE");
            assertThat(node.digest()).isEqualTo(digest);
        }
    }

    @Test
    void debug_reload_preserves_the_data() throws IOException {
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", NO_SAVE_POINTS));
                Jedis client = node.client()) {
            client.sendCommand(() -> SafeEncoder.encode("DEBUG"), "POPULATE", "100000", "key", "100");
            String digest = node.digest();
            client.sendCommand(() -> SafeEncoder.encode("DEBUG"), "RELOAD");
            assertThat(node.digest()).isEqualTo(digest);
            assertThat(client.dbSize()).isEqualTo(100_000);
        }
    }
}
