package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.persistence.PeerServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `replicaset-durability quorum`: an OK means that the write is held by a quorum, whatever happens.
@Tag("smoke")
final class QuorumIT {
    private static final String NO_QUORUM =
            "-NOQUORUM not enough voters acked in time; the outcome of what was sent on this connection and not"
                    + " answered is unknown";
    private static final Duration AT_ONCE = Duration.ofMillis(20);

    /// A quorum timeout in milliseconds, for tests in which it must expire.
    private static final String SHORT_TIMEOUT = "1000";

    /// A quorum timeout in milliseconds that must not expire, even on a busy machine.
    private static final String LONG_TIMEOUT = "30000";

    @TempDir
    Path directory = Path.of("");

    private MemberSet quorumSet(String timeoutMillis) throws IOException {
        return MemberSet.start(
                directory,
                3,
                "--replicaset-durability",
                "quorum",
                "--replicaset-quorum-timeout",
                timeoutMillis,
                "--client-output-buffer-limit",
                "replica 8mb 0 0",
                "--replicaset-isolation",
                "keep-writing");
    }

    @Test
    void a_reply_is_held_until_a_majority_has_the_write() throws IOException {
        try (MemberSet set = quorumSet(LONG_TIMEOUT)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire writer = set.node(0).client();
                    Wire reader = set.node(0).client();
                    Wire pinger = set.node(0).client()) {
                assertThat(writer.callText("SET", "key", "0")).isEqualTo("OK");
                set.node(1).process().signal("STOP");
                assertThat(writer.callText("SET", "key", "1")).isEqualTo("OK");
                set.node(2).process().signal("STOP");
                long before = Long.parseLong(set.node(0).process().info("master_repl_offset"));
                writer.send("SET", "key", "2");
                Awaitility.await("the write has run").until(() -> set.node(0).number("offset") > before);
                assertThat(writer.poll(Duration.ofMillis(300))).isEmpty();
                // A read of the uncommitted write waits too. A command that returns no data does not.
                reader.send("GET", "key");
                assertThat(reader.poll(Duration.ofMillis(100))).isEmpty();
                assertThat(pinger.callText("PING")).isEqualTo("PONG");
                set.node(1).process().signal("CONT");
                assertThat(writer.readText()).isEqualTo("OK");
                assertThat(reader.readText()).isEqualTo("2");
                set.node(2).process().signal("CONT");
            }
        }
    }

    @Test
    void a_large_pipeline_is_throttled_for_stalled_replicas_and_causes_no_full_sync() throws IOException {
        int writes = 3000;
        try (MemberSet set = quorumSet(LONG_TIMEOUT)) {
            // All three must hold a write. A replica outside the quorum could fall behind by more than its buffer.
            set.all().forEach(each -> each.fence(1, MemberSet.COORDINATOR));
            set.node(0).promote(1, MemberSet.COORDINATOR, 3, set.voters());
            set.node(1).follow(1, set.node(0));
            set.node(2).follow(1, set.node(0));
            set.awaitSynced(0);
            try (Wire writer = set.node(0).client();
                    Wire admin = set.node(0).client()) {
                set.node(1).process().signal("STOP");
                set.node(2).process().signal("STOP");
                String value = "x".repeat(10_000);
                var pipeline = CompletableFuture.runAsync(() -> {
                    for (int i = 0; i < writes; i++) {
                        writer.send("SET", "key", value);
                    }
                });
                Awaitility.await()
                        .atMost(Duration.ofSeconds(30))
                        .until(() -> set.node(0).number("offset") > 2 << 20);
                assertThat(writer.poll(Duration.ofMillis(500))).isEmpty();
                assertThat(set.node(0).number("offset")).isLessThan(3 << 20);
                set.node(1).process().signal("CONT");
                set.node(2).process().signal("CONT");

                for (int i = 0; i < writes; i++) {
                    assertThat(writer.readText()).isEqualTo("OK");
                }
                pipeline.join();
                assertThat(admin.callText("INFO", "stats")).contains("sync_full:2\r\n");
            }
        }
    }

    /// Waits until a write is answered in time. With a short timeout a busy machine may need more than one attempt.
    private static void awaitWrite(Member master) {
        Awaitility.await("a write held by a quorum in time")
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> {
                    try (Wire writer = master.client()) {
                        assertThat(writer.callText("SET", "key", "1")).isEqualTo("OK");
                    }
                });
    }

    @Test
    void a_quorum_timeout_reports_an_unknown_outcome() throws IOException {
        try (MemberSet set = quorumSet("5500")) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire writer = set.node(0).client();
                    Wire late = set.node(0).client()) {
                awaitWrite(set.node(0));
                set.node(1).process().signal("STOP");
                set.node(2).process().signal("STOP");
                long began = System.nanoTime();
                writer.send("SET", "key", "2").send("GET", "key").send("PING");
                assertThat(writer.readText()).isEqualTo(NO_QUORUM);
                // Longer than the default of 5 s, so the configured timeout was applied.
                assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(5400));
                assertThat(writer.isClosedWithin(Server.TIMEOUT)).isTrue();
                // The quorum is about to return, so the next write must not time out.
                assertThat(late.callText("CONFIG", "SET", "replicaset-quorum-timeout", LONG_TIMEOUT))
                        .isEqualTo("OK");
                late.send("SET", "key", "3");
                assertThat(late.poll(AT_ONCE)).isEmpty();
                set.node(1).process().signal("CONT");
                set.node(2).process().signal("CONT");
                // There is no false rejection either: the write with the unknown outcome has taken effect.
                assertThat(late.readText()).isEqualTo("OK");
            }
            set.node(1).await("offset", set.node(0).status("offset"));
            try (Wire client = set.node(1).client()) {
                assertThat(client.callText("GET", "key")).isEqualTo("3");
            }
        }
    }

    @Test
    void a_deposed_master_never_acknowledges_a_write_that_its_successor_lacks() throws IOException {
        try (MemberSet set = quorumSet(SHORT_TIMEOUT)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            List<String> voters = set.voters();
            try (Wire writer = set.node(0).client()) {
                set.node(1).fence(2, MemberSet.COORDINATOR);
                set.node(2).fence(2, MemberSet.COORDINATOR);
                writer.send("SET", "key", "lost");
                set.node(1).promote(2, MemberSet.COORDINATOR, 2, voters);
                set.node(2).follow(2, set.node(1));
                set.node(0).follow(2, set.node(1));
                assertThat(writer.isClosedWithin(Server.TIMEOUT)).isTrue();
            }
            set.awaitSynced(1);
            try (Wire client = set.node(0).client()) {
                assertThat(client.callText("GET", "key")).isEmpty();
            }
        }
    }

    @Test
    void acks_relayed_through_a_replica_chain_count_towards_the_quorum() throws IOException {
        try (MemberSet set = quorumSet(LONG_TIMEOUT)) {
            List<String> voters = set.voters();
            set.all().forEach(each -> each.fence(1, MemberSet.COORDINATOR));
            // All three must hold a write, and the third is reached through the second.
            set.node(0).promote(1, MemberSet.COORDINATOR, 3, voters);
            set.node(1).follow(1, set.node(0));
            set.node(2).follow(1, set.node(1));
            set.node(2).await("synced", "1");
            set.node(0).await("committedEpoch", "1");
            try (Wire writer = set.node(0).client()) {
                // MembersReplicationTest checks in virtual time that a forwarded ack waits for no timer.
                for (int i = 0; i < 20; i++) {
                    assertThat(writer.callText("SET", "key", Integer.toString(i)))
                            .isEqualTo("OK");
                }
                set.node(2).process().signal("STOP");
                writer.send("SET", "key", "held");
                assertThat(writer.poll(Duration.ofMillis(300))).isEmpty();
                set.node(2).process().signal("CONT");
                assertThat(writer.readText()).isEqualTo("OK");
            }
        }
    }

    @Test
    void a_node_with_a_replaced_disk_does_not_count_towards_the_quorum() throws IOException {
        try (MemberSet set = quorumSet(SHORT_TIMEOUT)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            String before = set.node(2).nodeId();
            set.node(2).process().killAtOnce();
            try (var files = Files.list(directory.resolve("kv-2"))) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            set.node(2).startAgain();
            assertThat(set.node(2).nodeId()).isNotEqualTo(before);
            assertThat(set.node(2).status("role")).isEqualTo("joining");
            set.node(2).follow(1, set.node(0));
            set.node(2).await("synced", "1");
            assertThat(set.node(2).status("voters"))
                    .contains(before)
                    .doesNotContain(set.node(2).nodeId());
            set.node(1).process().signal("STOP");
            try (Wire writer = set.node(0).client()) {
                // The new node has the write, but it is not a voter, so its ack does not count.
                assertThat(writer.callText("SET", "key", "value")).isEqualTo(NO_QUORUM);
            }
            set.node(1).process().signal("CONT");
            set.node(2).await("offset", set.node(0).status("offset"));
        }
    }

    @Test
    void a_plain_redis_replica_counts_for_the_wait_command_but_not_for_the_quorum() throws IOException {
        try (MemberSet set = quorumSet(SHORT_TIMEOUT);
                var redis = PeerServer.start(
                        Files.createDirectory(directory.resolve("redis")),
                        "--replicaof",
                        "127.0.0.1 " + set.node(0).port())) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire writer = set.node(0).client();
                    var client = redis.client()) {
                Awaitility.await()
                        .atMost(Duration.ofSeconds(20))
                        .until(() -> writer.callText("WAIT", "3", "10").equals("3"));
                set.node(1).process().signal("STOP");
                set.node(2).process().signal("STOP");
                assertThat(writer.callText("SET", "key", "value")).isEqualTo(NO_QUORUM);
                // The write was replicated without waiting for the quorum, but arrives asynchronously.
                Awaitility.await()
                        .atMost(Duration.ofSeconds(20))
                        .untilAsserted(() -> assertThat(client.get("key")).isEqualTo("value"));
                set.node(1).process().signal("CONT");
                set.node(2).process().signal("CONT");
            }
        }
    }
}
