package io.redisreplicaset.operator.cluster;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.redisreplicaset.operator.ShortLivedJvm;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.app.Kubectl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A JUnit extension that provides one cluster with the operator per test run, and one namespace per test class. The
/// namespace is deleted after the class.
public final class KubernetesCluster implements BeforeAllCallback, AfterAllCallback {
    /// The development cluster's admission policy reads these annotations of a namespace.
    private static final String JAVA_OPTIONS = "test.redisreplicaset.io/java-options";

    private static final String JIT_WARM_UP = "test.redisreplicaset.io/jit-warm-up";

    private final Map<String, String> annotations;
    private @Nullable Running running;
    private @Nullable String namespace;
    private @Nullable Workers workers;

    /// Data nodes run with the image's own JVM options, but with `jit-warm-up no`. The warm-up costs each pod half a
    /// minute of CPU time, and a rolling update would wait for it.
    public KubernetesCluster() {
        this(Map.of(JIT_WARM_UP, "no"));
    }

    private KubernetesCluster(Map<String, String> annotations) {
        this.annotations = annotations;
    }

    /// For benchmarks: data nodes run exactly as in production.
    static KubernetesCluster withWarmUp() {
        return new KubernetesCluster(Map.of());
    }

    boolean hasWarmUp() {
        return annotations.isEmpty();
    }

    /// For tests that start many pods, which would spend most of their lives compiling.
    static KubernetesCluster withShortLivedNodes() {
        return new KubernetesCluster(Map.of(JAVA_OPTIONS, ShortLivedJvm.OPTIONS));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        Lookup lookup = context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(Lookup.class, type -> Lookup.run(), Lookup.class);
        Assumptions.assumeTrue(lookup.running.isPresent(), lookup.why);
        createNamespace(lookup.running.orElseThrow());
    }

    /// Returns a view of the same cluster with a new namespace. The caller must [#deleteNamespace].
    KubernetesCluster withNewNamespace() {
        KubernetesCluster other = new KubernetesCluster(annotations);
        other.createNamespace(running());
        return other;
    }

    private void createNamespace(Running found) {
        String name =
                "e2e-" + HexFormat.of().toHexDigits(RandomGenerator.getDefault().nextInt());
        found.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                        .withAnnotations(annotations)
                        .endMetadata()
                        .build())
                .create();
        running = found;
        namespace = name;
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException, InterruptedException {
        if (workers != null) {
            workers.repair();
        }
        if (running != null) {
            deleteNamespace();
        }
        if (workers != null) {
            workers.restoreCount();
        }
    }

    /// Waits for the deletion, or the next test would share the cluster with terminating pods.
    void deleteNamespace() {
        var own = client().namespaces().withName(namespace());
        own.delete();
        await("the end of namespace " + namespace()).atMost(UserSet.TIMEOUT).until(() -> own.get() == null);
    }

    public KubernetesClient client() {
        return running().client();
    }

    public InstalledOperator operator() {
        return running().operator();
    }

    /// The kubeconfig of the development cluster. Skips the test on any other cluster.
    public Path requireDevelopmentCluster() {
        Path kubeconfig = running().cluster().kubeconfig();
        Assumptions.assumeTrue(
                DevelopmentCluster.owns(kubeconfig),
                "only the development cluster has nodes that a test may power off");
        return kubeconfig;
    }

    /// The development cluster's worker nodes, which are put back as they were after the class.
    Workers workers() throws IOException, InterruptedException {
        requireDevelopmentCluster();
        if (workers == null) {
            workers = new Workers(client());
        }
        return workers;
    }

    /// The test class's namespace, which enforces the `restricted` Pod Security Standard.
    public String namespace() {
        return Objects.requireNonNull(namespace, "before the first test");
    }

    /// Returns the user's view of a set in this namespace.
    public UserSet set(String name) {
        return new UserSet(this, name);
    }

    /// Counts the sets in all namespaces, because the operator's idle work grows with their number.
    public int setCount() {
        return client().resources(RedisReplicaSet.class)
                .inAnyNamespace()
                .list()
                .getItems()
                .size();
    }

    /// Runs `kubectl` in this namespace and returns its output.
    public String kubectl(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("--kubeconfig", running().cluster().kubeconfig().toString(), "--namespace", namespace()));
        command.addAll(List.of(arguments));
        return Script.run("kubectl", command.toArray(String[]::new)).orThrow().output();
    }

    /// Runs `kubectl rrs` in this namespace and returns its output. It runs in this process, which saves seconds of CPU
    /// time, except for `cli`, whose child process writes to the plugin's standard output.
    public String plugin(String command, String... arguments) throws IOException, InterruptedException {
        Path kubeconfig = running().cluster().kubeconfig();
        List<String> words = new ArrayList<>(List.of("--namespace", namespace()));
        words.addAll(List.of(arguments));
        if (command.equals("cli")) {
            words.addAll(0, List.of(command, "--kubeconfig", kubeconfig.toString()));
            return Script.run("operator/target/dist/bin/kubectl-rrs", words.toArray(String[]::new))
                    .orThrow()
                    .output();
        }
        Kubectl.Result result = new Kubectl(kubeconfig).run(command, words.toArray(String[]::new));
        if (result.code() != 0) {
            throw new AssertionError("exit code " + result.code() + ": " + result.printed());
        }
        return result.printed().strip();
    }

    /// Sends a signal to the main process of a pod. Skips the test if the cluster does not support that.
    public void signal(String where, String pod, String signal) throws IOException, InterruptedException {
        Assumptions.assumeTrue(
                running().cluster().signal(where, pod, signal),
                "no process of this cluster can be signalled from here");
    }

    private Running running() {
        return Objects.requireNonNull(running, "before the first test");
    }

    private interface Source {
        TestCluster.Search search() throws IOException, InterruptedException;
    }

    private record Running(TestCluster cluster, KubernetesClient client, InstalledOperator operator) {}

    /// The result of searching for a cluster, shared by the test run and closed after its last test.
    private record Lookup(Optional<Running> running, String why) implements AutoCloseable {
        static Lookup run() {
            List<String> reasons = new ArrayList<>();
            List<Source> sources = List.of(GivenCluster::search, K3sCluster::search, DevelopmentCluster::search);
            try {
                for (Source source : sources) {
                    switch (source.search()) {
                        case TestCluster.Search.Found(TestCluster cluster) -> {
                            return new Lookup(Optional.of(install(cluster)), "");
                        }
                        case TestCluster.Search.Nothing(String why) -> reasons.add(why);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
            String why = "no Kubernetes for the cluster tests: " + String.join("; ", reasons);
            System.out.println("SKIPPED: " + why);
            return new Lookup(Optional.empty(), why);
        }

        private static Running install(TestCluster cluster) throws IOException, InterruptedException {
            Config config = new ConfigBuilder(Config.fromKubeconfig(Files.readString(cluster.kubeconfig()))).build();
            KubernetesClient client =
                    new KubernetesClientBuilder().withConfig(config).build();
            try {
                return new Running(cluster, client, InstalledOperator.install(cluster, client));
            } catch (IOException | RuntimeException | AssertionError failed) {
                client.close();
                cluster.release();
                throw failed;
            }
        }

        @Override
        public void close() throws IOException {
            if (running.isPresent()) {
                Running found = running.get();
                try {
                    found.operator().remove();
                    found.client().close();
                    found.cluster().release();
                } catch (InterruptedException over) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
