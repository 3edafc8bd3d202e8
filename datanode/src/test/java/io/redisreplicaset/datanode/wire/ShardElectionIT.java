package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.ShardedSet.call;
import static io.redisreplicaset.datanode.wire.ShardedSet.recordIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.datanode.slots.SlotSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shards that elect their masters without the operator. `{b}` is in slot 3300 and `{a}` in slot 15495.
final class ShardElectionIT {
    private static final int SOURCE = 0;
    private static final int TARGET = 1;
    private static final List<Integer> SHARDS = List.of(SOURCE, TARGET);

    @Test
    void both_masters_of_a_migration_die_and_their_successors_finish_it_and_redirect_clients(@TempDir Path directory)
            throws IOException {
        try (ShardedSet set =
                ShardedSet.start(directory, 2, 3, "--replicaset-durability", "quorum", "--save", "3600 1")) {
            set.assign("0-16383");
            assertThat(call(set.master(SOURCE), "MSET {a}1 v {a}2 v")).isEqualTo("OK");
            // The migration cannot end until the target has saved its keys.
            delaySaves(set.nodes(TARGET), 100_000_000);
            set.handOver(SlotSet.of(8192, 16_383), TARGET);
            SHARDS.forEach(set::awaitReplicas);

            SHARDS.forEach(shard -> killMasterUnderPermit(set, shard));
            SHARDS.forEach(set::awaitSelfElection);
            assertThat(recordIn(set.report(SOURCE)).pending()).isPresent();
            delaySaves(survivors(set, TARGET), 0);

            await().atMost(Server.TIMEOUT.multipliedBy(3)).pollInSameThread().untilAsserted(() -> {
                // A stall of the machine can cause another election.
                SHARDS.forEach(set::awaitSelfElection);
                assertThat(set.report(SOURCE)).containsEntry("hiddenKeys", "0");
                assertThat(call(set.master(TARGET), "EXISTS {a}1 {a}2")).isEqualTo("2");
                assertAllLeadTo(set, SOURCE, "{b}");
                assertAllLeadTo(set, TARGET, "{a}");
                assertBroadcastArrives(set.master(SOURCE), set.master(TARGET));
            });
        }
    }

    @Test
    void another_shard_redirects_to_a_winner_that_cannot_announce_itself(@TempDir Path directory) throws IOException {
        try (ShardedSet set = ShardedSet.start(directory, 2, 3, "--replicaset-durability", "quorum")) {
            set.assign("0-16383");
            set.awaitReplicas(SOURCE);
            survivors(set, SOURCE).forEach(set::pushMapWithout);

            killMasterUnderPermit(set, SOURCE);

            await().atMost(Server.TIMEOUT.multipliedBy(3)).pollInSameThread().untilAsserted(() -> {
                set.awaitSelfElection(SOURCE);
                assertThat(call(set.master(SOURCE), "SET {b} v")).isEqualTo("OK");
                assertThat(call(set.master(TARGET), "SET {b} v"))
                        .isEqualTo("-MOVED 3300 " + set.master(SOURCE).address());
            });
        }
    }

    private static void killMasterUnderPermit(ShardedSet set, int shard) {
        set.master(shard).process().killAtOnce();
        for (Member node : survivors(set, shard)) {
            assertThat(node.command("PERMIT", MemberSet.SET_ID, "1", "101", "quorum"))
                    .startsWith("+");
        }
    }

    private static List<Member> survivors(ShardedSet set, int shard) {
        return set.nodes(shard).subList(1, 3);
    }

    private static void delaySaves(List<Member> nodes, long micros) {
        nodes.forEach(node -> assertThat(call(node, "CONFIG SET rdb-key-save-delay " + micros))
                .isEqualTo("OK"));
    }

    private static void assertAllLeadTo(ShardedSet set, int shard, String key) {
        Member winner = set.master(shard);
        Member dead = set.nodes(shard).getFirst();
        SHARDS.stream().flatMap(each -> survivors(set, each).stream()).forEach(node -> {
            assertThat(call(node, "SET " + key + " v"))
                    .matches(node.equals(winner) ? "OK" : "-MOVED \\d+ " + winner.address());
            assertThat(call(node, "CLUSTER NODES")).containsPattern(winner.address() + "@\\S* (myself,)?master");
            for (String command : List.of("CLUSTER SLOTS", "CLUSTER SHARDS")) {
                assertThat(call(node, command))
                        .containsPattern(portPattern(winner))
                        .doesNotContainPattern(portPattern(dead));
            }
        });
    }

    /// Matches a port next to its host, so that an equal slot number or offset does not count.
    private static String portPattern(Member node) {
        return "(127\\.0\\.0\\.1|port)\\W+" + node.port() + "\\b";
    }

    private static void assertBroadcastArrives(Member from, Member to) {
        try (Wire subscriber = to.client()) {
            subscriber.call("SUBSCRIBE", "news");
            assertThat(call(from, "PUBLISH news elected")).doesNotStartWith("-");
            assertThat(subscriber.poll(Server.TIMEOUT)).isPresent();
        }
    }
}
