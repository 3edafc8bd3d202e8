package io.redisreplicaset.datanode.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.check.CheckRun;
import io.redisreplicaset.datanode.login.Seals;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.params.XPendingParams;

/// Moves data from each supported server by snapshot, AOF, REPLICAOF and import, and compares it.
final class MigrationMatrixIT {
    private static final String OLDEST_AND_NEWEST = "REDIS_6_2|REDIS_8_8|VALKEY_9_1";
    private static final String[] DIRECTIVES = {"--appendonly", "yes", "--repl-diskless-sync-delay", "0"};

    @TempDir
    Path directory = Path.of("");

    private final MixedWrites writes = new MixedWrites();

    private Server start(MigrationSource source) throws IOException {
        return source.start(Files.createDirectories(directory.resolve("source")), DIRECTIVES);
    }

    private static String call(Server server, String command) {
        try (Wire client = server.wire()) {
            RespValue reply = client.call(command.split(" ", -1));
            assertThat(reply).as(command).isNotInstanceOf(RespValue.Failure.class);
            return reply.asText();
        }
    }

    private void write(MigrationSource source, Server server) {
        writes.write(server, 150);
        for (LaterWrites later : LaterWrites.values()) {
            if (source.has(later)) {
                writes.write(server, 1, later.templates());
            }
        }
    }

    /// Describes each key and its TTL. Servers disagree on the digest of a hash with field TTLs, so those are read.
    private static Map<String, String> content(MigrationSource source, Server server) {
        boolean isBefore7 = source == MigrationSource.REDIS_6_2;
        Map<String, String> content = new HashMap<>();
        try (var client = server.client()) {
            for (String key : client.keys("*")) {
                String value = key.startsWith(LaterWrites.EXPIRING_HASH)
                        ? new TreeMap<>(client.hgetAll(key))
                                + call(server, "HPEXPIRETIME " + key + " " + LaterWrites.EXPIRING_FIELDS)
                        : call(server, "DEBUG DIGEST-VALUE " + key);
                // Redis 6.2 replicates relative TTLs, so a replica's expiry time is later by the replication lag.
                long expiry = isBefore7 ? Math.round(client.ttl(key) / 1000.0) : client.pexpireTime(key);
                content.put(key, value + expiry);
                if (key.startsWith(LaterWrites.STREAM)) {
                    content.put(
                            "state of " + key,
                            call(server, "XINFO STREAM " + key) + call(server, "XINFO GROUPS " + key));
                    for (var entry : client.xpending(key, "group", new XPendingParams("-", "+", 100))) {
                        content.put(
                                key + " " + entry.getID(), entry.getConsumerName() + " " + entry.getDeliveredTimes());
                    }
                }
            }
        }
        content.put("pending entries", call(server, "XPENDING stream group"));
        if (!isBefore7) {
            content.put("functions", call(server, "FUNCTION LIST"));
        }
        return content;
    }

    private static void awaitContent(String way, MigrationSource source, Server node, Map<String, String> expected) {
        Awaitility.await(way)
                .atMost(Server.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(content(source, node)).containsExactlyInAnyOrderEntriesOf(expected));
    }

    /// Expects `--check` to accept every key. Resets the command statistics, so that only the data is judged.
    private static void assertCheckPasses(Server server) {
        call(server, "CONFIG RESETSTAT");
        String summary = "Supported keys: " + call(server, "DBSIZE") + ". Findings: 0.";
        assertThat(CheckRun.of("redis://127.0.0.1:" + server.port())).isEqualTo(new CheckRun(0, List.of(summary), ""));
    }

    private void assertFollows(MigrationSource source, Server old, Server node) {
        awaitContent("full sync", source, node, content(source, old));
        String fullSyncs = old.info("sync_full");
        write(source, old);
        awaitContent("stream", source, node, content(source, old));
        // A failed command would be hidden by the full sync that follows it.
        assertThat(node.info("unexpected_error_replies")).isEqualTo("0");
        assertThat(old.info("sync_full")).isEqualTo(fullSyncs);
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
    @Tag("long")
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = OLDEST_AND_NEWEST)
    void data_from_intermediate_releases_migrates_unchanged(MigrationSource source) throws IOException {
        data_migrates_unchanged_by_replication_rdb_and_aof(source);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = OLDEST_AND_NEWEST)
    void data_migrates_unchanged_by_replication_rdb_and_aof(MigrationSource source) throws IOException {
        Map<String, String> expected;
        try (Server old = start(source)) {
            MixedWrites.prepare(old);
            write(source, old);
            assertCheckPasses(old);
            old.awaitInfo("rdb_bgsave_in_progress", "0");
            call(old, "SAVE");
            call(old, "BGREWRITEAOF");
            old.awaitInfo("aof_rewrite_in_progress", "0");
            Files.copy(
                    directory.resolve("source/dump.rdb"),
                    Files.createDirectory(directory.resolve("node")).resolve("dump.rdb"));

            try (Server node = Program.NODE.start(directory, "node")) {
                awaitContent("snapshot", source, node, content(source, old));
                call(node, "FLUSHALL");
                node.follow(old);
                assertFollows(source, old, node);
            }
            expected = content(source, old);
            old.shutDown();
        }
        Files.delete(directory.resolve("source/dump.rdb"));
        try (Server node = Program.NODE.start(directory, "source", DIRECTIVES)) {
            awaitContent("AOF", source, node, expected);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6_2", "REDIS_7_0", "REDIS_7_4", "REDIS_8_8", "VALKEY_9_1"})
    void an_import_copies_the_source_data_exactly(MigrationSource source) throws IOException {
        try (Server old = start(source);
                MemberSet set = MemberSet.start(directory, 1)) {
            MixedWrites.prepare(old);
            write(source, old);

            assertFollows(source, old, importInto(set, old));
        }
    }

    @Test
    void replication_from_redis_8_fails_on_an_unsupported_key_and_recovers_once_it_is_deleted() throws IOException {
        try (Server old = start(MigrationSource.REDIS_8_8);
                Server node = Program.NODE.start(directory, "node")) {
            call(old, "XGROUP CREATE jobs group 0 MKSTREAM");
            String id = call(old, "XADD jobs IDMPAUTO producer * a 1 b 2");
            call(old, "XREADGROUP GROUP group reader STREAMS jobs >");
            call(old, "XNACK jobs group FAIL IDS 1 " + id);
            node.follow(old);
            node.awaitSyncedWith(old);

            call(old, "ARSET array 0 value");
            node.awaitLog("key 'array' of database 0, an array, but arrays are not supported (type 28)");
            assertThat(node.info("master_link_status")).isEqualTo("down");
            assertThat(node.info("master_repl_offset")).isNotEqualTo(old.info("master_repl_offset"));

            call(old, "DEL array");
            node.awaitSyncedWith(old);
            call(node, "REPLICAOF NO ONE");
            assertThat(call(node, "XAUTOCLAIM jobs group other 3600000 0 JUSTID"))
                    .contains(id);
            assertThat(call(node, "XADD jobs IDMPAUTO producer * b 2 a 1")).isEqualTo(id);
        }
    }

    @Test
    void the_compatibility_check_needs_only_the_acl_permissions_of_an_import() throws IOException {
        try (Server old = start(MigrationSource.REDIS_8_8)) {
            call(old, "ACL SETUSER importer on >secret +psync +replconf +info");
            call(old, "VADD vectors VALUES 2 1 2 element");
            String url = "redis://importer@127.0.0.1:" + old.port();

            assertThat(CheckRun.withPassword("secret", url).lines())
                    .containsExactly(
                            "command: 'vadd' is not supported (calls: 1): vector sets are not supported",
                            "refused: key 'vectors' of database 0, a module value of 'vectorset', but vector sets are not supported (type 7)",
                            "Supported keys: 0. Findings: 2.");
            assertThat(CheckRun.withPassword("wrong", url).error()).contains("refused AUTH", "WRONGPASS");
        }
    }
}
