package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Requests that arrive together run in one event-loop iteration. Each must see the effects of the earlier ones.
final class SameIterationIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void a_coordinator_sees_the_write_before_its_command() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            Member master = set.node(0);
            try (Wire client = master.client();
                    Wire coordinator = master.coordinator()) {
                for (String command : new String[] {"STATUS", "PAUSE " + MemberSet.SET_ID + " 60000"}) {
                    String reported =
                            inOneIteration(master, client, coordinator, command).text("offset");
                    assertThat(reported).as(command).isEqualTo(master.status("offset"));
                }
                master.pause(0);
                long before = master.number("offset");
                Status fenced =
                        inOneIteration(master, client, coordinator, "FENCE " + MemberSet.SET_ID + " 2 operator-1");
                // The offset that an election compares must include every acknowledged write.
                assertThat(Long.parseLong(fenced.text("offset"))).isGreaterThan(before);
            }
        }
    }

    /// Sends a write and a REPLICASET command to the stopped node, so that it reads both in one event-loop iteration.
    private static Status inOneIteration(Member node, Wire client, Wire coordinator, String command)
            throws IOException {
        node.process().signal("STOP");
        client.sendText("SET key value\r\n");
        coordinator.sendText("REPLICASET " + command + "\r\n");
        node.process().signal("CONT");
        assertThat(client.readText()).isEqualTo("OK");
        return Status.of(coordinator.read());
    }

    @Test
    void a_silent_peer_is_reported_even_if_another_peer_replies_late() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3, "--replicaset-detection-timeout", "1500");
                Wire watch = WatchIT.watching(set.node(1))) {
            set.elect(1, 0);
            set.awaitSynced(0);
            Member silent = set.node(0);
            Member responsive = set.node(2);
            Member watched = set.node(1);
            responsive.process().signal("STOP");
            Awaitility.await("it was asked and did not answer")
                    .until(() -> silenceMillis(watched.status(), "kv-2") > 400);
            silent.process().signal("STOP");
            watched.process().signal("STOP");
            // Queue kv-2's heartbeat reply, so that the watched node reads it first when it resumes after the detection
            // timeout.
            responsive.process().signal("CONT");
            Awaitility.await().pollDelay(Duration.ofSeconds(2)).until(() -> true);
            watched.process().signal("CONT");

            WatchIT.Push reported = WatchIT.awaitEvent(watch, "peer");
            assertThat(silenceMillis(reported.status(), "kv-0")).isGreaterThanOrEqualTo(1500);

            silent.process().signal("CONT");
        }
    }

    private static long silenceMillis(Status status, String peer) {
        return status.rows("peers").stream()
                .filter(row -> row.get(0).equals(peer))
                .mapToLong(row -> Long.parseLong(row.get(4)))
                .findFirst()
                .orElseThrow();
    }
}
