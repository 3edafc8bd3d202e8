package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the liveness, readiness and metrics endpoints.
@Tag("smoke")
final class ProbesIT {
    @TempDir
    Path directory = Path.of("");

    private record Answer(int status, String body) {}

    private static Answer get(int port, String path) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            return new Answer(response.statusCode(), response.body());
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    private static void awaitReady(int port, int status, String reason) {
        Awaitility.await(reason).atMost(Duration.ofSeconds(20)).untilAsserted(() -> {
            Answer ready = get(port, "/readyz");
            assertThat(ready.status).as(ready.body).isEqualTo(status);
            assertThat(ready.body).contains(reason);
        });
    }

    @Test
    void a_managed_node_is_ready_when_it_has_a_role_and_its_link_is_up() throws IOException {
        int admin = PeerServer.freePort();
        try (MemberSet set = MemberSet.start(directory, 2);
                Member probed =
                        set.add(directory, "--admin-port", Integer.toString(admin), "--admin-bind", "127.0.0.1")) {
            assertThat(get(admin, "/livez").status).isEqualTo(200);
            awaitReady(admin, 503, "the node is joining: waiting for the coordinator to assign a role");
            set.elect(1, 0);
            awaitReady(admin, 200, "replica");
            set.node(0).process().killAtOnce();
            awaitReady(admin, 503, "the link to the upstream is down");
            assertThat(get(admin, "/livez").status).isEqualTo(200);
            probed.fence(2, MemberSet.COORDINATOR);
            awaitReady(
                    admin, 503, "an election has started a later epoch: waiting for the coordinator to assign a role");
            assertThat(get(admin, "/metrics").body)
                    .contains("rrs_node_epoch", "rrs_node_promised_epoch 2", "rrs_node_replication_offset");
        }
    }

    @Test
    void a_synced_replica_is_ready_only_once_a_voter_list_that_includes_it_is_committed() throws IOException {
        int admin = PeerServer.freePort();
        try (MemberSet set = MemberSet.start(directory, 1)) {
            Member master = set.node(0);
            set.elect(1, 0);
            Member probed = set.add(directory, "--admin-port", Integer.toString(admin), "--admin-bind", "127.0.0.1");
            probed.follow(1, master);
            awaitReady(admin, 503, "the replica is not a voter");

            // The third voter does not exist, so this marker is never committed.
            master.fence(2, MemberSet.COORDINATOR);
            master.promote(2, MemberSet.COORDINATOR, 3, List.of(master.nodeId(), probed.nodeId(), "0".repeat(40)));
            probed.await("historyEpoch", "2");
            probed.await("heardMasterEpoch", "2");
            awaitMetrics(admin, "rrs_node_epoch 2");
            awaitReady(admin, 503, "the replica is not a voter");

            set.elect(3, 0);
            awaitReady(admin, 200, "replica");
        }
    }

    @Test
    void the_metrics_report_memory_use_rejections_and_evictions() throws IOException {
        int admin = PeerServer.freePort();
        LaunchOptions probed =
                LaunchOptions.in(directory, "--admin-port", Integer.toString(admin), "--admin-bind", "127.0.0.1");
        try (Server node = NodeProcess.serving(probed);
                Wire client = node.wire()) {
            client.callText("SET", "key", "x".repeat(100_000));
            client.callText("CONFIG", "SET", "maxmemory", "1000");
            client.send("SET", "other", "value");
            awaitMetrics(
                    admin,
                    "rrs_node_memory_used_bytes \\d{6}",
                    "rrs_node_memory_max_bytes 1000.0",
                    "rrs_node_memory_evicts 0.0",
                    "rrs_node_memory_refusals_total 1.0");

            client.send("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
            awaitMetrics(admin, "rrs_node_memory_evicts 1.0", "rrs_node_evicted_keys_total 1.0");
        }
    }

    private static void awaitMetrics(int port, String... patterns) {
        Awaitility.await().atMost(Duration.ofSeconds(20)).untilAsserted(() -> {
            String metrics = get(port, "/metrics").body;
            assertThat(patterns).allSatisfy(pattern -> assertThat(metrics).containsPattern(pattern));
        });
    }

    @Test
    void a_loading_node_is_alive_and_reports_its_progress() throws IOException {
        try (Server node = NodeProcess.serving(LaunchOptions.in(directory));
                Wire client = node.wire()) {
            client.callText("DEBUG", "POPULATE", "100000");
            client.callText("SAVE");
        }
        int admin = PeerServer.freePort();
        // The load would take a quarter of an hour.
        LaunchOptions slow = LaunchOptions.in(
                directory,
                "--key-load-delay",
                "10000",
                "--admin-port",
                Integer.toString(admin),
                "--admin-bind",
                "127.0.0.1");
        try (Server node = NodeProcess.started(slow)) {
            node.awaitLog("Probes and metrics on port");
            awaitReady(admin, 503, "% of the data is loaded");
            assertThat(get(admin, "/livez").status).isEqualTo(200);

            try (Wire client = node.wire()) {
                client.callText("CONFIG", "SET", "key-load-delay", "0");
            }
            awaitReady(admin, 200, "master");
        }
    }

    @Test
    void the_liveness_probe_answers_while_the_main_thread_is_blocked() throws IOException {
        int admin = PeerServer.freePort();
        try (MemberSet set = MemberSet.start(
                        directory, 1, "--admin-port", Integer.toString(admin), "--admin-bind", "127.0.0.1");
                Wire client = set.node(0).client()) {
            set.elect(1, 0);
            client.send("DEBUG", "SLEEP", "3600");
            set.node(0).await("busyWith", "command");
            assertThat(get(admin, "/livez").status).isEqualTo(200);
            // The probe was answered while the main thread was still blocked.
            assertThat(client.poll(Duration.ofMillis(1))).isEmpty();
        }
    }
}
