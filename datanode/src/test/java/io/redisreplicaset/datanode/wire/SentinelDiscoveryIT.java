package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.SentinelClients.PASSWORD;
import static io.redisreplicaset.datanode.wire.SentinelClients.ask;
import static io.redisreplicaset.datanode.wire.SentinelClients.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the Sentinel discovery port of a set's data nodes.
@Tag("smoke")
final class SentinelDiscoveryIT {
    private final List<Integer> ports = new ArrayList<>();

    @TempDir
    private Path directory;

    private void start(MemberSet set, int count) throws IOException {
        start(set, count, 20_000);
    }

    private void start(MemberSet set, int count, int detectionMillis) throws IOException {
        for (int i = 0; i < count; i++) {
            ports.add(PeerServer.freePort());
            set.add(
                    directory,
                    "--requirepass",
                    PASSWORD,
                    "--replicaset-sentinel-port",
                    ports.getLast().toString(),
                    "--replicaset-detection-timeout",
                    Integer.toString(detectionMillis),
                    "--replicaset-isolation-timeout",
                    "20000");
        }
        set.elect(1, 0);
        set.awaitSynced(0);
        for (int port : ports) {
            await(() -> ask(port, "INFO", "sentinel")
                    .contains("status=ok,address=" + set.node(0).address()));
        }
    }

    @Test
    void jedis_and_lettuce_find_the_new_master_after_a_failover() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 0)) {
            start(set, 3);
            List<String> voters = set.voters();
            try (SentinelClients clients = new SentinelClients("kv", ports)) {
                clients.write("before", 0);
                set.node(1).await("offset", set.node(0).status("offset"));

                long killed = System.nanoTime();
                set.node(0).process().killAtOnce();
                set.node(1).fence(2, MemberSet.COORDINATOR);
                set.node(2).fence(2, MemberSet.COORDINATOR);
                assertThat(ask(ports.get(2), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "kv"))
                        .isEmpty();
                set.node(1).promote(2, MemberSet.COORDINATOR, 2, voters);
                set.node(2).follow(2, set.node(1));

                System.out.println("From the kill to a write, with the face: " + clients.write("after", killed));
            }
            SentinelClients.assertAllWrote("after", set.node(1).port());
        }
    }

    @Test
    void an_old_master_is_not_announced_again_once_a_newer_epoch_was_seen() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 0)) {
            start(set, 3);
            List<String> voters = set.voters();
            set.node(0).process().killAtOnce();
            set.node(1).fence(2, MemberSet.COORDINATOR);
            set.node(1).promote(2, MemberSet.COORDINATOR, 2, voters);
            await(() -> seesPeer(set.node(2), "master", "2"));

            set.node(1).process().killAtOnce();
            set.node(1).startAgain();
            await(() -> !seesPeer(set.node(2), "master", "2"));

            assertThat(ask(ports.get(2), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "kv"))
                    .isEmpty();
        }
    }

    @Test
    void every_node_reports_a_stalled_replica_as_down_until_it_resumes() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 0)) {
            start(set, 2, 1500);
            Member replica = set.node(1);
            assertThat(ask(replica.port(), "CLIENT", "PAUSE", "60000", "WRITE")).isEqualTo("OK");

            assertThat(ask(set.node(0).port(), "SET", "a", "1")).isEqualTo("OK");
            awaitReplicaFlags("s_down,slave");

            assertThat(ask(replica.port(), "CLIENT", "UNPAUSE")).isEqualTo("OK");
            awaitReplicaFlags("slave");
        }
    }

    private void awaitReplicaFlags(String flags) {
        for (int port : ports) {
            await(() -> ask(port, "SENTINEL", "REPLICAS", "kv").contains("flags, " + flags + ", "));
        }
    }

    private static boolean seesPeer(Member node, String role, String epoch) {
        return node.status().rows("peers").stream()
                .anyMatch(peer -> peer.subList(6, 8).equals(List.of(role, epoch)));
    }

    @Test
    void a_single_node_announces_its_address_without_the_operator() throws IOException {
        int sentinelPort = PeerServer.freePort();
        String directives = "--bind 127.0.0.1 127.0.0.2 --replicaset-id s --replicaset-name kv-0 --requirepass "
                + PASSWORD + " --replicaset-sentinel-port " + sentinelPort;
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, directives.split(" ")))) {
            try (Wire coordinator = new Wire(new Socket(), new InetSocketAddress("127.0.0.2", node.port()))) {
                coordinator.callText("AUTH", "replicaset", NodeProcess.SET_PASSWORD);
                Status fenced = Status.of(coordinator.call("REPLICASET", "FENCE", "s", "1", "operator"));
                coordinator.callText("REPLICASET", "PROMOTE", "s", "1", "operator", "1", fenced.text("nodeId"));
            }
            await(() -> !ask(node.port(), "CLIENT", "LIST").contains("user=replicaset"));

            assertThat(ask(sentinelPort, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "kv"))
                    .isEqualTo("[127.0.0.2, " + node.port() + "]");
        }
    }

    @Test
    void a_non_admin_user_needs_the_sentinel_acl_permission_for_discovery() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 0)) {
            start(set, 1);
            try (Wire node = new Wire(set.node(0).port());
                    Wire sentinel = new Wire(ports.getFirst())) {
                node.callText("AUTH", PASSWORD);
                sentinel.callText("AUTH", PASSWORD);

                node.callText("ACL", "SETUSER", "default", "-@admin", "+acl");
                assertThat(sentinel.callText("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "kv"))
                        .contains("NOPERM");

                node.callText("ACL", "SETUSER", "default", "+sentinel");
                assertThat(sentinel.callText("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "kv"))
                        .contains(String.valueOf(set.node(0).port()));
                assertThat(sentinel.callText("SENTINEL", "FAILOVER", "kv")).contains("only Sentinel discovery");
            }
        }
    }

    @Test
    void a_subscriber_gets_the_real_switch_master_event_but_not_a_forged_one() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 0)) {
            start(set, 2);
            try (Wire wire = new Wire(ports.getFirst())) {
                assertThat(wire.callText("SENTINEL", "MASTERS")).contains("NOAUTH");
                wire.callText("AUTH", PASSWORD);
                assertThat(wire.callText("GET", "key")).contains("unknown command");
                assertThat(wire.callText("SENTINEL", "IS-MASTER-DOWN-BY-ADDR", "127.0.0.1", "1", "1", "*"))
                        .contains("only Sentinel discovery");
                wire.callText("SUBSCRIBE", "+switch-master");
                assertThat(ask(set.node(0).port(), "PUBLISH", "+switch-master", "forged"))
                        .isEqualTo("0");
                set.node(1).await("offset", set.node(0).status("offset"));

                set.elect(2, 1);

                assertThat(wire.read().asText())
                        .endsWith("kv 127.0.0.1 " + set.node(0).port() + " 127.0.0.1 "
                                + set.node(1).port() + "]");
            }
        }
    }
}
