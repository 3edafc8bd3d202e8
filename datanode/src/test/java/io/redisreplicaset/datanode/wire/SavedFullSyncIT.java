package io.redisreplicaset.datanode.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.login.Seals;
import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that the data of a full sync survives a kill, although no client has written since.
final class SavedFullSyncIT {
    private static final String KEYS = "1024";

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"--save, 3600 1", "--appendonly, yes"})
    void a_replica_persists_a_full_sync_and_keeps_its_keys_after_a_kill(String directive, String value)
            throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1)) {
            set.elect(1, 0);
            populate(set.node(0).process());
            Member replica = set.add(directory, directive, value);
            replica.follow(1, set.node(0));
            replica.await("synced", "1");
            SentinelClients.await(() -> !replica.status().fields().containsKey("awaitsSave"));

            set.node(0).process().killAtOnce();
            assertKeysSurviveKill(replica);
        }
    }

    @Test
    void a_cutover_waits_until_the_imported_data_has_been_saved_successfully() throws IOException {
        try (Server source = Program.REDIS.start(directory, "source", "--repl-diskless-sync-delay", "0");
                MemberSet set = MemberSet.start(directory, 1, "--save", "3600 1")) {
            populate(source);
            Path obstacle = Files.createDirectory(directory.resolve("kv-0/dump.rdb"));
            set.elect(1, 0);
            Member master = set.node(0);
            String access = "host " + base64("127.0.0.1") + "\nport " + base64(Integer.toString(source.port()));
            master.command("SOURCE", MemberSet.SET_ID, "1", "BEGIN");
            master.command("SOURCE", MemberSet.SET_ID, "1", "LINK", Seals.of(NodeProcess.SET_PASSWORD, access));
            master.command("SOURCE", MemberSet.SET_ID, "1", "CUTOVER", "safe");

            SentinelClients.await(() -> !master.status("diskError").isEmpty());
            assertThat(master.status("awaitsSave")).isEqualTo("1");
            assertThat(master.status("cutoverNote")).isEqualTo("the imported data is not on disk yet");
            try (Wire client = source.wire()) {
                assertThat(client.callText("SET", "key:0", "still open")).isEqualTo("OK");
            }

            Files.delete(obstacle);
            master.await("sourceStage", "cut-over");
            assertKeysSurviveKill(master);
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static void populate(Server server) {
        try (Wire client = server.wire()) {
            client.callText(
                    "EVAL", "for i = 0, ARGV[1] - 1 do redis.call('SET', 'key:' .. i, i) end return 1", "0", KEYS);
        }
    }

    private static void assertKeysSurviveKill(Member member) throws IOException {
        member.process().killAtOnce();
        member.startAgain();
        try (Wire client = member.client()) {
            assertThat(client.callText("INFO", "keyspace")).contains("db0:keys=" + KEYS + ",");
        }
    }
}
