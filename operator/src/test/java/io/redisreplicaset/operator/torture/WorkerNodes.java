package io.redisreplicaset.operator.torture;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redisreplicaset.operator.torture.NodeSchedule.NodeFault;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Injects and repairs faults on the development cluster: four workers in three zones, so one worker is spare.
final class WorkerNodes implements AutoCloseable {
    static final List<String> NAMES = List.of("node1", "node2", "node3", "node4");
    static final List<String> LARGEST_ZONE = List.of("node1", "node4");
    static final String OPERATOR_NAMESPACE = "redisreplicaset-system";

    private static final String OPERATOR = "redisreplicaset-operator";
    private static final int OPERATOR_PORT = 8080;
    private static final int REQUEST_MILLIS = 2_000;
    private static final int DRAIN_SECONDS = 60;

    /// The shortest time after which the development cluster can report a silent node as not ready.
    private static final int GRACE_SECONDS = 10;

    private final Path home;
    private final KubernetesClient client;
    private final long workersBefore;

    /// @param kubeconfig the kubeconfig of `config/cluster/up`, in the cluster's home directory
    WorkerNodes(Path kubeconfig) throws IOException {
        home = kubeconfig.toAbsolutePath().resolveSibling("");
        Config config = new ConfigBuilder(Config.fromKubeconfig(Files.readString(kubeconfig)))
                .withRequestTimeout(REQUEST_MILLIS)
                .withRequestRetryBackoffLimit(0)
                .build();
        client = new KubernetesClientBuilder().withConfig(config).build();
        workersBefore = node("list").lines().count();
    }

    void start() throws IOException {
        node("scale", String.valueOf(NAMES.size()));
        node("grace-period", String.valueOf(GRACE_SECONDS));
        joinZone();
    }

    /// Moves the fourth worker into the first one's zone. Its kubelet moves it back whenever it starts.
    void joinZone() throws IOException {
        labelLastWorker("zone1");
    }

    private void labelLastWorker(String zone) throws IOException {
        kubectl("label", "--overwrite", "node", NAMES.getLast(), "topology.kubernetes.io/zone=" + zone);
    }

    KubernetesClient client() {
        return client;
    }

    /// @return why a drain did not finish; empty on success
    Optional<String> inject(NodeFault fault, String node) throws IOException {
        switch (fault) {
            case POWER_OFF -> node("off", node);
            case CUT_PEERS -> node("cut-peers", node);
            case CUT_API -> node("cut-api", node);
            case DRAIN -> {
                return drain(node);
            }
        }
        return Optional.empty();
    }

    private Optional<String> drain(String node) {
        try {
            kubectl("drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=" + DRAIN_SECONDS + "s");
            return Optional.empty();
        } catch (IOException unfinished) {
            return Optional.of(String.valueOf(unfinished.getMessage()));
        }
    }

    void repair(NodeFault fault, String node) throws IOException {
        switch (fault) {
            case POWER_OFF -> node("on", node);
            case CUT_PEERS, CUT_API -> node("heal", node);
            case DRAIN -> kubectl("uncordon", node);
        }
    }

    void stopApiServer() throws IOException {
        run(Sandbox.program("config/cluster/api-server"), "stop");
    }

    void startApiServer() throws IOException {
        run(Sandbox.program("config/cluster/api-server"), "start");
    }

    boolean areNotReady(Collection<String> nodes) {
        return nodes.stream()
                .map(name -> client.nodes().withName(name).require())
                .noneMatch(Readiness::isNodeReady);
    }

    /// Every node is ready and untainted, and every operator replica runs. A pod's Ready condition outlives a short
    /// power-off, so the operators' ports are tried as well.
    boolean areHealthy() {
        List<Node> workers = client.nodes().list().getItems().stream()
                .filter(node -> NAMES.contains(node.getMetadata().getName()))
                .toList();
        int replicas = client.apps()
                .deployments()
                .inNamespace(OPERATOR_NAMESPACE)
                .withName(OPERATOR)
                .require()
                .getSpec()
                .getReplicas();
        return workers.stream()
                        .allMatch(node -> Readiness.isNodeReady(node)
                                && node.getSpec().getTaints().isEmpty())
                && operators()
                                .filter(Readiness::isPodReady)
                                .filter(WorkerNodes::listens)
                                .count()
                        == replicas
                && leaderNode().isPresent();
    }

    private static boolean listens(Pod operator) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(operator.getStatus().getPodIP(), OPERATOR_PORT), REQUEST_MILLIS);
            return true;
        } catch (IOException down) {
            return false;
        }
    }

    Stream<Pod> operators() {
        return client
                .pods()
                .inNamespace(OPERATOR_NAMESPACE)
                .withLabel("app.kubernetes.io/instance", OPERATOR)
                .list()
                .getItems()
                .stream()
                .filter(pod -> !pod.isMarkedForDeletion());
    }

    /// The Kubernetes node of the operator that holds the lease.
    Optional<String> leaderNode() {
        String holder = client.leases()
                .inNamespace(OPERATOR_NAMESPACE)
                .withName(OPERATOR)
                .require()
                .getSpec()
                .getHolderIdentity();
        return operators()
                .filter(pod -> pod.getMetadata().getName().equals(holder))
                .map(pod -> pod.getSpec().getNodeName())
                .findFirst();
    }

    String kubectl(String... arguments) throws IOException {
        List<String> words = new ArrayList<>(
                List.of("--kubeconfig", home.resolve("kubeconfig").toString()));
        words.addAll(List.of(arguments));
        Path own = home.resolve("bin/kubectl");
        return run(Files.isExecutable(own) ? own : Path.of("kubectl"), words.toArray(String[]::new));
    }

    private static String node(String... arguments) throws IOException {
        return run(Sandbox.program("config/cluster/node"), arguments);
    }

    private static String run(Path program, String... arguments) throws IOException {
        return Shell.run(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toArray(String[]::new));
    }

    /// Undoes every fault, also those of a schedule that was interrupted.
    void repairAll() throws IOException {
        startApiServer();
        node("scale", String.valueOf(NAMES.size()));
    }

    /// Restores the cluster's size and settings. The sets' PVCs must be gone.
    @Override
    public void close() throws IOException {
        client.close();
        labelLastWorker("zone" + NAMES.size());
        node("grace-period", "default");
        node("scale", String.valueOf(Math.max(1, workersBefore)));
    }
}
