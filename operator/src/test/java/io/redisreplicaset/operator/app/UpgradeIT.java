package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.Recording;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.NodeTalk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Today's programs meet a set of an earlier release.
///
/// `-Drrs.previous=FOLDER` names the unpacked programs of the last release, and `make release` does so. Without it this
/// build stands in for them, and only the recordings are really of earlier times.
final class UpgradeIT {
    private static final Optional<Path> PREVIOUS =
            Optional.ofNullable(System.getProperty("rrs.previous")).map(Path::of);
    private static final String OLD_IMAGE = "registry.example.com/node:old";
    private static final String NEW_IMAGE = "registry.example.com/node:new";
    private static int namespaces;

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @TempDir
    private Path folder;

    @BeforeAll
    static void serveTheResource() {
        CommittedCrd.apply(SERVER.client(), CommittedCrd.read());
    }

    @Test
    void a_set_runs_on_through_an_upgrade_of_the_operator_and_no_pod_is_restarted() throws Exception {
        OperatedSet set = inNewNamespace();
        Path disks = Files.createDirectory(folder.resolve("disks"));
        Path oldNode = PREVIOUS.map(old -> old.resolve("node/bin/rrs-node")).orElse(RealNode.PROGRAM);
        try (FakeKubelet kubelet = new FakeKubelet(set.client(), set.namespace(), oldNode, disks)) {
            letThePreviousOperatorMake(set);
            List<String> processes = processes(set);
            RedisReplicaSetStatus before = set.status();

            try (OperatorProcess _ = operator(set, OLD_IMAGE)) {
                awaitItsLook(set);
            }

            assertThat(processes(set)).isEqualTo(processes);
            assertThat(set.status().revision()).isEqualTo(before.revision());
            assertThat(set.status().voters()).isEqualTo(before.voters());
            assertTheDataAreThere(set);
            // A recording is of the set as the release made it.
            if (PREVIOUS.isPresent() || Recording.inTheMaking().isEmpty()) {
                kubelet.startsFromNowOn(RealNode.PROGRAM);
                rollToTodaysNodes(set);
            }
        }
        if (Recording.inTheMaking().isPresent()) {
            new RecordedSet(Recording.inTheMaking().get()).keep(set.client(), set.namespace(), disks);
        }
    }

    @TestFactory
    Stream<DynamicTest> a_set_that_a_release_left_behind_comes_up_in_its_pods_with_its_data() throws IOException {
        return Recording.each(release -> {
            OperatedSet set = inNewNamespace();
            Path disks = folder.resolve(release.release());
            new RecordedSet(release).restore(set.client(), set.namespace(), disks);
            List<String> pods = pods(set).map(pod -> pod.getMetadata().getUid()).toList();
            RedisReplicaSetStatus before = set.status();

            try (FakeKubelet _ = new FakeKubelet(set.client(), set.namespace(), RealNode.PROGRAM, disks);
                    OperatorProcess _ = operator(set, OLD_IMAGE)) {
                await().atMost(PATIENCE).until(() -> set.status().epoch() > before.epoch());
                awaitItsLook(set);

                assertThat(pods(set).map(pod -> pod.getMetadata().getUid())).isEqualTo(pods);
                assertThat(set.status().revision()).isEqualTo(before.revision());
                assertThat(set.status().voters()).isEqualTo(before.voters());
                assertTheDataAreThere(set);
            }
        });
    }

    private void letThePreviousOperatorMake(OperatedSet set) throws IOException {
        Path program = PREVIOUS.map(old -> old.resolve("operator/bin/rrs"))
                .orElse(new CommittedFile("operator/target/dist/bin/rrs").path());
        ProcessBuilder command = new ProcessBuilder(
                        program.toString(),
                        "operator",
                        "--port=0",
                        "--no-leader-election",
                        "--namespaces=" + set.namespace(),
                        "--data-node-image=" + OLD_IMAGE)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("operator.log").toFile());
        Kubectl user = Kubectl.of(set.client().getConfiguration(), set.namespace(), folder);
        command.environment().put("KUBECONFIG", user.kubeconfig().toString());
        Process operator = command.start();
        try {
            set.create("{replicas: 3, durability: QuorumFsync, persistence: {enabled: true, size: 1Gi}}");
            set.awaitRunning();
            await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
                assertThat(ask(set, "SET", "saved", "in a snapshot")).isEqualTo("OK");
                assertThat(ask(set, "SAVE")).isEqualTo("OK");
                assertThat(ask(set, "HSET", "logged", "where", "in the log")).isIn("0", "1");
            });
        } catch (RuntimeException failed) {
            throw new AssertionError(Files.readString(folder.resolve("operator.log")), failed);
        } finally {
            operator.destroyForcibly().onExit().join();
        }
    }

    /// The status may still be the old operator's. A label that reaches the pods is the new one's work.
    private static void awaitItsLook(OperatedSet set) {
        String label = "look-" + UUID.randomUUID();
        set.patch("{podLabels: {seen: " + label + "}}");
        Long generation = set.client()
                .resources(RedisReplicaSet.class)
                .inNamespace(set.namespace())
                .withName("cache")
                .require()
                .getMetadata()
                .getGeneration();
        await().atMost(PATIENCE)
                .until(() -> generation.equals(set.status().observedGeneration())
                        && pods(set)
                                .allMatch(pod -> label.equals(
                                        pod.getMetadata().getLabels().get("seen"))));
        set.awaitRunning();
    }

    /// For a while nodes of both releases are one set.
    private static void rollToTodaysNodes(OperatedSet set) throws IOException {
        try (CountingWriter writer = new CountingWriter(() -> ask(set, "INCR", "counted"))) {
            writer.assertNoneIsLost();
            try (OperatorProcess _ = operator(set, NEW_IMAGE)) {
                await().atMost(PATIENCE.multipliedBy(2))
                        .untilAsserted(() -> assertThat(pods(set))
                                .map(pod ->
                                        pod.getSpec().getContainers().getFirst().getImage())
                                .containsExactly(NEW_IMAGE, NEW_IMAGE, NEW_IMAGE));
                set.awaitRunning();
                writer.assertNoneIsLost();
                assertTheDataAreThere(set);
            }
        }
    }

    private static void assertTheDataAreThere(OperatedSet set) throws IOException {
        assertThat(ask(set, "GET", "saved")).isEqualTo("in a snapshot");
        assertThat(ask(set, "HGET", "logged", "where")).isEqualTo("in the log");
    }

    /// The master, as an application.
    private static String ask(OperatedSet set, String... words) throws IOException {
        KubernetesClient client = set.client();
        Pod master = client.pods()
                .inNamespace(set.namespace())
                .withName(set.master())
                .require();
        String password = client.secrets()
                .inNamespace(set.namespace())
                .withName("cache-auth")
                .require()
                .getData()
                .get("password");
        try (NodeConnection node = NodeConnection.open(master.getStatus().getPodIP(), 6379, List.of(), PATIENCE)) {
            assertThat(NodeTalk.ask(node, "AUTH", new String(Base64.getDecoder().decode(password), UTF_8)))
                    .isEqualTo("OK");
            return NodeTalk.ask(node, words);
        }
    }

    private static Stream<Pod> pods(OperatedSet set) {
        return set.client().pods().inNamespace(set.namespace()).list().getItems().stream();
    }

    private static List<String> processes(OperatedSet set) {
        return pods(set)
                .map(pod -> pod.getMetadata().getUid() + " "
                        + pod.getStatus().getContainerStatuses().getFirst().getContainerID())
                .toList();
    }

    private static OperatedSet inNewNamespace() {
        String namespace = "upgraded-" + ++namespaces;
        SERVER.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .create();
        return new OperatedSet(SERVER.client(), namespace);
    }

    private static OperatorProcess operator(OperatedSet set, String image) throws IOException {
        KubernetesClient own = new KubernetesClientBuilder()
                .withConfig(set.client().getConfiguration())
                .withKubernetesSerialization(ClusterClient.serialization())
                .build();
        OperatorSettings settings =
                new OperatorSettings(Set.of(set.namespace()), image, "operator:1", false, "lease", set.namespace(), 0);
        OperatorProcess process = new OperatorProcess(settings, own, "operator");
        process.start();
        return process;
    }
}
