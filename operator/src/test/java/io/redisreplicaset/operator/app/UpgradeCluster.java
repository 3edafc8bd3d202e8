package io.redisreplicaset.operator.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.LoneApiServer;
import io.redisreplicaset.operator.ShortLivedJvm;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A cluster on which one release after another is installed: CRDs, an operator process with leader election, and
/// data node processes. It has its own API server, because other tests need the current CRDs.
final class UpgradeCluster implements AutoCloseable {
    static final String NAMESPACE = "upgrade";

    /// Up to nine JVMs without an AOT cache start at once.
    static final Duration UPGRADE_TIMEOUT = Duration.ofMinutes(3);

    /// Spec fields. The long detection timeout keeps a stall of the machine from causing a failover.
    static final String THREE_NODES = "replicas: 3, failover: {detectionTimeoutMillis: 10000}";

    private static final Duration KUBELET_PERIOD = Duration.ofMillis(250);

    private final Path directory;
    private final LoneApiServer server;
    private final KubernetesClient client;
    private @Nullable FakeKubelet kubelet;
    private @Nullable Process operator;

    UpgradeCluster(Path directory) throws IOException {
        Optional<LoneApiServer> started = LoneApiServer.start();
        assumeTrue(started.isPresent(), "no etcd on the PATH or no kube-apiserver, which config/cluster/build builds");
        this.directory = directory;
        this.server = started.orElseThrow();
        this.client = server.client();
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
    }

    KubernetesClient client() {
        return client;
    }

    /// Applies the CRDs and replaces the operator. Data nodes that start from now on run this release's program.
    void install(Release release) throws IOException {
        stopOperator();
        applyCrds(release.crds());
        if (kubelet == null) {
            kubelet = new FakeKubelet(client, NAMESPACE, release.node(), directory.resolve("volumes"), KUBELET_PERIOD);
        }
        kubelet.useProgram(release.node());
        ProcessBuilder command = new ProcessBuilder(
                        release.operator().toString(),
                        "operator",
                        "--port=0",
                        "--namespaces=" + NAMESPACE,
                        "--leader-election-namespace=" + NAMESPACE,
                        "--data-node-image=" + release.image())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(operatorLog().toFile()));
        Path kubeconfig =
                Kubectl.of(client.getConfiguration(), NAMESPACE, directory).kubeconfig();
        command.environment().put("KUBECONFIG", kubeconfig.toString());
        command.environment().put("RRS_JAVA_OPTS", ShortLivedJvm.OPTIONS);
        operator = command.start();
    }

    void applyCrds(Path crds) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(crds, "*.redisreplicaset.io.yaml")) {
            for (Path file : files) {
                HasMetadata crd;
                try (InputStream yaml = Files.newInputStream(file)) {
                    crd = client.getKubernetesSerialization().unmarshal(yaml);
                }
                client.resource(crd).forceConflicts().serverSideApply();
                String plural = crd.getMetadata().getName().replaceFirst("\\..*", "");
                await().atMost(UPGRADE_TIMEOUT)
                        .ignoreExceptions()
                        .until(() -> client.raw("/apis/redisreplicaset.io/v1alpha1/" + plural) != null);
            }
        }
    }

    /// Ends the pod's process as a crash would.
    void kill(String pod) {
        Objects.requireNonNull(kubelet).kill(pod);
    }

    void stopOperator() {
        if (operator != null) {
            operator.destroy();
            operator.onExit().join();
        }
    }

    /// Creates a set from the spec as written, so that only the installed CRD adds defaults.
    OperatedSet create(String name, String spec) {
        create(RedisReplicaSet.class, name, spec);
        return new OperatedSet(client, NAMESPACE, name);
    }

    void create(Class<? extends HasMetadata> kind, String name, String spec) {
        Map<?, ?> manifest = client.getKubernetesSerialization()
                .unmarshal("""
                        apiVersion: redisreplicaset.io/v1alpha1
                        kind: %s
                        metadata: {name: %s}
                        spec: %s
                        """.formatted(HasMetadata.getKind(kind), name, spec), Map.class);
        client.raw(
                "/apis/redisreplicaset.io/v1alpha1/namespaces/" + NAMESPACE + "/" + HasMetadata.getPlural(kind),
                "POST",
                manifest);
    }

    /// Binds the pods to a Kubernetes node. The API server deletes an unbound pod at once, before its process has
    /// ended.
    void bindPods(OperatedSet set) {
        for (Pod pod : pods(set)) {
            String name = pod.getMetadata().getName();
            client.raw(
                    "/api/v1/namespaces/" + NAMESPACE + "/pods/" + name + "/binding",
                    "POST",
                    new BindingBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .endMetadata()
                            .withNewTarget()
                            .withName("worker")
                            .endTarget()
                            .build());
        }
    }

    static void awaitRunning(OperatedSet set) {
        set.awaitRunning(UPGRADE_TIMEOUT);
    }

    static List<Pod> pods(OperatedSet set) {
        return set.client()
                .pods()
                .inNamespace(set.namespace())
                .withLabels(Labels.selector(set.name()))
                .list()
                .getItems();
    }

    /// Returns an id for each process, which changes when the pod is replaced or its container restarts.
    static List<String> processes(OperatedSet set) {
        return pods(set).stream()
                .map(pod -> pod.getMetadata().getUid() + " "
                        + pod.getStatus().getContainerStatuses().getFirst().getContainerID())
                .toList();
    }

    /// Sends a command to the master, as an application with the set's password.
    static String call(OperatedSet set, String... command) throws IOException {
        return call(set, masterPod(set), command);
    }

    static Pod masterPod(OperatedSet set) {
        return set.client()
                .pods()
                .inNamespace(set.namespace())
                .withName(set.master())
                .require();
    }

    static String call(OperatedSet set, Pod pod, String... command) throws IOException {
        return call(pod, password(set), command);
    }

    static String call(Pod pod, String password, String... command) throws IOException {
        try (NodeConnection node = NodeConnection.open(pod.getStatus().getPodIP(), 6379, List.of(), UPGRADE_TIMEOUT)) {
            assertThat(TestNodeClient.ask(node, "AUTH", password)).isEqualTo("OK");
            return TestNodeClient.ask(node, command);
        }
    }

    static String password(OperatedSet set) {
        String owner = set.set().require().getMetadata().getLabels().getOrDefault(Labels.SHARDED_SET, set.name());
        return passwordIn(set, owner + "-auth");
    }

    static String passwordIn(OperatedSet set, String secretName) {
        Map<String, String> secret = set.client()
                .secrets()
                .inNamespace(set.namespace())
                .withName(secretName)
                .require()
                .getData();
        return new String(Base64.getDecoder().decode(secret.get("password")), UTF_8);
    }

    /// Waits until every node of the set has this `DEBUG DIGEST`.
    static void awaitDigest(OperatedSet set, String digest) {
        assertThat(digest).matches("[0-9a-f]{40}").isNotEqualTo("0".repeat(40));
        await().atMost(UPGRADE_TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(pods(set))
                        .isNotEmpty()
                        .allSatisfy(pod ->
                                assertThat(call(set, pod, "DEBUG", "DIGEST")).isEqualTo(digest)));
    }

    private Path operatorLog() {
        return directory.resolve("operator.log");
    }

    /// Prints the operators' log, for the test report.
    @Override
    public void close() throws IOException {
        try (server;
                client;
                FakeKubelet _ = kubelet) {
            stopOperator();
            if (operator != null) {
                System.out.print(Files.readString(operatorLog()));
            }
        }
    }
}
