package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a member sends to an archiver. See `docs/development/archive.md`.
final class ArchiverIT {
    private static final Duration SILENCE = Duration.ofMillis(400);
    private static final String NOTICE = "REPLCONF replicaset-time ";

    @TempDir
    private Path directory;

    @Test
    void an_archiver_gets_the_writes_with_their_time_and_counts_as_no_replica() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1);
                Wire client = set.node(0).client()) {
            set.elect(1, 0);
            try (Wire archiver = archiver(set.node(0), "1")) {
                assertThat(archiver.callText("PSYNC", "?", "-1")).matches("CONTINUE [0-9a-f]{40} \\d+ NoHistory \\d+");
                long before = System.currentTimeMillis();
                client.callText("SET", "key", "value");

                String[] record = readUntil(archiver, "REPLCONF GETACK * replicaset-time ")
                        .split(" ", -1);
                assertThat(Long.parseLong(record[4])).isBetween(before, System.currentTimeMillis());
                assertThat(record[5]).isEqualTo(MemberSet.SET_ID);
                readUntil(archiver, "SET key value");
                readUntil(archiver, NOTICE);
                archiver.send("REPLCONF", "ACK", "1000000");
                assertThat(client.callText("WAIT", "1", "100")).isEqualTo("0");
                assertThat(client.callText("INFO")).contains("connected_slaves:0", "sync_full:0");
            }
        }
    }

    @Test
    void an_archiver_that_stops_reading_does_not_stop_the_writers() throws IOException {
        try (MemberSet set = MemberSet.start(
                        directory,
                        1,
                        "--repl-backlog-disk-size",
                        "0",
                        "--client-output-buffer-limit",
                        "replica 4mb 0 0");
                Wire client = set.node(0).client()) {
            set.elect(1, 0);
            try (Wire archiver = archiver(set.node(0), "1")) {
                archiver.callText("PSYNC", "?", "-1");
                String value = "v".repeat(256 * 1024);
                for (int i = 0; i < 200; i++) {
                    assertThat(client.callText("SET", "key", value)).isEqualTo("OK");
                }

                assertThat(archiver.isClosedWithin(Duration.ofSeconds(30))).isTrue();
                assertThat(client.callText("INFO", "stats")).contains("repl_throttled_ms:0");
            }
        }
    }

    @Test
    void an_archiver_gets_no_write_that_a_quorum_lacks() throws IOException {
        try (MemberSet set = MemberSet.start(
                        directory, 2, "--replicaset-durability", "quorum", "--replicaset-quorum-timeout", "600");
                Wire client = set.node(0).client()) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire archiver = archiver(set.node(0), "1")) {
                archiver.callText("PSYNC", "?", "-1");
                client.callText("SET", "key", "committed");
                readUntil(archiver, "SET key committed");
                set.node(1).process().killAtOnce();

                assertThat(client.callText("SET", "key", "uncommitted")).startsWith("-");
                assertThat(archiver.everythingWithin(SILENCE)).doesNotContain("uncommitted");
            }
        }
    }

    @Test
    void a_replica_serves_only_its_backlog_and_a_new_master_continues_at_the_fork() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 2);
                Wire client = set.node(0).client()) {
            set.elect(1, 0);
            set.awaitSynced(0);
            String id = set.node(0).status("replid");
            String from = Long.toString(set.node(0).number("offset") + 1);
            client.callText("SET", "key", "value");
            client.callText("WAIT", "1", "0");

            try (Wire following = archiver(set.node(1), "1");
                    Wire reading = archiver(set.node(1), "backlog")) {
                assertThat(following.callText("PSYNC", id, from)).startsWith("-NOTMASTER");
                assertThat(reading.callText("PSYNC", id, from)).isEqualTo("CONTINUE " + id + " " + from);
                readUntil(reading, "SET key value");
            }

            set.elect(2, 1);
            set.awaitSynced(1);
            String fork = set.node(1)
                    .client()
                    .callText("INFO", "replication")
                    .replaceAll("(?s).*second_repl_offset:(\\d+).*", "$1");
            try (Wire ahead = archiver(set.node(1), "1")) {
                assertThat(ahead.callText("PSYNC", id, "1000000"))
                        .isEqualTo("CONTINUE " + set.node(1).status("replid") + " " + fork);
            }
        }
    }

    private static Wire archiver(Member node, String mode) {
        Wire wire = node.client();
        assertThat(wire.callText("AUTH", "replicaset:backup", NodeProcess.BACKUP_PASSWORD))
                .isEqualTo("OK");
        assertThat(wire.callText("REPLCONF", "replicaset-archive", mode)).isEqualTo("OK");
        return wire;
    }

    /// Returns the first command that begins with this text, within a minute of notices.
    private static String readUntil(Wire archiver, String beginning) {
        return Stream.generate(archiver::readText)
                .limit(600)
                .map(list -> list.replaceAll("[\\[\\],]", ""))
                .filter(command -> command.startsWith(beginning))
                .findFirst()
                .orElseThrow();
    }
}
