package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `linearizable-reads`. The sets have no isolation timeout, so no clock can prevent a stale read.
final class LinearizableReadsIT {
    private static final int PING_BYTES = 14;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path directory = Path.of("");

    private MemberSet start(String durability, String linearizableReads) throws IOException {
        MemberSet set = MemberSet.start(
                directory,
                3,
                "--replicaset-durability",
                durability,
                "--replicaset-isolation",
                "keep-writing",
                "--replicaset-quorum-timeout",
                "60000",
                "--linearizable-reads",
                linearizableReads);
        set.elect(1, 0);
        set.awaitSynced(0);
        assertThat(call(set.node(0), "SET", "key", "old")).isEqualTo("OK");
        return set;
    }

    private static String call(Member node, String... command) {
        try (Wire client = node.client()) {
            return client.callText(command);
        }
    }

    /// Elects node 1 without the knowledge of node 0, and overwrites the key there.
    private static void replaceMasterUnnoticed(MemberSet set) {
        for (Member replica : List.of(set.node(1), set.node(2))) {
            replica.await("offset", set.node(0).status("offset"));
            replica.peers(List.of());
        }
        set.node(0).peers(List.of());
        set.node(1).fence(2, MemberSet.COORDINATOR);
        set.node(2).fence(2, MemberSet.COORDINATOR);
        set.node(1).promote(2, MemberSet.COORDINATOR, set.majority(), set.voters());
        set.node(2).follow(2, set.node(1));
        assertThat(call(set.node(1), "SET", "key", "new")).isEqualTo("OK");
    }

    @Test
    void without_linearizable_reads_a_deposed_master_returns_stale_data() throws IOException {
        try (MemberSet set = start("quorum", "no")) {
            replaceMasterUnnoticed(set);
            long offset = set.node(0).number("offset");

            assertThat(call(set.node(0), "GET", "key")).isEqualTo("old");
            assertThat(set.node(0).number("offset")).isEqualTo(offset);
        }
    }

    @Test
    void with_linearizable_reads_a_deposed_master_never_returns_stale_data() throws IOException {
        try (MemberSet set = start("quorum", "yes")) {
            replaceMasterUnnoticed(set);
            try (Wire reader = set.node(0).client()) {
                reader.send("GET", "key");
                Awaitility.await("the reply is held")
                        .atMost(TIMEOUT)
                        .until(() -> set.node(0).process().info("held_replies").equals("1"));
                set.node(0).follow(2, set.node(1));

                assertThat(reader.everythingWithin(TIMEOUT)).doesNotContain("old");
                assertThat(reader.isClosedWithin(TIMEOUT)).isTrue();
            }
            assertThat(call(set.node(1), "GET", "key")).isEqualTo("new");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorum", "quorum-fsync"})
    void reads_wait_out_a_switchover_pause_without_advancing_the_offset(String durability) throws IOException {
        try (MemberSet set = start(durability, "yes");
                Wire reader = set.node(0).client()) {
            Member master = set.node(0);
            assertThat(reader.callText("GET", "key")).isEqualTo("old");
            assertThat(reader.callText("EVAL_RO", "return redis.call('GET', 'key')", "0"))
                    .isEqualTo("old");

            long offset = master.pause(60_000).number("offset");
            reader.send("GET", "key");
            Awaitility.await("the read waits")
                    .atMost(TIMEOUT)
                    .until(() -> master.process().info("blocked_clients").equals("1"));
            assertThat(master.number("offset")).isEqualTo(offset);
            set.node(1).await("offset", String.valueOf(offset));
            assertThat(call(set.node(1), "GET", "key")).isEqualTo("old");
            master.pause(0);

            assertThat(reader.readText()).isEqualTo("old");
            assertThat(master.number("offset")).isEqualTo(offset + PING_BYTES);
        }
    }
}
