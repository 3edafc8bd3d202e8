package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the data in a member's AOF outlasts an interrupted full sync, and one after a loss.
final class BestCopyIT {
    @TempDir
    Path directory = Path.of("");

    /// Adds a member without a vote, which has the key `saved` on disk.
    private Member addReplica(MemberSet set, String... arguments) throws IOException {
        set.node(0).await("writesOpen", "1");
        try (Wire client = set.node(0).client()) {
            assertThat(client.callText("SET", "saved", "value")).isEqualTo("OK");
        }
        Member replica = set.add(directory, arguments);
        replica.follow(1, set.node(0));
        awaitSavedSync(replica);
        return replica;
    }

    private static void awaitSavedSync(Member replica) {
        replica.await("synced", "1");
        SentinelClients.await(() -> !replica.status().fields().containsKey("awaitsSave"));
    }

    @Test
    void a_member_that_dropped_its_data_for_a_full_sync_votes_only_after_loading_its_aof() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1, "--enable-debug-command", "yes")) {
            set.elect(1, 0);
            Member replica = addReplica(set, "--appendonly", "yes", "--maxmemory", "2mb", "--dir-max-size", "1mb");
            try (Wire client = replica.client();
                    Wire master = set.node(0).client()) {
                assertThat(client.callText("CONFIG", "SET", "key-load-delay", "1000"))
                        .isEqualTo("OK");
                master.callText("DEBUG", "POPULATE", "30000", "key", "100");
                master.callText("DEBUG", "CHANGE-REPL-ID");
                master.callText("CLIENT", "KILL", "TYPE", "REPLICA");
            }
            replica.await("historyEpoch", "0");

            assertThat(replica.command("FENCE", MemberSet.SET_ID, "2", MemberSet.COORDINATOR))
                    .startsWith("-LOADING ");

            assertThat(replica.process().exitCode()).isEqualTo(1);
            set.node(0).process().killAtOnce();
            replica.startAgain();
            assertThat(replica.fence(2, MemberSet.COORDINATOR).text("historyEpoch"))
                    .isEqualTo("1");
            try (Wire client = replica.client()) {
                assertThat(client.callText("GET", "saved")).isEqualTo("value");
            }
        }
    }

    @Test
    void a_member_with_the_recorded_aof_of_format_5_that_was_kept_aside_gets_a_full_sync() throws IOException {
        Path aof = Files.createDirectories(directory.resolve("kv-1/appendonlydir"));
        try (var recorded = Files.newDirectoryStream(Path.of("src/test/resources/format-5/kept-aside/appendonlydir"))) {
            for (Path file : recorded) {
                Files.copy(file, aof.resolve(file.getFileName()));
            }
        }
        try (MemberSet set = MemberSet.start(directory, 1)) {
            set.elect(1, 0);
            set.node(0).await("writesOpen", "1");
            Member replica = set.add(directory, "--appendonly", "yes");
            try (Wire client = replica.client()) {
                assertThat(client.callText("EXISTS", "foreign")).isEqualTo("1");

                replica.follow(1, set.node(0));

                replica.await("synced", "1");
                assertThat(client.callText("EXISTS", "foreign")).isEqualTo("0");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_member_whose_base_has_no_position_keeps_its_files_and_gets_a_full_sync(boolean rewritesAndRestarts)
            throws IOException {
        try (Server other = Program.NODE.start(directory, "other", "--appendonly", "yes");
                Wire client = other.wire()) {
            assertThat(client.callText("SET", "foreign", "value")).isEqualTo("OK");
            assertThat(client.callText("SAVE")).isEqualTo("OK");
        }
        try (MemberSet set = MemberSet.start(directory, 1)) {
            set.elect(1, 0);
            set.node(0).await("writesOpen", "1");
            try (Wire client = set.node(0).client()) {
                assertThat(client.callText("SET", "far", "v".repeat(5_000))).isEqualTo("OK");
            }
            Member replica = addReplica(set, "--appendonly", "yes");
            // The promise keeps the member from following until the next election.
            replica.fence(2, MemberSet.COORDINATOR);
            replica.process().killAtOnce();
            Path files = directory.resolve(replica.name());
            try (var bases = Files.newDirectoryStream(files.resolve("appendonlydir"), "*.base.rdb")) {
                for (Path base : bases) {
                    Files.write(base, Files.readAllBytes(directory.resolve("other/dump.rdb")));
                }
            }

            replica.startAgain();
            replica.process().awaitLog("Kept the files in displaced-0-0.aof");
            if (rewritesAndRestarts) {
                try (Wire client = replica.client()) {
                    assertThat(client.callText("BGREWRITEAOF")).startsWith("Background");
                }
                replica.process().awaitLog("Background AOF rewrite finished successfully");
                replica.process().killAtOnce();
                replica.startAgain();
            }
            try (Wire client = replica.client()) {
                assertThat(client.callText("EXISTS", "foreign")).isEqualTo("1");
            }
            set.elect(3, 0);

            replica.await("synced", "1");
            try (Wire client = replica.client()) {
                assertThat(client.callText("GET", "saved")).isEqualTo("value");
                assertThat(client.callText("EXISTS", "foreign")).isEqualTo("0");
            }
            assertThat(files.resolve("displaced-0-0.aof")).isNotEmptyDirectory();
        }
    }

    @Test
    void a_standalone_server_loads_the_aof_that_a_loss_has_displaced() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1)) {
            set.elect(1, 0);
            Member master = set.node(0);
            try (Wire client = master.client()) {
                assertThat(client.callText("SAVE")).isEqualTo("OK");
            }
            Member replica = addReplica(set, "--appendonly", "yes");
            // The master returns with its snapshot, which lacks the key, and is elected all the same.
            master.process().killAtOnce();
            master.startAgain();
            master.fence(2, MemberSet.COORDINATOR);
            master.promote(2, MemberSet.COORDINATOR, 1, List.of(master.nodeId()));

            replica.follow(2, master);
            replica.await("historyEpoch", "2");
            awaitSavedSync(replica);

            Path[] kept;
            try (var files = Files.list(directory.resolve(replica.name()))) {
                kept = files.filter(file -> file.toString().contains("displaced-1-"))
                        .toArray(Path[]::new);
            }
            assertThat(kept).hasSize(1);
            Files.move(
                    kept[0], Files.createDirectory(directory.resolve("rescue")).resolve("appendonlydir"));
        }
        try (Server rescue = Program.NODE.start(directory, "rescue", "--appendonly", "yes");
                Wire client = rescue.wire()) {
            assertThat(client.callText("GET", "saved")).isEqualTo("value");
        }
    }
}
