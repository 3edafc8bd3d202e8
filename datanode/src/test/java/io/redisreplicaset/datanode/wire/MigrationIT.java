package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.persistence.PeerServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests moving values of every type from Redis to a data node and back, by REPLICAOF or by reusing the data directory.
/// Valkey is tested by REPLICAOF only.
final class MigrationIT {
    private static final String[] IN_A_CHAIN = {
        "--repl-backlog-size", "16mb", "--repl-ping-replica-period", "3600", "--repl-diskless-sync-delay", "0"
    };

    @TempDir
    Path directory = Path.of("");

    private final MixedWrites writes = new MixedWrites();

    /// Returns the digest plus consumer group state and functions, which DEBUG DIGEST does not cover.
    private static List<String> content(Server server) {
        try (Wire client = server.wire()) {
            return List.of(
                    server.digest(),
                    client.callText("XPENDING", "stream", "group"),
                    client.callText("FUNCTION", "LIST"));
        }
    }

    private Server start(Program program, String name) throws IOException {
        return program.start(directory, name, IN_A_CHAIN);
    }

    private Server startValkey(String name) throws IOException {
        return PeerServer.valkey(Files.createDirectories(directory.resolve(name)), IN_A_CHAIN);
    }

    @Test
    void each_server_of_a_mixed_chain_is_promoted_without_a_second_full_sync() throws IOException {
        try (Server a = start(Program.REDIS, "a");
                Server b = start(Program.NODE, "b");
                Server c = start(Program.REDIS, "c");
                Server d = start(Program.NODE, "d")) {
            List<Server> chain = chainOf(a, b, c, d);

            for (int i = 0; i < chain.size(); i++) {
                promoteSecond(chain);
            }

            assertThat(chain).map(server -> server.info("sync_full")).containsExactly("1", "1", "1", "0");
        }
    }

    @Test
    void each_server_of_a_chain_with_valkey_is_promoted_without_a_second_full_sync() throws IOException {
        try (Server a = startValkey("a");
                Server b = start(Program.NODE, "b");
                Server c = startValkey("c")) {
            List<Server> chain = chainOf(a, b, c);

            for (int i = 0; i < chain.size(); i++) {
                promoteSecond(chain);
            }

            assertThat(chain).map(server -> server.info("sync_full")).containsExactly("1", "1", "0");
            assertThat(List.of(a, c)).map(server -> server.info("server_name")).containsOnly("valkey");
        }
    }

    /// Builds a replication chain. Each replica receives every data type both by full sync and in the stream.
    private List<Server> chainOf(Server... servers) {
        Server master = servers[0];
        MixedWrites.prepare(master);
        writes.write(master, 100);
        for (int i = 1; i < servers.length; i++) {
            servers[i].follow(servers[i - 1]);
            writes.write(master, 100);
            servers[i].awaitSyncedWith(master);
            assertThat(content(servers[i])).isEqualTo(content(master));
        }
        return new ArrayList<>(List.of(servers));
    }

    /// Promotes the second server and moves the old master to the end of the chain.
    private void promoteSecond(List<Server> chain) {
        Server old = chain.removeFirst();
        Server master = chain.getFirst();
        try (Wire client = master.wire()) {
            client.callText("REPLICAOF", "NO", "ONE");
        }
        writes.write(master, 50);
        chain.getLast().awaitSyncedWith(master);
        old.follow(chain.getLast());
        chain.add(old);
        writes.write(master, 50);
        for (Server replica : chain.subList(1, chain.size())) {
            replica.awaitSyncedWith(master);
            assertThat(content(replica)).isEqualTo(content(master));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lru", "lfu"})
    void redis_and_the_data_node_load_each_others_files_with_lru_and_lfu_data(String policy) throws IOException {
        String measure = policy.equals("lru") ? "IDLETIME" : "FREQ";
        List<String> left = List.of();
        for (Program program : List.of(Program.REDIS, Program.NODE, Program.REDIS)) {
            try (Server server = program.start(
                            directory, "data", "--maxmemory-policy", "allkeys-" + policy, "--lfu-decay-time", "0");
                    Wire client = server.wire()) {
                if (left.isEmpty()) {
                    MixedWrites.prepare(server);
                    addUsedKeys(client, measure);
                } else {
                    assertThat(content(server)).isEqualTo(left);
                }
                for (String key : List.of("short", "long", "many")) {
                    // Each server rounds to seconds, and the keys grow older while the test runs.
                    assertThat(Integer.parseInt(client.callText("OBJECT", measure, key)))
                            .as("%s in %s", key, program)
                            .isBetween(190, 900);
                }
                writes.write(server, 200);
                left = content(server);
                server.shutDown();
            }
        }
    }

    private static void addUsedKeys(Wire client, String measure) {
        client.callText("MSET", "short", "x", "long", "x".repeat(100_000));
        client.callText("RPUSH", "many", "a", "b");
        String script = "for _, k in ipairs(KEYS) do redis.call('restore', k, 0, redis.call('dump', k), 'replace',"
                + " ARGV[1], 200) end";
        client.callText("EVAL", script, "3", "short", "long", "many", measure);
    }
}
