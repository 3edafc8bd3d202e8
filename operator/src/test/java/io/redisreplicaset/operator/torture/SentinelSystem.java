package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.torture.Masterships.MasterSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/// The control for the harness: redis-server with two replicas and three Sentinels, set up as Redis documents it. It
/// acknowledges writes before they are replicated, so it must lose some.
final class SentinelSystem implements SystemUnderTest {
    private static final int NODES = 3;
    private static final int SENTINELS = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Path directory;
    private final int port;
    private final List<Process> servers = new CopyOnWriteArrayList<>();
    private final List<Process> sentinels = new ArrayList<>();

    SentinelSystem(Sandbox sandbox, int lane, Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        port = sandbox.portsOf(lane);
    }

    @Override
    public void start() throws IOException {
        for (int ordinal = 0; ordinal < NODES; ordinal++) {
            servers.add(startServer(ordinal, ordinal == 0 ? 0 : port));
        }
        for (int ordinal = 0; ordinal < NODES; ordinal++) {
            int own = port + SENTINELS + ordinal;
            Path file = Files.writeString(directory.resolve("sentinel-" + ordinal + ".conf"), """
                    port %d
                    bind 127.0.0.1
                    sentinel monitor cache 127.0.0.1 %d 2
                    sentinel down-after-milliseconds cache %d
                    sentinel failover-timeout cache 5000
                    """.formatted(
                            own, port, SetManifest.DETECTION_MILLIS));
            sentinels.add(run("sentinel-" + ordinal, "redis-sentinel", file.toString()));
        }
    }

    /// @param master the master's port, or 0 to start as master
    private Process startServer(int ordinal, int master) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                "redis-server",
                "--port",
                String.valueOf(port + ordinal),
                "--bind",
                "127.0.0.1",
                "--dir", // a replica stores the RDB of a full sync there, and loads it after a restart
                Files.createDirectories(directory.resolve(name(ordinal))).toString(),
                "--save",
                "",
                "--notify-keyspace-events",
                Subscribers.KEYSPACE_EVENTS,
                "--repl-diskless-sync-delay",
                "0"));
        if (master != 0) {
            words.addAll(List.of("--replicaof", "127.0.0.1 " + master));
        }
        return run(name(ordinal), words.toArray(String[]::new));
    }

    private Process run(String name, String... words) throws IOException {
        return LocalCoordinator.quiet(new ProcessBuilder(words), directory.resolve(name + ".log"))
                .start();
    }

    private static String name(int ordinal) {
        return "redis-" + ordinal;
    }

    private static int ordinal(String node) {
        return node.charAt(node.length() - 1) - '0';
    }

    @Override
    public List<String> nodes() {
        return IntStream.range(0, NODES).mapToObj(SentinelSystem::name).toList();
    }

    @Override
    public NodeConnection connectToMaster() throws IOException {
        return connectTo(sampleMaster()
                .orElseThrow(() -> new IOException("no Sentinel answers"))
                .master());
    }

    @Override
    public NodeConnection connectTo(String node) throws IOException {
        return connect(port + ordinal(node));
    }

    private static NodeConnection connect(int port) throws IOException {
        return NodeConnection.open("127.0.0.1", port, Optional.empty(), TIMEOUT);
    }

    @Override
    public NodeIdentity identifyNode(NodeConnection connection) throws IOException {
        return new NodeIdentity(
                name(Integer.parseInt(Info.of(connection, "server").value("tcp_port")) - port),
                Info.of(connection, "replication").value("role").equals("master"),
                0);
    }

    /// Returns the master according to the first Sentinel that responds. Sentinel does not record an epoch before
    /// it begins, so no mastership is certain, and each sample gets a unique highest epoch.
    @Override
    public Optional<MasterSample> sampleMaster() {
        for (int ordinal = 0; ordinal < NODES; ordinal++) {
            try (NodeConnection sentinel = connect(port + SENTINELS + ordinal)) {
                RespReply reply = sentinel.call(TIMEOUT, List.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "cache"));
                if (reply instanceof RespReply.Sequence(List<RespReply> address)
                        && address.getLast() instanceof RespReply.Bulk(String masterPort)) {
                    return Optional.of(
                            new MasterSample(name(Integer.parseInt(masterPort) - port), 0, System.nanoTime()));
                }
            } catch (IOException silent) {
                // Try the next Sentinel.
            }
        }
        return Optional.empty();
    }

    @Override
    public List<String> recovering() {
        return List.of();
    }

    /// Also acts as a kubelet: restarts every exited server, as a replica unless it is still the named master.
    @Override
    public boolean isHealthy() {
        try (NodeConnection master = connectToMaster()) {
            for (int ordinal = 0; ordinal < NODES; ordinal++) {
                if (!servers.get(ordinal).isAlive()) {
                    int now = port + ordinal(sampleMaster().orElseThrow().master());
                    servers.set(ordinal, startServer(ordinal, now == port + ordinal ? 0 : now));
                }
            }
            Info info = Info.of(master, "replication");
            return info.value("role").equals("master")
                    && info.value("slave0").contains("state=online")
                    && info.value("slave1").contains("state=online")
                    && sentinelsKnowAll();
        } catch (IOException notYet) {
            return false;
        }
    }

    private boolean sentinelsKnowAll() throws IOException {
        for (String question : List.of("SENTINELS", "REPLICAS")) {
            try (NodeConnection sentinel = connect(port + SENTINELS)) {
                RespReply reply = sentinel.call(TIMEOUT, List.of("SENTINEL", question, "cache"));
                if (!(reply instanceof RespReply.Sequence(List<RespReply> others)) || others.size() != NODES - 1) {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public boolean approveDataLoss() {
        return false;
    }

    @Override
    public boolean hasModules() {
        return false;
    }

    @Override
    public boolean supports(Fault fault) {
        return fault == Fault.KILL || fault == Fault.FREEZE;
    }

    @Override
    public void begin(Event event, List<String> nodes) {
        nodes.forEach(node -> NodePids.send(
                event.fault() == Fault.KILL ? UnixSignal.KILL : UnixSignal.STOP,
                servers.get(ordinal(node)).toHandle()));
    }

    @Override
    public void end(Event event, List<String> nodes) {
        if (event.fault() == Fault.FREEZE) {
            nodes.forEach(node ->
                    NodePids.send(UnixSignal.CONT, servers.get(ordinal(node)).toHandle()));
        }
    }

    @Override
    public String describeStatus() {
        return "see " + directory;
    }

    @Override
    public void close() {
        sentinels.forEach(process -> process.destroyForcibly().onExit().join());
        servers.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
