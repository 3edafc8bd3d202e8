package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/// Tests full sync in every disk-based and diskless mode, with Redis on either side.
final class FullSyncIT {
    @TempDir
    Path directory = Path.of("");

    static Stream<Arguments> ways() {
        return Stream.of(Pairing.values())
                .flatMap(pairing -> Stream.of("yes", "no")
                        .flatMap(diskless -> Stream.of("disabled", "on-empty-db", "swapdb")
                                .map(load -> Arguments.of(pairing, diskless, load))));
    }

    @ParameterizedTest(name = "{0}, repl-diskless-sync {1}, repl-diskless-load {2}")
    @MethodSource("ways")
    void a_full_sync_replaces_the_existing_data_of_a_replica(Pairing pairing, String diskless, String load)
            throws IOException {
        Traffic traffic = Traffic.random();
        try (Server master = pairing.master.start(directory, "master", "--repl-diskless-sync", diskless);
                Server replica = pairing.replica.start(directory, "replica", "--repl-diskless-load", load)) {
            traffic.run(master, 3000);
            Traffic.random().run(replica, 500);
            replica.follow(master);
            // Writes continue during the full sync.
            traffic.run(master, 3000);
            replica.awaitSyncedWith(master);
            traffic.run(master, 1000);
            replica.awaitSyncedWith(master);
            assertThat(replica.digest()).as(traffic.toString()).isEqualTo(master.digest());
            assertThat(master.info("sync_full")).isEqualTo("1");
            assertThat(replica.log()).contains("Finished with success");
        }
    }

    @ParameterizedTest
    @EnumSource
    void replicas_that_connect_together_share_one_snapshot(Pairing pairing) throws IOException {
        // The long delay makes the master wait for the third replica.
        try (Server master = pairing.master.start(
                        directory,
                        "master",
                        "--repl-diskless-sync-delay",
                        "60",
                        "--repl-diskless-sync-max-replicas",
                        "3");
                Server one = pairing.replica.start(directory, "one");
                Server two = pairing.replica.start(directory, "two");
                Server three = pairing.replica.start(directory, "three")) {
            Traffic traffic = Traffic.random();
            traffic.run(master, 2000);
            one.follow(master);
            two.follow(master);
            three.follow(master);
            traffic.run(master, 2000);
            for (Server replica : new Server[] {one, two, three}) {
                replica.awaitSyncedWith(master);
                assertThat(replica.digest()).isEqualTo(master.digest());
            }
            // Redis notices the exit of its child process only after a delay.
            master.awaitLog("3 replicas still up");
        }
    }

    @ParameterizedTest
    @EnumSource
    void syncing_from_an_empty_master_empties_the_replica(Pairing pairing) throws IOException {
        try (Server master = pairing.master.start(directory, "master");
                Server replica = pairing.replica.start(directory, "replica")) {
            Traffic.random().run(replica, 500);
            replica.follow(master);
            replica.awaitSyncedWith(master);
            try (Jedis client = replica.client()) {
                assertThat(client.dbSize()).isZero();
            }
            assertThat(replica.digest()).isEqualTo("0".repeat(40));
        }
    }

    /// Each of the three links pairs Redis and data nodes differently. All must reach the same offset and data.
    @Test
    void chained_replicas_of_a_redis_master_get_its_data_and_replication_id() throws IOException {
        try (Server redis = Program.REDIS.start(directory, "redis");
                Server node = Program.NODE.start(directory, "node");
                Server second = Program.NODE.start(directory, "second");
                Server last = Program.REDIS.start(directory, "last")) {
            Traffic traffic = Traffic.random();
            traffic.run(redis, 2000);
            node.follow(redis);
            second.follow(node);
            last.follow(second);
            traffic.run(redis, 2000);
            for (Server replica : new Server[] {node, second, last}) {
                replica.awaitSyncedWith(redis);
            }
            traffic.run(redis, 2000);
            for (Server replica : new Server[] {node, second, last}) {
                replica.awaitSyncedWith(redis);
                assertThat(replica.digest()).as(traffic.toString()).isEqualTo(redis.digest());
                assertThat(replica.info("master_replid")).isEqualTo(redis.info("master_replid"));
            }
        }
    }

    @Test
    void chained_replicas_of_a_data_node_master_get_its_data_and_replication_id() throws IOException {
        try (Server top = Program.NODE.start(directory, "top");
                Server redis = Program.REDIS.start(directory, "redis");
                Server last = Program.NODE.start(directory, "last")) {
            Traffic traffic = Traffic.random();
            last.follow(redis);
            redis.follow(top);
            traffic.run(top, 3000);
            for (Server replica : new Server[] {redis, last}) {
                // Offsets of different replication streams can be equal, such as 0 before the first write.
                Awaitility.await().until(() -> replica.info("master_replid").equals(top.info("master_replid")));
                replica.awaitSyncedWith(top);
                assertThat(replica.digest()).as(traffic.toString()).isEqualTo(top.digest());
            }
        }
    }

    /// An intermediate replica is sending a full sync downstream when a full sync from a new master replaces its data.
    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void a_sub_replica_sync_is_aborted_when_its_upstream_does_a_full_sync(String diskless) throws IOException {
        try (Server first = Program.REDIS.start(directory, "first");
                Server second = Program.REDIS.start(directory, "second");
                Server relay = Program.NODE.start(directory, "relay", "--repl-diskless-sync", diskless);
                Server last = Program.NODE.start(directory, "last")) {
            Traffic.random().run(first, 3000);
            Traffic.random().run(second, 3000);
            relay.follow(first);
            relay.awaitSyncedWith(first);
            try (Jedis client = relay.client()) {
                client.configSet("rdb-key-save-delay", "50000");
                last.follow(relay);
                relay.awaitLog(
                        diskless.equals("yes") ? "Background RDB transfer started" : "Starting a disk-based full sync");
                relay.follow(second);
                relay.awaitSyncedWith(second);
                // The downstream replica has reconnected by now and is waiting.
                last.awaitInfo("master_link_status", "down");
                client.configSet("rdb-key-save-delay", "0");
            }
            last.awaitSyncedWith(second);
            assertThat(last.digest()).isEqualTo(second.digest());
        }
    }

    @Test
    void a_full_sync_does_not_replace_the_data_while_a_script_is_running_on_the_replica() throws IOException {
        try (Server master = Program.REDIS.start(directory, "master", "--repl-diskless-sync-delay", "3600");
                Server replica = Program.NODE.start(
                        directory, "replica", "--repl-diskless-load", "swapdb", "--busy-reply-threshold", "1");
                Wire toMaster = master.wire();
                Wire script = replica.wire();
                Wire other = replica.wire()) {
            script.callText("SET", "old", "value");
            replica.follow(master);
            master.awaitInfo("connected_slaves", "1");
            script.send("EVAL", "while redis.call('get', 'old') do end return 'gone'", "0");
            Awaitility.await()
                    .atMost(Server.TIMEOUT)
                    .until(() -> other.callText("PING").startsWith("-BUSY"));

            toMaster.callText("CONFIG", "SET", "repl-diskless-sync-delay", "0");
            master.awaitLog("Background RDB transfer terminated with success");

            assertThat(other.callText("PING")).startsWith("-BUSY");
            assertThat(other.callText("SCRIPT", "KILL")).isEqualTo("OK");
            assertThat(script.readText()).contains("killed");
            replica.awaitSyncedWith(master);
        }
    }
}
