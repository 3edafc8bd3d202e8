package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.Ownership;
import io.redisreplicaset.testing.TestFork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a command needs of a cluster besides [FakeKubelet], for sets that come and go while it runs: port-forwards, DNS
/// for the master Services, Jobs, archivers and the garbage collector.
final class FakeClusterServices implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofMillis(200);

    private final OperatedNamespace here;
    private final KubernetesClient client;
    private final String namespace;
    private final Path directory;
    private final FakePortForwarder forwarder;
    private final Map<String, Process> archivers = new ConcurrentHashMap<>();
    private final Thread thread;
    private volatile boolean isClosed;
    private volatile boolean resolvesNames = true;

    /// Create it before the sets, whose data nodes it gives a hosts file.
    FakeClusterServices(OperatedNamespace here, Path directory) throws IOException {
        this.here = here;
        this.directory = directory;
        client = here.set().client();
        namespace = here.set().namespace();
        forwarder = new FakePortForwarder(client, namespace);
        Path program = Files.writeString(
                directory.resolve("node-with-hosts"), """
                    #!/bin/sh
                    export RRS_NODE_JAVA_OPTS="$RRS_NODE_JAVA_OPTS -Djdk.net.hosts.file=%s -Dsun.net.inetaddr.negative.ttl=0"
                    exec '%s' "$@"
                    """.formatted(directory.resolve("hosts"), RealNode.PROGRAM));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        here.kubelet().useProgram(program);
        thread = Thread.ofPlatform().name("cluster-services").start(this::run);
    }

    void resolveNames(boolean resolves) {
        resolvesNames = resolves;
    }

    private void run() {
        while (!isClosed) {
            try {
                Thread.sleep(PERIOD);
                List<Pod> pods = here.pods();
                writeHosts(pods);
                for (Pod pod : pods) {
                    serve(pod, pods);
                }
                here.kubelet().transfers().runJobs();
                collectGarbage();
            } catch (IOException | RuntimeException failed) {
                System.err.println("cluster services of " + namespace + ": " + failed);
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    private static Stream<Pod> running(List<Pod> pods) {
        return pods.stream().filter(pod -> set(pod) != null && pod.getStatus().getPodIP() != null);
    }

    private static @Nullable String set(Pod pod) {
        return pod.getMetadata().getLabels().get(Labels.SET);
    }

    /// Only right for sets of one data node.
    private void writeHosts(List<Pod> pods) throws IOException {
        List<String> lines = running(pods)
                .filter(_ -> resolvesNames)
                .map(pod -> pod.getStatus().getPodIP() + " " + set(pod) + "." + namespace + ".svc")
                .toList();
        Files.move(
                Files.write(directory.resolve("hosts.new"), lines),
                directory.resolve("hosts"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private void serve(Pod pod, List<Pod> pods) throws IOException {
        String name = pod.getMetadata().getName();
        if (set(pod) != null && pod.getSpec().getNodeName() == null) {
            client.raw("/api/v1/namespaces/" + namespace + "/bindings", "POST", """
                {"metadata": {"name": "%s"}, "target": {"name": "%s"}}
                """.formatted(name, namespace));
        }
        boolean allRun = running(pods).count()
                == pods.stream().filter(each -> set(each) != null).count();
        if (name.endsWith(Names.archiver(""))
                && allRun
                && !archivers.containsKey(pod.getMetadata().getUid())) {
            startArchiver(pod, pods);
        }
    }

    private void startArchiver(Pod pod, List<Pod> pods) throws IOException {
        Path root = Files.createTempDirectory(directory, "archiver");
        String address = "127.78." + TestFork.index() + "." + (archivers.size() + 1);
        List<String> command = here.kubelet()
                .transfers()
                .arguments(pod.getSpec(), pod.getSpec().getContainers().getFirst(), root.resolve("spool"), root);
        Map<String, String> nodes = running(pods)
                .collect(Collectors.groupingBy(
                        each -> "--nodes=" + each.getSpec().getSubdomain() + "." + namespace + ".svc:6379",
                        Collectors.mapping(
                                each -> each.getStatus().getPodIP() + ":6379",
                                Collectors.joining(",", "--nodes=", ""))));
        command.replaceAll(word -> nodes.getOrDefault(word, word)
                .replace("--listen=:", "--listen=" + address + ":")
                .replace("/dev/termination-log", root.resolve("report").toString()));
        command.addFirst(
                new CommittedFile("operator/target/dist/bin/rrs").path().toString());
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("log").toFile());
        builder.environment().put("JAVA25_HOME", System.getProperty("java.home"));
        archivers.put(pod.getMetadata().getUid(), builder.start());
        client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(pod.getMetadata().getName())
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewStatus()
                        .withPhase("Running")
                        .withPodIP(address)
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build())
                .patchStatus();
    }

    /// Lists the dependents before their owners, so that it takes none of a new owner for garbage.
    private void collectGarbage() {
        List<HasMetadata> dependents = new ArrayList<>(here.pods());
        dependents.addAll(client.resources(RedisReplicaSet.class)
                .inNamespace(namespace)
                .list()
                .getItems());
        List<HasMetadata> owners = new ArrayList<>(client.resources(RedisReplicaSet.class)
                .inNamespace(namespace)
                .list()
                .getItems());
        owners.addAll(client.resources(RedisShardedSet.class)
                .inNamespace(namespace)
                .list()
                .getItems());
        owners.addAll(client.batch().v1().jobs().inNamespace(namespace).list().getItems());
        dependents.stream()
                .filter(each -> Ownership.hasController(each) && !each.isMarkedForDeletion())
                .filter(each -> owners.stream().noneMatch(each::hasOwnerReferenceFor))
                .forEach(each -> client.resource(each).delete());
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        archivers
                .values()
                .forEach(archiver -> archiver.destroyForcibly().onExit().join());
        forwarder.close();
    }
}
