package io.redisreplicaset.operator.torture;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.ResourceNotFoundException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.torture.Masterships.MasterSample;
import io.redisreplicaset.operator.torture.SetAccess.NodeIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// A `Quorum` set of three that lives through many schedules. It remembers its addresses, so that clients can connect
/// while the API server is down.
final class ObservedSet implements SetAccess {
    static final int REPLICAS = 3;

    private static final int PORT = 6379;
    private static final int DATABASES = 16;
    private static final int REPLACE_AFTER_SECONDS = 5;
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

    private final KubernetesClient client;
    private final String namespace;
    private final String name;
    private final Map<String, Pod> pods = new ConcurrentHashMap<>();
    private volatile Optional<Login> login = Optional.empty();
    private volatile int database;

    private record Login(String serviceAddress, String password) {}

    ObservedSet(KubernetesClient client, String namespace, String name) {
        this.client = client;
        this.namespace = namespace;
        this.name = name;
    }

    String name() {
        return name;
    }

    void create(boolean hasVolumes) {
        String manifest = """
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisReplicaSet
                metadata: {name: %s}
                spec:
                  replicas: %d
                  durability: Quorum
                  persistence: {%s}
                  terminationGracePeriodSeconds: 10
                  nodeFailure: {replacePodAfterSeconds: %4$d, replaceVolumeAfterSeconds: %4$d}
                """.formatted(
                name, REPLICAS, hasVolumes ? "enabled: true, size: 1Gi" : "enabled: false", REPLACE_AFTER_SECONDS);
        client.resource(client.getKubernetesSerialization().unmarshal(manifest, RedisReplicaSet.class))
                .inNamespace(namespace)
                .create();
    }

    /// Gives the next schedule an empty database. It is not the last schedule's, because a write that a partition
    /// delayed may still arrive there.
    ///
    /// @return whether the master acknowledged the flush
    boolean useNextDatabase() {
        database = (database + 1) % DATABASES;
        return write("FLUSHDB");
    }

    void allowDataLoss(long epoch) {
        resource().patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"metadata": {"annotations": {"redisreplicaset.io/allow-data-loss": "%d"}}}""".formatted(epoch));
    }

    private Resource<GenericKubernetesResource> resource() {
        return client.genericKubernetesResources(ResourceDefinitionContext.fromResourceType(RedisReplicaSet.class))
                .inNamespace(namespace)
                .withName(name);
    }

    /// Reads the set's status. Empty while the API server is unavailable.
    Optional<StatusView> status() {
        try {
            return Optional.of(StatusView.parse(
                    client.getKubernetesSerialization().asJson(resource().require())));
        } catch (KubernetesClientException | ResourceNotFoundException | IOException unavailable) {
            return Optional.empty();
        }
    }

    /// Reads the pods' current addresses and Kubernetes nodes.
    @Override
    public void refresh() {
        for (Pod pod : client.pods()
                .inNamespace(namespace)
                .withLabel("redisreplicaset.io/set", name)
                .list()
                .getItems()) {
            if (pod.getStatus().getPodIP() != null) {
                pods.put(pod.getMetadata().getName(), pod);
            }
        }
        if (login.isEmpty() && !pods.isEmpty()) {
            String address = client.services()
                    .inNamespace(namespace)
                    .withName(name)
                    .require()
                    .getSpec()
                    .getClusterIP();
            String encoded = client.secrets()
                    .inNamespace(namespace)
                    .withName(name + "-auth")
                    .require()
                    .getData()
                    .getOrDefault("password", "");
            login = Optional.of(
                    new Login(address, new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8)));
        }
    }

    /// The Kubernetes node on which this data node last ran.
    String kubernetesNodeOf(String member) {
        return Objects.requireNonNull(pods.get(member), member).getSpec().getNodeName();
    }

    List<String> membersOn(Collection<String> kubernetesNodes) {
        return nodes().stream()
                .filter(member -> kubernetesNodes.contains(kubernetesNodeOf(member)))
                .toList();
    }

    boolean acceptsWrites() {
        return write("SET", "probe", "1");
    }

    private boolean write(String... command) {
        try (NodeConnection master = connectToMaster()) {
            require(master, command);
            return true;
        } catch (IOException unavailable) {
            return false;
        }
    }

    /// Whether the status reports three intact voters and matches the running processes, and the Service accepts
    /// writes.
    boolean isHealthy() {
        return status().filter(status -> status.isHealthy(nodes()) && isCurrent(status))
                        .isPresent()
                && acceptsWrites();
    }

    /// Every data node answers, with the run ID that the status has for it.
    boolean isCurrent(StatusView status) {
        for (String member : nodes()) {
            try (NodeConnection node = connectTo(member)) {
                if (!Info.of(node, "server").value("run_id").equals(status.runId(member))) {
                    return false;
                }
            } catch (IOException down) {
                return false;
            }
        }
        return true;
    }

    @Override
    public List<String> nodes() {
        return IntStream.range(0, REPLICAS)
                .mapToObj(ordinal -> name + "-" + ordinal)
                .toList();
    }

    @Override
    public NodeConnection connectToMaster() throws IOException {
        return connect(login().serviceAddress());
    }

    @Override
    public NodeConnection connectTo(String node) throws IOException {
        Pod pod = pods.get(node);
        if (pod == null) {
            throw new IOException(node + " has no address yet");
        }
        return connect(pod.getStatus().getPodIP());
    }

    private Login login() throws IOException {
        return login.orElseThrow(() -> new IOException(name + " has no pod yet"));
    }

    private NodeConnection connect(String address) throws IOException {
        String password = login().password();
        NodeConnection connection = NodeConnection.open(address, PORT, Optional.empty(), CONNECT_TIMEOUT);
        try {
            require(connection, "AUTH", password);
            require(connection, "SELECT", String.valueOf(database));
            return connection;
        } catch (IOException failed) {
            connection.close();
            throw failed;
        }
    }

    private static void require(NodeConnection connection, String... command) throws IOException {
        if (connection.call(REPLY_TIMEOUT, List.of(command)) instanceof RespReply.Failure(String error)) {
            throw new IOException(command[0] + " failed: " + error);
        }
    }

    @Override
    public NodeIdentity identifyNode(NodeConnection connection) throws IOException {
        return Info.of(connection, "replicaset").answerer();
    }

    @Override
    public Optional<MasterSample> sampleMaster() {
        return status().flatMap(StatusView::sampleMaster);
    }
}
