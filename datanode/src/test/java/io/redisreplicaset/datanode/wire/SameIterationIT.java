package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Requests that arrive together run in one event-loop iteration. Each must see the effects of the earlier ones.
final class SameIterationIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void the_offset_reported_to_the_operator_includes_the_immediately_preceding_write() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            Member master = set.node(0);
            for (String command : new String[] {"STATUS", "PAUSE " + MemberSet.SET_ID + " 60000"}) {
                assertReportsPrecedingWrite(master, command);
            }
            master.pause(0);
            // The offset that an election compares must include every acknowledged write.
            assertReportsPrecedingWrite(master, "FENCE " + MemberSet.SET_ID + " 2 operator-1");
        }
    }

    /// Sends a write and a REPLICASET command in one packet, so that they run in this order in one iteration. Two
    /// connections would have no order: the standby thread reads the coordinator's, the main thread the client's.
    private static void assertReportsPrecedingWrite(Member master, String command) {
        long before = master.number("offset");
        try (Wire wire = master.client()) {
            String login = "AUTH replicaset " + NodeProcess.SET_PASSWORD;
            wire.sendText("SET key value\r\n" + login + "\r\nREPLICASET " + command + "\r\n");
            assertThat(wire.readText()).as("SET").isEqualTo("OK");
            assertThat(wire.readText()).as("AUTH").isEqualTo("OK");
            long reported = Status.of(wire.read()).number("offset");
            assertThat(reported).as(command).isGreaterThan(before).isEqualTo(master.number("offset"));
        }
    }

    @Test
    void a_silent_peer_is_reported_even_if_another_peer_replies_late() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3, "--replicaset-detection-timeout", "1500");
                Wire watch = WatchIT.watching(set.node(1))) {
            set.elect(1, 0);
            set.awaitSynced(0);
            set.awaitHeartbeats();
            Member silent = set.node(0);
            Member responsive = set.node(2);
            Member watched = set.node(1);
            responsive.process().signal("STOP");
            Awaitility.await("it was asked and did not answer")
                    .until(() -> watched.status().silenceMillis("kv-2") > 400);
            silent.process().signal("STOP");
            watched.process().signal("STOP");
            // Queue kv-2's heartbeat reply, so that the watched node reads it first when it resumes after the detection
            // timeout.
            responsive.process().signal("CONT");
            long silenceAtStop = responsive.status().silenceMillis("kv-1");
            Awaitility.await("the watched node has been stopped for longer than the detection timeout")
                    .until(() -> responsive.status().silenceMillis("kv-1") > silenceAtStop + 1500);
            watched.process().signal("CONT");

            WatchIT.awaitSilentPeer(watch, "kv-0", 1500);

            silent.process().signal("CONT");
        }
    }
}
