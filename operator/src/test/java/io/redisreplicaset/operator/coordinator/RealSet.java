package io.redisreplicaset.operator.coordinator;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.node.TestNodeClient;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// Three real data nodes and one set record, shared by any number of coordinators.
final class RealSet {
    static final String ID = "2f6c0f3e";
    private static final String LOOPBACK = "127.0.0.1";
    private static final int NODES = 3;

    final MemoryStore store = new MemoryStore();
    private final Path directory;
    private final String host;
    private final int firstPort;
    private final List<RealNode> nodes = new CopyOnWriteArrayList<>();
    private final Map<String, NodeRole> labels = new ConcurrentHashMap<>();

    private RealSet(Path directory, String host, int firstPort) {
        this.directory = directory;
        this.host = host;
        this.firstPort = firstPort;
    }

    static RealSet start(Path directory) throws IOException {
        return start(directory, LOOPBACK);
    }

    /// @param host the address that coordinators use for the data nodes; tests always use 127.0.0.1
    static RealSet start(Path directory, String host) throws IOException {
        RealSet set = new RealSet(directory, host, FreePorts.findConsecutive(NODES));
        for (int ordinal = 0; ordinal < NODES; ordinal++) {
            set.nodes.add(set.startNode(ordinal));
        }
        set.nodes.forEach(RealNode::awaitAnswer);
        return set;
    }

    private RealNode startNode(int ordinal) throws IOException {
        Path disk = Files.createDirectories(directory.resolve("cache-" + ordinal));
        List<String> more = new ArrayList<>(List.of("--repl-diskless-sync-delay", "0"));
        if (!host.equals(LOOPBACK)) {
            more.addAll(List.of("--bind", LOOPBACK, host));
        }
        return RealNode.start(disk, firstPort + ordinal, ID, "cache-" + ordinal, more.toArray(String[]::new));
    }

    RealNode node(String name) {
        return nodes.get(name.charAt(name.length() - 1) - '0');
    }

    /// Restarts a data node on its existing disk, as a kubelet would.
    void restart(String name) throws IOException {
        int ordinal = name.charAt(name.length() - 1) - '0';
        nodes.set(ordinal, startNode(ordinal));
    }

    void end() {
        nodes.forEach(RealNode::kill);
    }

    List<RuntimeNode> runtimeNodes() {
        List<RuntimeNode> present = new ArrayList<>();
        for (int ordinal = 0; ordinal < NODES; ordinal++) {
            RealNode node = nodes.get(ordinal);
            String name = "cache-" + ordinal;
            present.add(new RuntimeNode(
                    name,
                    Optional.of(new Address(host, node.port())),
                    false,
                    node.isAlive(),
                    String.valueOf(node.pid()),
                    "0123456789",
                    Optional.ofNullable(labels.get(name)),
                    Optional.empty()));
        }
        return present;
    }

    void label(String node, NodeRole role) {
        labels.put(node, role);
    }

    String master() {
        return store.record().master().map(master -> master.node().name()).orElse("");
    }

    /// Waits until all nodes vote, the master of the recorded epoch accepts writes, and the replicas are synced.
    void awaitHealthy() {
        await("a healthy set")
                .atMost(ofSeconds(90))
                .pollInterval(ofMillis(100))
                .pollDelay(ZERO)
                .until(this::isHealthy);
    }

    private boolean isHealthy() {
        SetRecord record = store.record();
        if (record.master().isEmpty()
                || record.config().size() != NODES
                || record.attempt().isPresent()
                || record.unfinished().isPresent()) {
            return false;
        }
        long epoch = record.master().get().epoch();
        String name = record.master().get().node().name();
        for (int ordinal = 0; ordinal < NODES; ordinal++) {
            if (!hasExpectedRole(ordinal, ("cache-" + ordinal).equals(name), epoch)) {
                return false;
            }
        }
        return true;
    }

    private boolean hasExpectedRole(int ordinal, boolean isMaster, long epoch) {
        try {
            StatusMap status = TestNodeClient.status(firstPort + ordinal, RealNode.SET_PASSWORD);
            boolean isInEpoch = status.integer("historyEpoch") == epoch;
            return isInEpoch
                    && (isMaster
                            ? status.text("role").equals("master") && status.flag("writesOpen")
                            : status.text("role").equals("replica") && status.flag("synced") && status.flag("intact"));
        } catch (IOException notYet) {
            return false;
        }
    }

    List<Integer> ports() {
        return nodes.stream().map(RealNode::port).toList();
    }
}
