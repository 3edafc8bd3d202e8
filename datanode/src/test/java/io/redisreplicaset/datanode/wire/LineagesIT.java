package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests when a full sync may replace a node's data, depending on the set and lineage of the upstream.
final class LineagesIT {
    @TempDir
    Path directory = Path.of("");

    private void wipe(Member member) throws IOException {
        member.process().killAtOnce();
        try (var files = Files.list(directory.resolve(member.name()))) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        member.startAgain();
    }

    @Test
    void a_master_that_restarted_empty_never_wipes_its_replicas() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 2)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire client = set.node(0).client()) {
                client.callText("SET", "key", "value");
                client.callText("WAIT", "1", "20000");
            }
            // The master loses its disk, and a coordinator promotes the empty node without checking it.
            wipe(set.node(0));
            set.node(0).fence(2, MemberSet.COORDINATOR);
            set.node(0).promote(2, MemberSet.COORDINATOR, 1, List.of(set.node(0).nodeId()));
            assertThat(set.node(0).status("rootEpoch")).isEqualTo("2");
            set.node(1).follow(2, set.node(0));
            set.node(1)
                    .process()
                    .awaitLog("-EMPTYMASTER this data began in epoch 2 and would replace data that began in epoch 1");
            set.node(0).process().awaitLog("Full sync refused to replica");
            assertThat(set.node(1).status("synced")).isEqualTo("0");
            try (Wire client = set.node(1).client()) {
                assertThat(client.callText("GET", "key")).isEqualTo("value");
            }
            // The set recovers when the node with the data is elected in a later epoch.
            set.elect(3, 1);
            set.awaitSynced(1);
            try (Wire client = set.node(0).client()) {
                assertThat(client.callText("GET", "key")).isEqualTo("value");
            }
            assertThat(set.node(0).status("rootEpoch")).isEqualTo("1");
        }
    }

    @Test
    void a_replica_does_not_sync_from_an_upstream_with_older_data() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3)) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire client = set.node(0).client()) {
                client.callText("SET", "key", "value");
                client.callText("WAIT", "2", "20000");
            }
            // The intermediate replica has an empty disk and cannot sync, because its own upstream is down.
            set.node(0).process().killAtOnce();
            wipe(set.node(1));
            set.node(1).follow(1, set.node(0));
            set.node(2).follow(1, set.node(1));
            set.node(2).process().awaitLog("MASTER can't serve a sync now: -NOMASTERLINK");
            try (Wire client = set.node(2).client()) {
                assertThat(client.callText("GET", "key")).isEqualTo("value");
            }
        }
    }

    @Test
    void a_deposed_master_discards_its_unreplicated_writes() throws IOException {
        // Use a long heartbeat interval, so that the old master does not learn of the new epoch.
        try (MemberSet set = MemberSet.start(
                directory, 3, "--replicaset-detection-timeout", "600000", "--replicaset-isolation", "keep-writing")) {
            set.elect(1, 0);
            set.awaitSynced(0);
            set.node(1).fence(2, MemberSet.COORDINATOR);
            set.node(2).fence(2, MemberSet.COORDINATOR);
            try (Wire client = set.node(0).client()) {
                assertThat(client.callText("SET", "only-here", "value")).isEqualTo("OK");
            }
            List<String> voters = List.of(set.node(1).nodeId(), set.node(2).nodeId());
            set.node(1).promote(2, MemberSet.COORDINATOR, 2, voters);
            set.node(2).follow(2, set.node(1));
            set.node(1).await("committedEpoch", "2");
            set.node(0).follow(2, set.node(1));
            set.node(0).await("synced", "1");
            set.node(0).process().awaitLog("Full resync from MASTER");
            try (Wire client = set.node(0).client()) {
                assertThat(client.callText("EXISTS", "only-here")).isEqualTo("0");
            }
            assertThat(set.node(0).process().digest())
                    .isEqualTo(set.node(1).process().digest());
        }
    }

    @Test
    void a_replica_of_another_replica_set_is_rejected_with_wrongset() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1);
                Member stranger = Member.start(
                        "other-set",
                        "other-0",
                        NodeProcess.LaunchOptions.in(
                                Files.createDirectory(directory.resolve("other")),
                                "--replicaset-id",
                                "other-set",
                                "--replicaset-name",
                                "other-0"))) {
            set.elect(1, 0);
            assertThat(stranger.command(
                            "FOLLOW",
                            "other-set",
                            "1",
                            "127.0.0.1",
                            Integer.toString(set.node(0).port())))
                    .doesNotStartWith("-");
            stranger.process()
                    .awaitLog("MASTER refuses this member of the set: -WRONGSET This node belongs to set '"
                            + MemberSet.SET_ID + "'");
            assertThat(stranger.status("synced")).isEqualTo("0");
        }
    }

    @Test
    void startup_fails_on_the_data_directory_of_another_replica_set() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1)) {
            set.node(0).fence(1, MemberSet.COORDINATOR);
        }
        try (var node = NodeProcess.started(NodeProcess.LaunchOptions.in(
                directory.resolve("kv-0"), "--replicaset-id", "other-set", "--replicaset-name", "kv-0"))) {
            assertThat(node.exitCode()).isEqualTo(1);
            assertThat(node.log())
                    .contains("setId of node.meta: expected 'other-set' (the configuration), got '" + MemberSet.SET_ID
                            + "'");
        }
    }

    @Test
    void a_managed_node_can_replicate_from_redis_and_then_be_promoted() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1);
                var redis = PeerServer.start(Files.createDirectory(directory.resolve("redis")));
                var client = redis.client()) {
            client.set("key", "value");
            assertThat(set.node(0)
                            .command("FOLLOW", MemberSet.SET_ID, "1", "127.0.0.1", Integer.toString(redis.port())))
                    .doesNotStartWith("-");
            set.node(0).await("synced", "1");
            set.elect(2, 0);
            try (Wire ours = set.node(0).client()) {
                assertThat(ours.callText("GET", "key")).isEqualTo("value");
                assertThat(ours.callText("SET", "key", "other")).isEqualTo("OK");
            }
        }
    }
}
