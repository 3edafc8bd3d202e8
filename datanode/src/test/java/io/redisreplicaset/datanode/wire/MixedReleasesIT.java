package io.redisreplicaset.datanode.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.slots.SlotSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests Bloom filters beside data nodes of release 0.4.0 and a redis-server, which have no such type.
final class MixedReleasesIT {
    private static final String RELEASE_0_4 = "de48747e";

    private final Path directory;
    private final Optional<Path> older;

    MixedReleasesIT(@TempDir Path directory) throws IOException {
        this.directory = directory;
        Process build = new ProcessBuilder("../config/upgrade/build", RELEASE_0_4)
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), UTF_8);
        assertThat(build.onExit().join().exitValue()).as(output).isZero();
        older = Optional.of(Path.of(output.lines().toList().getLast(), "node"));
    }

    private static void restart(Member node, Optional<Path> release) throws IOException {
        node.process().killAtOnce();
        node.startAgainAs(release);
    }

    private static String addFilter(Member master) {
        return ShardedSet.call(master, "BF.ADD f a");
    }

    private static String info(Member node) {
        return ShardedSet.call(node, "INFO replicaset");
    }

    @Test
    void a_rolling_upgrade_opens_the_type_for_good_and_a_rolled_back_member_gets_no_data() throws IOException {
        try (MemberSet set =
                MemberSet.start(directory, 3, "--replicaset-durability", "quorum-fsync", "--appendonly", "yes")) {
            Member last = set.node(0);
            Member master = set.node(1);
            restart(last, older);
            set.updatePeers();
            set.elect(1, 0);
            set.awaitSynced(0);
            set.awaitHeartbeats();
            set.elect(2, 1);
            set.awaitSynced(1);

            assertThat(addFilter(master)).contains("kv-0 runs an older release");
            assertThat(ShardedSet.call(master, "SET plain 1")).isEqualTo("OK");
            assertThat(master.status().rows("replicas")).hasSize(2);
            last.process().killAtOnce();
            assertThat(addFilter(master)).contains("kv-0 runs an older release");

            last.startAgain();
            SentinelClients.await(() -> info(master).contains("common_types:bloom"));
            assertThat(ShardedSet.call(master, "SET plain 2")).isEqualTo("OK");

            // All processes restart, and the one that was last to be upgraded stays down.
            List<String> voters = set.voters();
            Member successor = set.node(2);
            last.process().killAtOnce();
            restart(master, Optional.empty());
            restart(successor, Optional.empty());
            master.peers(List.of(last, successor));
            successor.peers(List.of(last, master));
            master.fence(3, MemberSet.COORDINATOR);
            successor.fence(3, MemberSet.COORDINATOR);
            successor.promote(3, MemberSet.COORDINATOR, 2, voters);
            master.follow(3, successor);
            successor.await("committedEpoch", "3");
            assertThat(addFilter(successor)).isEqualTo("1");

            last.startAgainAs(older);
            last.follow(3, successor);
            last.process().awaitLog("which this replica may not support: upgrade that data node");
            assertThat(last.status("synced")).isEqualTo("0");
            assertThat(successor.status().texts("heldTypes")).containsExactly("bloom");
            assertThat(ShardedSet.call(successor, "BF.ADD f b")).isEqualTo("1");
        }
    }

    @Test
    void no_shard_begins_a_type_beside_an_older_one_and_no_migration_sends_it_there() throws IOException {
        try (ShardedSet set = ShardedSet.start(directory, 2, 1)) {
            restart(set.master(1), older);
            set.elect(1, set.master(1), false);
            set.mapLines.add("older 1 kv-1-0 -");
            set.assign("0-16382", "16383");
            assertThat(addFilter(set.master(0))).contains("kv-1-0 runs an older release");

            // An older operator sends no such line.
            set.mapLines.clear();
            set.pushMap();
            assertThat(addFilter(set.master(0))).isEqualTo("1");
            SlotSet slots = SlotSet.parse("0-8000");
            assertThat(set.awaitOutcome(set.startMigration(slots, 1))).isFalse();
            assertThat(set.report(0).get("failure")).contains("not every member of shard 1 can hold them");
            assertThat(info(set.master(0))).contains("slot_migration_sent_bytes:0");

            assertThat(ShardedSet.call(set.master(0), "DEL f")).isEqualTo("1");
            set.migrate(slots, 1);
        }
    }

    @Test
    void a_redis_server_behind_a_replica_is_cut_off_before_the_write_and_returns_after_it_is_gone() throws IOException {
        try (Server master = Program.NODE.start(directory, "master");
                Server relay = Program.NODE.start(directory, "relay");
                Server redis = Program.REDIS.start(directory, "redis");
                Wire client = master.wire();
                Wire reader = redis.wire()) {
            relay.follow(master);
            relay.awaitSyncedWith(master);
            redis.follow(relay);
            redis.awaitSyncedWith(master);

            client.call("BF.ADD", "f", "a");
            client.call("SET", "later", "1");
            redis.awaitLog("add 'bloom' to repl-outside-types");
            assertThat(reader.callText("EXISTS", "later")).isEqualTo("0");
            relay.awaitSyncedWith(master);

            client.call("DEL", "f");
            redis.awaitSyncedWith(master);
            assertThat(reader.callText("EXISTS", "later")).isEqualTo("1");
            assertThat(redis.log()).doesNotContain("unknown command");
        }
    }
}
