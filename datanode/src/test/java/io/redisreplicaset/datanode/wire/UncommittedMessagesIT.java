package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Subscribers of a `QuorumFsync` chain of real processes. A commit needs all three voters, so that stopping one leaves
/// a write uncommitted on the two others.
final class UncommittedMessagesIT {
    private static final Duration SILENCE = Duration.ofMillis(200);

    private static MasterPortSet cluster;
    private static MemberSet set;
    private static long epoch;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = new MasterPortSet(
                directory,
                3,
                "--replicaset-durability",
                "quorum-fsync",
                "--replicaset-quorum-timeout",
                "60000",
                "--replicaset-isolation",
                "keep-writing");
        set = cluster.set;
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    @BeforeEach
    void formChain() {
        List<String> voters = set.voters();
        epoch++;
        set.all().forEach(each -> each.fence(epoch, MemberSet.COORDINATOR));
        set.node(0).promote(epoch, MemberSet.COORDINATOR, 3, voters);
        set.node(1).follow(epoch, set.node(0));
        set.node(1).await("synced", "1");
        set.node(2).follow(epoch, set.node(1));
        set.awaitSynced(0);
    }

    private static Wire subscribed(Wire client) {
        assertThat(client.callText("SUBSCRIBE", "news")).contains("subscribe");
        return client;
    }

    /// Publishes while the end of the chain is stopped, and waits until the relay has applied the message.
    private static void publishUncommitted(Wire publisher, String message) throws IOException {
        long before = set.node(0).number("offset");
        set.node(2).process().signal("STOP");
        publisher.send("PUBLISH", "news", message);
        Awaitility.await().atMost(MasterPortSet.TIMEOUT).until(() -> set.node(1).number("offset") > before);
    }

    @Test
    void a_message_waits_for_its_commit_on_every_node() throws IOException {
        try (Wire atMaster = subscribed(set.node(0).client());
                Wire atRelay = subscribed(set.node(1).client());
                Wire atEnd = subscribed(set.node(2).client());
                Wire publisher = set.node(0).client()) {
            publishUncommitted(publisher, "first");
            assertThat(atMaster.poll(SILENCE)).isEmpty();
            assertThat(atRelay.poll(SILENCE)).isEmpty();
            set.node(2).process().signal("CONT");

            // Large enough for commit notices to fall between slices that end inside commands.
            String padding = "x".repeat(20_000);
            for (int i = 0; i < 100; i++) {
                publisher.send("PUBLISH", "news", padding + "<" + i + ">");
            }
            for (Wire subscriber : List.of(atMaster, atRelay, atEnd)) {
                assertThat(subscriber.readText()).contains("first");
                for (int i = 0; i < 100; i++) {
                    assertThat(subscriber.readText()).contains("<" + i + ">");
                }
            }
            Awaitility.await("the end of the chain has the master's offset")
                    .until(() -> set.node(2).number("offset") == set.node(0).number("offset"));
        }
    }

    @Test
    void a_handed_over_subscriber_gets_its_uncommitted_message_from_the_new_master() throws IOException {
        List<String> voters = set.voters();
        try (Wire subscriber = subscribed(cluster.client(0));
                Wire publisher = set.node(0).client()) {
            publishUncommitted(publisher, "held");
            set.node(0).pause(60_000);
            epoch++;
            set.node(0).fence(epoch, MemberSet.COORDINATOR);
            set.node(1).fence(epoch, MemberSet.COORDINATOR);
            assertThat(subscriber.poll(SILENCE)).isEmpty();
            set.node(1).promote(epoch, MemberSet.COORDINATOR, 2, voters);
            set.node(0).follow(epoch, set.node(1));
            set.node(2).process().signal("CONT");
            set.node(2).follow(epoch, set.node(1));

            assertThat(subscriber.readText()).contains("held");
            assertThat(subscriber.callText("PING")).contains("pong");
            set.awaitSynced(1);
        }
    }

    @Test
    void held_messages_count_against_the_output_buffer_limit() throws IOException {
        try (Wire subscriber = subscribed(set.node(0).client());
                Wire publisher = set.node(0).client()) {
            publisher.callText("CONFIG", "SET", "client-output-buffer-limit", "pubsub 64kb 0 0");

            publishUncommitted(publisher, "x".repeat(100_000));

            assertThat(subscriber.isClosedWithin(MasterPortSet.TIMEOUT)).isTrue();
            set.node(2).process().signal("CONT");
            assertThat(publisher.readText()).isEqualTo("1");
            publisher.callText("CONFIG", "SET", "client-output-buffer-limit", "pubsub 32mb 8mb 60");
        }
    }
}
