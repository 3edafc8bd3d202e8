package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.replication.WiredLinks.Link;
import io.redisreplicaset.datanode.server.WiredNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that an election finds the data of a member without a vote, if the master is lost during its full sync.
final class InterruptedFullSyncTest {
    private static final String NO_MEMORY = "maxmemory 1";
    private static final String NO_DISK = "dir-max-size 1mb";

    private final WiredLinks links = new WiredLinks();
    private final WiredNode master;
    private final Path directory;

    InterruptedFullSyncTest(@TempDir Path masterDirectory, @TempDir Path directory) {
        this.directory = directory;
        master = WiredNode.member(masterDirectory, "cache-0", "enable-debug-command yes");
        master.promote(1);
        master.ask("SET kept value");
    }

    /// Returns a replica that has saved the key `kept`, and lost its link.
    private WiredNode disconnectedReplica(String... configuration) {
        WiredNode replica = WiredNode.member(directory, "cache-1", configuration);
        Link link = links.follow(replica, master, 1);
        replica.advance(1000);
        link.ofReplica().closes();
        return replica;
    }

    private Link reconnectForFullSync(WiredNode replica) {
        master.ask("DEBUG CHANGE-REPL-ID");
        for (int i = 0; i < 50; i++) {
            master.ask("SET later" + i + " value");
        }
        replica.advance(3000);
        return links.open(replica, master);
    }

    private void interruptFullSync(WiredNode replica) {
        Link link = reconnectForFullSync(replica);
        StringBuilder fullSync = new StringBuilder();
        for (int step = 0; step < 10 && !fullSync.toString().contains("later"); step++) {
            link.carryRequests();
            master.runUntilIdle();
            fullSync.append(link.atUpstream().receivedBytes());
        }
        link.ofReplica().sends(fullSync.substring(0, fullSync.lastIndexOf("later")));
        assertThat(replica.status("linkStatus")).isEqualTo("sync");
        link.ofReplica().closes();
    }

    private void completeFullSync(WiredNode replica) {
        WiredLinks.carry(reconnectForFullSync(replica));
        assertThat(replica.status("linkStatus")).isEqualTo("up");
    }

    private void assertKeepsItsData(WiredNode replica) {
        String offset = replica.status("offset");

        interruptFullSync(replica);

        assertThat(replica.status("historyEpoch")).isEqualTo("1");
        assertThat(replica.status("offset")).isEqualTo(offset);
        replica.promote(2);
        assertThat(replica.ask("GET kept")).isEqualTo("\"value\"");
    }

    @Test
    void a_member_keeps_its_data_if_memory_has_space_for_a_second_copy() {
        assertKeepsItsData(disconnectedReplica(NO_DISK));
    }

    @Test
    void a_member_keeps_its_data_if_the_disk_has_space_for_a_second_copy() {
        assertKeepsItsData(disconnectedReplica(NO_MEMORY, "dir-max-size 1gb"));
    }

    @Test
    void the_file_of_a_full_sync_does_not_get_the_space_of_a_running_save() throws IOException {
        WiredNode replica = disconnectedReplica(NO_MEMORY, "dir-max-size 74mb");
        Files.write(directory.resolve("temp-1-1.rdb"), new byte[10 << 20]);

        interruptFullSync(replica);

        assertThat(replica.status("historyEpoch")).isEqualTo("0");
    }

    @Test
    void a_member_does_not_vote_without_its_snapshot_after_a_half_applied_transaction() {
        WiredNode replica = WiredNode.member(directory, "cache-1");
        Link link = links.follow(replica, master, 1);
        replica.advance(1000);

        long _ = link.ofReplica().streams("MULTI", "SET key 1", "RENAME missing other", "EXEC");

        assertThat(replica.status("historyEpoch")).isEqualTo("0");
        assertThat(replica.coordinatorCommand("FENCE set-1 2 me")).startsWith("-LOADING This node restarts");
    }

    @Test
    void a_member_keeps_its_data_after_a_command_has_failed() {
        WiredNode replica = WiredNode.member(directory, "cache-1");
        long _ = links.follow(replica, master, 1).ofReplica().streams("RENAME missing other");
        assertThat(replica.status("intact")).isEqualTo("0");

        assertKeepsItsData(replica);
    }

    @ParameterizedTest
    @ValueSource(strings = {NO_DISK, "dir-max-size 0"})
    void a_member_that_dropped_saved_data_is_not_empty_and_does_not_vote(String limit) throws IOException {
        WiredNode replica = disconnectedReplica(NO_MEMORY, limit);
        byte[] saved = Files.readAllBytes(directory.resolve("dump.rdb"));

        interruptFullSync(replica);

        assertThat(replica.status("historyEpoch")).isEqualTo("0");
        assertThat(replica.status("empty")).isEqualTo("0");
        assertThat(replica.coordinatorCommand("FENCE set-1 2 me")).startsWith("-LOADING This node restarts");
        assertThat(directory.resolve("dump.rdb")).hasBinaryContent(saved);
    }

    @Test
    void a_member_without_space_for_a_second_copy_still_syncs_and_then_votes() {
        WiredNode replica = disconnectedReplica(NO_MEMORY, NO_DISK);
        interruptFullSync(replica);

        completeFullSync(replica);

        replica.promote(2);
        assertThat(replica.ask("DBSIZE")).isEqualTo(":51");
    }

    @Test
    void a_member_that_dropped_unsaved_data_votes_as_an_empty_one() {
        WiredNode replica = disconnectedReplica(NO_MEMORY, NO_DISK, "save \"\"");

        interruptFullSync(replica);

        assertThat(replica.status("empty")).isEqualTo("1");
        assertThat(replica.coordinatorCommand("FENCE set-1 2 me")).doesNotStartWith("-");
    }
}
