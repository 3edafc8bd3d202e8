package io.redisreplicaset.datanode.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.check.CheckRun;
import io.redisreplicaset.datanode.login.Seals;
import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Moves data from each supported server by snapshot, AOF directory, REPLICAOF and import, and compares it.
final class MigrationMatrixIT {
    private static final String[] DIRECTIVES = {"--appendonly", "yes", "--repl-diskless-sync-delay", "0"};
    private static final String EXPIRING = "expiring-fields";

    enum Source {
        REDIS_7_0,
        REDIS_7_4,
        REDIS_8_8,
        VALKEY
    }

    @TempDir
    Path directory = Path.of("");

    private final MixedWrites writes = new MixedWrites();

    private Server start(Source source) throws IOException {
        Path own = Files.createDirectories(directory.resolve("source"));
        return switch (source) {
            case REDIS_7_0 -> Program.REDIS.start(directory, "source", DIRECTIVES);
            case REDIS_7_4 -> PeerServer.redis("7.4", own, DIRECTIVES);
            case REDIS_8_8 -> PeerServer.redis("8.8", own, DIRECTIVES);
            case VALKEY -> PeerServer.valkey(own, DIRECTIVES);
        };
    }

    private static String call(Server server, String command) {
        try (Wire client = server.wire()) {
            RespValue reply = client.call(command.split(" ", -1));
            assertThat(reply).as(command).isNotInstanceOf(RespValue.Failure.class);
            return reply.asText();
        }
    }

    private void write(Source source, Server server, String field) {
        writes.write(server, 150);
        if (source != Source.REDIS_7_0) {
            call(server, "HSET " + EXPIRING + " " + field + " value");
            call(server, "HEXPIRE " + EXPIRING + " 100000 FIELDS 1 " + field);
        }
    }

    /// Describes each key and its TTL. Servers disagree on the digest of a hash with field TTLs, so that one is read.
    private static Map<String, String> content(Server server) {
        Map<String, String> content = new HashMap<>();
        try (var client = server.client()) {
            for (String key : client.keys("*")) {
                String value = key.equals(EXPIRING)
                        ? client.hmget(key, "early", "late")
                                + call(server, "HPEXPIRETIME " + key + " FIELDS 2 early late")
                        : call(server, "DEBUG DIGEST-VALUE " + key);
                content.put(key, value + client.pexpireTime(key));
            }
        }
        for (String command : List.of("XPENDING stream group", "FUNCTION LIST")) {
            content.put(command, call(server, command));
        }
        return content;
    }

    private static void awaitContent(String way, Server node, Map<String, String> expected) {
        Awaitility.await(way)
                .atMost(Server.TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(content(node)).isEqualTo(expected));
    }

    /// Sends what the operator sends for `spec.source`.
    private static Server importInto(MemberSet set, Server source) {
        set.elect(1, 0);
        set.awaitSynced(0);
        Base64.Encoder base64 = Base64.getEncoder();
        String access = "host " + base64.encodeToString("127.0.0.1".getBytes(UTF_8)) + "\nport "
                + base64.encodeToString(Integer.toString(source.port()).getBytes(UTF_8));
        Member master = set.node(0);
        assertThat(master.command("SOURCE", MemberSet.SET_ID, "1", "BEGIN")).startsWith("+");
        assertThat(master.command("SOURCE", MemberSet.SET_ID, "1", "LINK", Seals.of(NodeProcess.SET_PASSWORD, access)))
                .startsWith("+");
        return master.process();
    }

    @ParameterizedTest
    @EnumSource
    void the_data_is_equal_whichever_way_it_moves(Source source) throws IOException {
        Map<String, String> expected;
        try (Server old = start(source)) {
            MixedWrites.prepare(old);
            write(source, old, "early");
            CheckRun check = CheckRun.of("redis://127.0.0.1:" + old.port());
            assertThat(check)
                    .isEqualTo(
                            new CheckRun(0, List.of("Supported keys: " + call(old, "DBSIZE") + ". Findings: 0."), ""));
            old.awaitInfo("rdb_bgsave_in_progress", "0");
            call(old, "SAVE");
            call(old, "BGREWRITEAOF");
            old.awaitInfo("aof_rewrite_in_progress", "0");
            Files.copy(
                    directory.resolve("source/dump.rdb"),
                    Files.createDirectory(directory.resolve("node")).resolve("dump.rdb"));

            try (Server node = Program.NODE.start(directory, "node");
                    MemberSet set = MemberSet.start(directory, 1)) {
                awaitContent("snapshot", node, content(old));
                call(node, "FLUSHALL");
                node.follow(old);
                Server member = importInto(set, old);
                awaitContent("full sync", node, content(old));
                awaitContent("full sync of an import", member, content(old));

                write(source, old, "late");
                expected = content(old);
                awaitContent("stream", node, expected);
                awaitContent("stream of an import", member, expected);
                // A failed command would be hidden by the full sync that follows it.
                assertThat(List.of(node, member))
                        .map(each -> each.info("unexpected_error_replies"))
                        .containsOnly("0");
            }
            old.shutDown();
        }
        Files.delete(directory.resolve("source/dump.rdb"));
        try (Server node = Program.NODE.start(directory, "source", DIRECTIVES)) {
            awaitContent("AOF", node, expected);
        }
    }

    @Test
    void a_replica_logs_what_it_drops_and_is_down_while_it_lacks_a_key() throws IOException {
        try (Server old = start(Source.REDIS_8_8);
                Server node = Program.NODE.start(directory, "node")) {
            call(old, "XGROUP CREATE jobs group 0 MKSTREAM");
            String id = call(old, "XADD jobs IDMP producer message * field value");
            call(old, "XREADGROUP GROUP group reader STREAMS jobs >");
            call(old, "XNACK jobs group FAIL IDS 1 " + id);
            node.follow(old);
            node.awaitSyncedWith(old);
            node.awaitLog("Skipped while loading the RDB: the XNACK marks of key 'jobs'");
            node.awaitLog("Skipped while loading the RDB: the IDMP state of key 'jobs'");

            call(old, "ARSET array 0 value");
            node.awaitLog("key 'array' of database 0, an array (type 28)");
            assertThat(node.info("master_link_status")).isEqualTo("down");
            assertThat(node.info("master_repl_offset")).isNotEqualTo(old.info("master_repl_offset"));

            call(old, "DEL array");
            node.awaitSyncedWith(old);
            call(node, "REPLICAOF NO ONE");
            assertThat(call(node, "XAUTOCLAIM jobs group other 3600000 0 JUSTID"))
                    .contains(id);
        }
    }

    @Test
    void the_check_of_a_server_needs_only_the_permissions_of_an_import() throws IOException {
        try (Server old = start(Source.REDIS_8_8)) {
            call(old, "ACL SETUSER importer on >secret +psync +replconf +info");
            call(old, "VADD vectors VALUES 2 1 2 element");
            String url = "redis://importer@127.0.0.1:" + old.port();

            assertThat(CheckRun.withPassword("secret", url).lines())
                    .containsExactly(
                            "command: 'vadd' is not supported (calls: 1)",
                            "refused: key 'vectors' of database 0, a module value of 'vectorset' (type 7)",
                            "Supported keys: 0. Findings: 2.");
            assertThat(CheckRun.withPassword("wrong", url).error()).contains("refused AUTH", "WRONGPASS");
        }
    }
}
