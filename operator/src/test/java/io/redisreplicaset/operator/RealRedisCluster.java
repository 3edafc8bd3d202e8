package io.redisreplicaset.operator;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// A local Redis Cluster of three processes: two masters with unequal shares of the slots, and a replica of the
/// first. It never fails over by itself.
@NullMarked
public final class RealRedisCluster implements AutoCloseable {
    public static final String FIRST_SLOTS = "0-9999,16383";
    public static final String SECOND_SLOTS = "10000-16382";

    /// What [#second] announces besides its address, if it has a certificate.
    public static final String SECOND_HOSTNAME = "localhost";

    private static final int NODES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<RealRedis> nodes = new ArrayList<>();

    /// Starts the cluster, and waits until it serves.
    ///
    /// @param tlsFiles `tls.crt`, `tls.key` and `ca.crt`, to also accept TLS on [#tlsPort]; or empty
    public void start(Path directory, Map<String, String> tlsFiles) throws IOException {
        start(directory, Collections.nCopies(NODES, tlsFiles));
    }

    /// Starts it with other TLS files on [#first], [#second] and [#replica].
    public void start(Path directory, List<Map<String, String>> tlsFiles) throws IOException {
        for (int index = 0; index < NODES; index++) {
            nodes.add(startNode(Files.createDirectories(directory.resolve("redis-" + index)), tlsFiles.get(index)));
            nodes.getLast().ask("CLUSTER", "SET-CONFIG-EPOCH", String.valueOf(index + 1));
        }
        if (!tlsFiles.get(1).isEmpty()) {
            second().ask("CONFIG", "SET", "cluster-announce-hostname", SECOND_HOSTNAME);
        }
        first().ask("CLUSTER", "ADDSLOTSRANGE", "0", "9999", "16383", "16383");
        second().ask("CLUSTER", "ADDSLOTSRANGE", "10000", "16382");
        for (int index = 0; index < NODES; index++) {
            int next = nodes.get((index + 1) % NODES).port();
            nodes.get(index).ask("CLUSTER", "MEET", "127.0.0.1", String.valueOf(next), String.valueOf(next + 1));
        }
        String master = id(first());
        await().atMost(TIMEOUT).until(() -> replica().ask("CLUSTER", "REPLICATE", master), "OK"::equals);
        awaitReply(replica(), "master_link_status:up", "INFO", "replication");
        for (RealRedis node : nodes) {
            awaitReply(node, "cluster_state:ok", "CLUSTER", "INFO");
            awaitReply(node, "slave,nofailover " + master, "CLUSTER", "NODES");
        }
    }

    private static RealRedis startNode(Path directory, Map<String, String> tlsFiles) throws IOException {
        for (Map.Entry<String, String> file : tlsFiles.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        int port = FreePorts.findConsecutive(3);
        String tls = "tls-port " + (port + 2) + "\ntls-cluster yes\ntls-replication yes\n"
                + "tls-cert-file tls.crt\ntls-key-file tls.key\ntls-ca-cert-file ca.crt";
        return new RealRedis(
                directory,
                port,
                "cluster-enabled yes\ncluster-port " + (port + 1),
                "cluster-node-timeout 60000\ncluster-replica-no-failover yes\nrepl-backlog-size 64mb",
                tlsFiles.isEmpty() ? "" : tls);
    }

    private static void awaitReply(RealRedis node, String part, String... words) {
        await().atMost(TIMEOUT).until(() -> node.ask(words), reply -> reply.contains(part));
    }

    public static int tlsPort(RealRedis node) {
        return node.port() + 2;
    }

    public static String id(RealRedis node) throws IOException {
        return node.ask("CLUSTER", "MYID");
    }

    /// Promotes a replica without losing a write. Redis abandons an attempt after 5 s, so it is repeated.
    public static void promote(RealRedis replica) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> replica.ask("CLUSTER", "FAILOVER").startsWith("-")
                        && replica.ask("ROLE").startsWith("master"));
    }

    public List<RealRedis> nodes() {
        return List.copyOf(nodes);
    }

    public RealRedis first() {
        return nodes.get(0);
    }

    public RealRedis second() {
        return nodes.get(1);
    }

    public RealRedis replica() {
        return nodes.get(2);
    }

    @Override
    public void close() {
        nodes.forEach(RealRedis::close);
    }
}
