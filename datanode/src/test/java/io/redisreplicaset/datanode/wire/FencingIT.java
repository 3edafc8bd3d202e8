package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.MembershipConfig;
import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests epoch promises: the effects of REPLICASET FENCE, PROMOTE and FOLLOW, and when each is rejected.
@Tag("smoke")
final class FencingIT {
    private static final String COORDINATOR = MemberSet.COORDINATOR;
    private static final String READONLY = "-READONLY This node is not the master of its set";

    @TempDir
    Path directory = Path.of("");

    @Test
    void a_promised_epoch_is_persisted_before_the_reply_and_survives_a_restart() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1)) {
            Member node = set.node(0);
            node.fence(7, COORDINATOR);
            assertThat(Files.readString(directory.resolve("kv-0/node.meta")))
                    .contains("7")
                    .contains(COORDINATOR);
            String nodeId = node.nodeId();
            String runId = node.status("runId");

            node.process().killAtOnce();
            node.startAgain();

            assertThat(node.status("promisedEpoch")).isEqualTo("7");
            assertThat(node.status("promisedTo")).isEqualTo(COORDINATOR);
            assertThat(node.nodeId()).isEqualTo(nodeId);
            assertThat(node.status("runId")).isNotEqualTo(runId);
            assertThat(node.command("FENCE", MemberSet.SET_ID, "6", COORDINATOR))
                    .isEqualTo("-STALEEPOCH promised 7 to operator-1");
            assertThat(node.command("FENCE", MemberSet.SET_ID, "7", "operator-2"))
                    .isEqualTo("-STALEEPOCH promised 7 to operator-1");
            // A promise made before the restart does not allow the new process to be promoted.
            assertThat(node.command("PROMOTE", MemberSet.SET_ID, "7", COORDINATOR, "1", nodeId))
                    .startsWith("-NOPROMISE ");
            node.fence(8, COORDINATOR);
            node.promote(8, COORDINATOR, 1, List.of(nodeId));
            assertThat(node.status("role")).isEqualTo("master");
        }
    }

    @Test
    void commands_of_another_set_or_epoch_are_refused_with_the_reason() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1)) {
            Member node = set.node(0);
            String wrongSet = "-WRONGSET This node belongs to set '" + MemberSet.SET_ID + "'";
            assertThat(node.command("FENCE", "other", "1", COORDINATOR)).isEqualTo(wrongSet);
            assertThat(node.command("PROMOTE", "other", "1", COORDINATOR, "1", node.nodeId()))
                    .isEqualTo(wrongSet);
            assertThat(node.command("FOLLOW", "other", "1", "127.0.0.1", "1")).isEqualTo(wrongSet);
            assertThat(node.command("PAUSE", "other", "1")).isEqualTo(wrongSet);
            assertThat(node.command("PEERS", "other")).isEqualTo(wrongSet);
            node.fence(3, COORDINATOR);
            assertThat(node.command("PROMOTE", MemberSet.SET_ID, "2", COORDINATOR, "1", node.nodeId()))
                    .isEqualTo("-STALEEPOCH promised 3 to operator-1");
            assertThat(node.command("FOLLOW", MemberSet.SET_ID, "2", "127.0.0.1", "1"))
                    .isEqualTo("-STALEEPOCH promised 3 to operator-1");
            assertThat(node.command("PROMOTE", MemberSet.SET_ID, "3", COORDINATOR, "1", "0".repeat(40)))
                    .startsWith("-ERR voters: expected this node's id " + node.nodeId());
            node.promote(3, COORDINATOR, 1, List.of(node.nodeId()));
            assertThat(node.command("FOLLOW", MemberSet.SET_ID, "3", "127.0.0.1", "1"))
                    .isEqualTo("-ERR This node is the master of epoch 3; FOLLOW requires a later epoch");
            // Repeating PROMOTE on the promoted master is harmless.
            node.promote(3, COORDINATOR, 1, List.of(node.nodeId()));
        }
    }

    @Test
    void a_standalone_node_rejects_replicaset_commands() throws IOException {
        try (var node = NodeProcess.serving(NodeProcess.LaunchOptions.in(directory));
                Wire wire = new Wire(node.port())) {
            assertThat(wire.callText("REPLICASET", "STATUS")).isEqualTo("-ERR This node belongs to no set");
            assertThat(wire.callText("REPLICASET", "WATCH")).isEqualTo("-ERR This node belongs to no set");
        }
    }

    @Test
    void a_managed_node_rejects_replicaof() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1);
                Wire client = set.node(0).client()) {
            String refusal =
                    "-ERR This node belongs to a set: its coordinator chooses the master with REPLICASET PROMOTE"
                            + " and REPLICASET FOLLOW. Use the annotation redisreplicaset.io/switchover-to,"
                            + " or spec.source";
            assertThat(client.callText("REPLICAOF", "NO", "ONE")).isEqualTo(refusal);
            assertThat(client.callText("REPLICAOF", "127.0.0.1", "6379")).isEqualTo(refusal);
            assertThat(client.callText("SLAVEOF", "NO", "ONE")).isEqualTo(refusal);
            assertThat(client.callText("CONFIG", "SET", "replicaof", "127.0.0.1 6379"))
                    .startsWith("-ERR");
        }
    }

    @Test
    void a_new_node_is_read_only_until_promoted() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1);
                Wire client = set.node(0).client()) {
            assertThat(client.callText("SET", "key", "value")).isEqualTo(READONLY);
            assertThat(client.callText("ROLE")).doesNotContain("master");
            assertThat(client.callText("INFO", "replication")).contains("role:slave");
            set.elect(1, 0);
            assertThat(client.callText("SET", "key", "value")).isEqualTo("OK");
            assertThat(client.callText("INFO", "replication")).contains("role:master");
        }
    }

    private record Answer(String text, long atNanos) {}

    /// Reads a client's reply and its arrival time on a separate thread, so that one client cannot delay another.
    private static CompletableFuture<Answer> answerOf(Wire client) {
        return CompletableFuture.supplyAsync(
                () -> new Answer(client.readText(), System.nanoTime()), Thread::startVirtualThread);
    }

    @Test
    void a_fenced_master_delays_clients_and_then_disconnects_them() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire idle = set.node(0).client();
                    Wire writer = set.node(0).client();
                    Wire reader = set.node(0).client();
                    Wire transaction = set.node(0).client()) {
                idle.callText("SET", "key", "value");
                transaction.callText("MULTI");
                transaction.callText("GET", "key");
                // Clients are parked for only a second, so send first. The commands wait until FENCE ends the pause.
                assertThat(idle.callText("CLIENT", "PAUSE", "60000", "ALL")).isEqualTo("OK");
                var written = answerOf(writer.send("SET", "key", "other"));
                // Reads are held too: the outcome of the election is unknown, so they could be stale.
                var read = answerOf(reader.send("GET", "key"));
                var executed = answerOf(transaction.send("EXEC"));
                long began = System.nanoTime();
                set.node(0).fence(2, COORDINATOR);
                assertThat(set.node(0).status("writesOpen")).isEqualTo("0");
                for (CompletableFuture<Answer> each : List.of(written, read, executed)) {
                    assertThat(each.join().text).isEqualTo(READONLY);
                    assertThat(each.join().atNanos - began).isGreaterThanOrEqualTo(MembershipConfig.PARK_NANOS);
                }
                assertThat(writer.isClosedWithin(Server.TIMEOUT)).isTrue();
                assertThat(reader.isClosedWithin(Server.TIMEOUT)).isTrue();
                assertThat(idle.isClosedWithin(Server.TIMEOUT)).isTrue();
            }
            assertThat(set.node(0).status("role")).isEqualTo("fenced");
            assertThat(set.node(0).status("epoch")).isEqualTo("1");
            try (Wire client = set.node(0).client()) {
                assertThat(client.callText("SET", "key", "other")).isEqualTo(READONLY);
                assertThat(client.callText("INFO", "replication")).contains("role:slave");
            }
        }
    }

    @Test
    void a_re_promoted_master_runs_the_writes_delayed_by_fencing() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3, "--replicaset-detection-timeout", "30000")) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire writer = set.node(0).client();
                    Wire coordinator = set.node(0).coordinator()) {
                String promise = MemberSet.SET_ID + " 2 " + COORDINATOR;
                String promote = "REPLICASET PROMOTE " + promise + " 2 " + String.join(" ", set.voters());
                long offset = set.node(0).number("offset");
                // Clients are parked for only a second, so send everything ahead. FENCE ends the pause.
                writer.sendText("CLIENT PAUSE 60000 WRITE\r\nSET key value\r\n");
                assertThat(writer.readText()).isEqualTo("OK");

                coordinator.sendText("REPLICASET FENCE " + promise + "\r\n" + promote + "\r\n");

                assertThat(Status.of(coordinator.read()).number("offset")).isEqualTo(offset);
                assertThat(Status.of(coordinator.read()).text("role")).isEqualTo("master");
                assertThat(writer.readText()).isEqualTo("OK");
            }
        }
    }

    @Test
    void a_fenced_replica_stops_replicating_and_acking() throws IOException {
        // Use a long heartbeat interval, or the master would learn of the promise and fence itself.
        try (MemberSet set = MemberSet.start(
                directory, 3, "--replicaset-detection-timeout", "600000", "--replicaset-isolation", "keep-writing")) {
            set.elect(1, 0);
            set.awaitSynced(0);
            long offset = set.node(2).fence(2, COORDINATOR).number("offset");
            try (Wire client = set.node(0).client()) {
                client.callText("SET", "key", "value");
                // WAIT counts the unfenced replica as soon as it acknowledges.
                assertThat(client.callText("WAIT", "1", "20000")).isEqualTo("1");
                assertThat(client.callText("WAIT", "2", "300")).isEqualTo("1");
            }
            assertThat(set.node(2).number("offset")).isEqualTo(offset);
            assertThat(set.node(2).status("linkStatus")).isEqualTo("none");
        }
    }

    @Test
    void a_master_that_learns_of_a_later_epoch_fences_itself() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            // The coordinator reaches every node except the master.
            set.node(1).fence(2, COORDINATOR);
            set.node(2).fence(2, COORDINATOR);
            set.node(0).await("role", "fenced");
            try (Wire client = set.node(0).client()) {
                assertThat(client.callText("SET", "key", "value")).isEqualTo(READONLY);
            }
        }
    }

    @Test
    void a_restarted_replica_reconnects_to_its_upstream() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire client = set.node(0).client()) {
                client.callText("SET", "key", "value");
                client.callText("WAIT", "2", "20000");
            }
            set.node(1).process().signal("TERM");
            assertThat(set.node(1).process().exitCode()).isZero();
            set.node(1).startAgain();
            assertThat(set.node(1).status("intact")).isEqualTo("1");
            set.node(1).await("synced", "1");
            try (Wire client = set.node(0).client()) {
                assertThat(client.callText("INFO", "stats")).contains("sync_full:2", "sync_partial_ok:1");
                client.callText("SET", "key", "other");
                assertThat(client.callText("WAIT", "2", "20000")).isEqualTo("2");
            }
            set.node(2).process().killAtOnce();
            set.node(2).startAgain();
            // The killed replica saved nothing, so it is not intact until it has caught up with the master.
            set.updatePeers();
            set.node(2).await("synced", "1");
            set.node(2).await("intact", "1");
        }
    }

    @Test
    void a_master_that_is_shutting_down_still_answers_fence() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            Member master = set.node(0);
            try (Wire client = master.client()) {
                client.send("SHUTDOWN", "NOSAVE");
                Awaitility.await().until(() -> master.status("shuttingDown").equals("1"));

                // Without this promise the coordinator cannot proceed and considers the master dead.
                assertThat(master.fence(2, "operator-1").text("promisedEpoch")).isEqualTo("2");
            }
        }
    }
}
