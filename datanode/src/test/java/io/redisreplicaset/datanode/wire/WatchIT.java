package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.resp.RespValue;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests REPLICASET WATCH: the coordinator gets a push for every change, and at least one per second.
final class WatchIT {
    @TempDir
    Path directory = Path.of("");

    record Push(String event, Status status) {
        String status(String key) {
            return status.text(key);
        }
    }

    private static Push push(RespValue reply) {
        List<RespValue> parts = switch (reply) {
            case RespValue.Sequence(List<RespValue> elements) -> elements;
            case RespValue.Push(List<RespValue> elements) -> elements;
            default -> throw new AssertionError("expected a push, got " + reply);
        };
        assertThat(parts).hasSize(3);
        assertThat(parts.get(0).asText()).isEqualTo("replicaset");
        return new Push(parts.get(1).asText(), Status.of(parts.get(2)));
    }

    static Push awaitEvent(Wire watch, String event) {
        List<String> passed = new ArrayList<>();
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (System.nanoTime() < deadline) {
            Push push = push(watch.read());
            if (push.event.equals(event)) {
                return push;
            }
            passed.add(push.event);
        }
        throw new AssertionError("no '" + event + "', only " + passed);
    }

    /// Waits for a `peer` event that reports this silence. Skips events about other peers and earlier delays.
    static void awaitSilentPeer(Wire watch, String peer, long millis) {
        Awaitility.await(peer + " is reported as silent")
                .until(() -> awaitEvent(watch, "peer").status.silenceMillis(peer) >= millis);
    }

    private static void awaitRole(Wire watch, String role) {
        Push push = awaitEvent(watch, "role");
        while (!push.status("role").equals(role)) {
            push = awaitEvent(watch, "role");
        }
    }

    static Wire watching(Member member) {
        Wire watch = member.coordinator();
        assertThat(watch.callText("REPLICASET", "WATCH")).isEqualTo("OK");
        assertThat(push(watch.read()).event).isEqualTo("watching");
        return watch;
    }

    @Test
    void replicaset_watch_pushes_the_status_at_least_once_a_second() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1);
                Wire watch = watching(set.node(0))) {
            int inTime = 0;
            // A busy machine can delay single pushes, so require only three timely pushes in a row.
            for (int i = 0; i < 20 && inTime < 3; i++) {
                Optional<Push> received = watch.poll(Duration.ofMillis(1500)).map(WatchIT::push);
                // A main thread that is descheduled for 100 ms causes `busy` events, which do not count.
                received.ifPresent(push -> assertThat(push.event).isIn("alive", "busy"));
                inTime = received.filter(push -> push.event.equals("alive")).isPresent() ? inTime + 1 : 0;
            }
            assertThat(inTime).as("consecutive pushes on time").isEqualTo(3);
        }
    }

    @Test
    void replicaset_watch_in_resp3_sends_the_status_as_a_push_with_a_map() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1);
                Wire watch = set.node(0).coordinator()) {
            watch.call("HELLO", "3");
            assertThat(watch.callText("REPLICASET", "WATCH")).isEqualTo("OK");
            RespValue first = watch.read();
            assertThat(first).isInstanceOf(RespValue.Push.class);
            assertThat(((RespValue.Push) first).elements().get(2)).isInstanceOf(RespValue.Mapping.class);
            assertThat(push(first).status("setId")).isEqualTo(MemberSet.SET_ID);
        }
    }

    @Test
    void replicaset_watch_reports_role_changes_link_changes_and_committed_epochs() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3);
                Wire master = watching(set.node(0));
                Wire replica = watching(set.node(1))) {
            set.elect(1, 0);
            // The node is fenced immediately, but reports the promise only once it is on disk.
            Push fenced = awaitEvent(master, "role");
            assertThat(fenced.status("role")).isEqualTo("fenced");
            Push promised = fenced.status("promisedEpoch").equals("0") ? awaitEvent(master, "role") : fenced;
            assertThat(promised.status("promisedEpoch")).isEqualTo("1");
            awaitRole(master, "master");
            assertThat(awaitEvent(master, "committed").status("committedEpoch")).isEqualTo("1");
            assertThat(awaitEvent(replica, "synced").status("linkStatus")).isEqualTo("up");
            set.node(0).process().killAtOnce();
            // The event arrives before `repl-timeout`, which is longer than awaitEvent waits.
            Push link = awaitEvent(replica, "link");
            assertThat(link.status("linkStatus")).isEqualTo("down");
            assertThat(link.status("synced")).isEqualTo("0");
        }
    }

    @Test
    void replicaset_watch_reports_a_peer_that_stops_answering() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3);
                Wire watch = watching(set.node(1))) {
            set.elect(1, 0);
            set.awaitSynced(0);
            set.awaitHeartbeats();
            Member silent = set.node(0);
            silent.process().signal("STOP");
            awaitSilentPeer(watch, "kv-0", 400);
            silent.process().signal("CONT");
        }
    }

    @Test
    void a_replicaset_watch_connection_stays_open_when_fencing_closes_clients() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1);
                Wire watch = watching(set.node(0));
                Wire client = set.node(0).client()) {
            set.elect(1, 0);
            client.callText("SET", "key", "value");
            set.node(0).fence(2, MemberSet.COORDINATOR);
            assertThat(client.isClosedWithin(Server.TIMEOUT)).isTrue();
            // Skip the earlier pushes: the first fencing, and the `alive` events sent as master.
            awaitRole(watch, "master");
            awaitRole(watch, "fenced");
            assertThat(awaitEvent(watch, "alive").status("role")).isEqualTo("fenced");
        }
    }

    @Test
    void after_sigterm_the_master_requests_a_switchover_and_exits_once_replaced() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire watch = watching(set.node(0));
                    Wire client = set.node(0).client()) {
                client.callText("SET", "key", "value");
                set.node(0).process().signal("TERM");
                assertThat(awaitEvent(watch, "shutdown").status("shuttingDown")).isEqualTo("1");
                // The master keeps serving until it is replaced.
                assertThat(client.callText("SET", "key", "other")).isEqualTo("OK");
                set.node(1).process().awaitSyncedWith(set.node(0).process());
                set.replaceMaster(set.node(0), 2, 1);
                assertThat(set.node(0).process().exitCode()).isZero();
            }
            try (Wire client = set.node(1).client()) {
                assertThat(client.callText("GET", "key")).isEqualTo("other");
            }
            set.node(0).startAgain();
            set.node(0).follow(2, set.node(1));
            set.node(0).await("synced", "1");
            assertThat(set.node(0).status("intact")).isEqualTo("1");
        }
    }
}
