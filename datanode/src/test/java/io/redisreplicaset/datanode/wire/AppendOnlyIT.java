package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests AOF compatibility between a data node, redis-server and redis-check-aof.
@Tag("smoke")
final class AppendOnlyIT {
    private static final String[] ALWAYS = {"--appendonly", "yes", "--appendfsync", "always"};

    @TempDir
    Path directory = Path.of("");

    private static void rewrite(Server server, String preamble) {
        try (Wire client = server.wire()) {
            client.callText("CONFIG", "SET", "aof-use-rdb-preamble", preamble);
            assertThat(client.callText("BGREWRITEAOF")).endsWith("started");
        }
        server.awaitInfo("aof_rewrite_in_progress", "0");
    }

    private static void write(Server server) {
        try (Wire client = server.wire()) {
            for (String line : List.of(
                    "SELECT 2",
                    "INCR n",
                    "SET t v EX 100000",
                    "RPUSH l a b",
                    "SADD s 1 x",
                    "ZINCRBY z 0.25 m",
                    "HINCRBY h f 1",
                    "XADD x * f v")) {
                assertThat(client.callText(line.split(" ", -1))).doesNotStartWith("-");
            }
        }
    }

    private void checkWithRedisTool(String name) throws IOException, InterruptedException {
        Path manifest = directory.resolve(name + "/appendonlydir/appendonly.aof.manifest");
        Process check = new ProcessBuilder("redis-check-aof", manifest.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(check.waitFor()).as(output).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void redis_and_the_data_node_load_each_others_aof_directory(String preamble)
            throws IOException, InterruptedException {
        String digest = "0".repeat(40);
        for (Program program : List.of(Program.REDIS, Program.NODE, Program.REDIS)) {
            try (Server server = program.start(directory, "data", ALWAYS)) {
                server.awaitInfo("loading", "0");
                assertThat(server.digest()).isEqualTo(digest);
                write(server);
                rewrite(server, preamble);
                write(server);
                digest = server.digest();
                server.killAtOnce();
            }
            checkWithRedisTool("data");
        }
    }

    @Test
    void a_killed_replica_resumes_from_its_aof() throws IOException, InterruptedException {
        String digest;
        try (Server master = Program.NODE.start(directory, "master", ALWAYS);
                Wire client = master.wire()) {
            write(master);
            String[] following = {"--appendonly", "yes", "--replicaof", "127.0.0.1 " + master.port()};
            for (int life = 0; life < 2; life++) {
                try (Server replica = Program.NODE.start(directory, "replica", following)) {
                    replica.awaitSyncedWith(master);
                    client.callText("SELECT", "2");
                    client.callText("INCR", "n");
                    client.callText("WAITAOF", "1", "1", "0");
                    assertThat(replica.digest()).isEqualTo(master.digest());
                    replica.killAtOnce();
                }
                write(master);
            }
            assertThat(master.info("sync_full")).isEqualTo("1");
            assertThat(master.info("sync_partial_ok")).isEqualTo("1");
            digest = master.digest();
            master.killAtOnce();
        }

        // Redis ignores the data node's AOF annotations.
        try (Server redis = Program.REDIS.start(directory, "master", ALWAYS)) {
            redis.awaitInfo("loading", "0");
            assertThat(redis.digest()).isEqualTo(digest);
        }
        checkWithRedisTool("replica");
    }
}
