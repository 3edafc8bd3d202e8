package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests when the master of a set accepts, holds and rejects writes.
final class WriteAdmissionIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void an_isolated_master_rejects_writes_until_it_reaches_a_majority() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3, "--replicaset-isolation-timeout", "3000")) {
            set.elect(1, 0);
            set.awaitSynced(0);
            set.node(0).await("writesOpen", "1");
            try (Wire client = set.node(0).client();
                    Wire subscriber = set.node(0).client()) {
                assertThat(client.callText("SET", "key", "1")).isEqualTo("OK");
                subscriber.callText("SUBSCRIBE", "news");
                set.node(1).process().signal("STOP");
                set.node(2).process().signal("STOP");
                set.node(0).await("writesOpen", "0");
                assertThat(client.callText("SET", "key", "2"))
                        .isEqualTo("-NOREPLICAS This master has not heard from a majority of its set in time");
                assertThat(client.callText("GET", "key")).startsWith("-MASTERDOWN ");
                assertThat(client.callText("PING")).isEqualTo("PONG");
                assertThat(subscriber.isClosedWithin(Duration.ofSeconds(30))).isTrue();
                // One replica and the master form a majority.
                set.node(1).process().signal("CONT");
                set.node(0).await("writesOpen", "1");
                assertThat(client.callText("SET", "key", "3")).isEqualTo("OK");
                set.node(2).process().signal("CONT");
            }
        }
    }

    @Test
    void a_master_frozen_past_the_isolation_timeout_rejects_writes_on_waking() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3, "--replicaset-isolation-timeout", "500")) {
            set.elect(1, 0);
            set.awaitSynced(0);
            set.node(0).await("writesOpen", "1");
            try (Wire client = set.node(0).client()) {
                set.node(0).process().signal("STOP");
                client.send("SET", "key", "late");
                set.node(1).process().signal("STOP");
                set.node(2).process().signal("STOP");
                // Keep the master stopped for longer than the isolation timeout.
                assertThat(client.poll(Duration.ofMillis(700))).isEmpty();
                set.node(0).process().signal("CONT");
                assertThat(client.readText()).startsWith("-NOREPLICAS");
                set.node(1).process().signal("CONT");
                set.node(2).process().signal("CONT");
            }
        }
    }

    @Test
    void a_pause_delays_writes_without_rejecting_them() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            set.node(0).await("writesOpen", "1");
            try (Wire writer = set.node(0).client();
                    Wire reader = set.node(0).client()) {
                writer.callText("SET", "key", "1");
                assertThat(set.node(0).pause(60_000).text("paused")).isEqualTo("1");
                long offset = set.node(0).number("offset");
                writer.send("SET", "key", "2").send("GET", "key");
                assertThat(writer.poll(Duration.ofMillis(200))).isEmpty();
                assertThat(reader.callText("GET", "key")).isEqualTo("1");
                assertThat(set.node(0).number("offset")).isEqualTo(offset);
                set.node(0).pause(0);
                assertThat(writer.readText()).isEqualTo("OK");
                assertThat(writer.readText()).isEqualTo("2");

                // The pause expires by itself.
                long began = System.nanoTime();
                set.node(0).pause(200);
                assertThat(writer.callText("SET", "key", "3")).isEqualTo("OK");
                assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofMillis(200));
            }
            assertThat(set.node(0).command("PAUSE", MemberSet.SET_ID, "60001"))
                    .isEqualTo("-ERR millis: expected 0 to 60000, got 60001");
            assertThat(set.node(1).command("PAUSE", MemberSet.SET_ID, "10"))
                    .isEqualTo("-ERR PAUSE is for a master; this node is replica");
        }
    }

    @Test
    void a_replica_refuses_writes_and_answers_reads() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire client = set.node(1).client()) {
                assertThat(client.callText("SET", "key", "1"))
                        .isEqualTo("-READONLY You can't write against a read only replica.");
                // A replica cannot be made writable, because its data must match the set's.
                assertThat(client.callText("CONFIG", "SET", "replica-read-only", "no"))
                        .contains("a member of a set");
                assertThat(client.callText("FAILOVER")).startsWith("-ERR").contains("redisreplicaset.io/switchover-to");
                assertThat(client.callText("EVAL", "return redis.call('SET', 'key', '1')", "0"))
                        .startsWith("-READONLY");
            }
        }
    }
}
