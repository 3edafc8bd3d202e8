package io.redisreplicaset.operator.torture;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.ResourceNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// A namespace with two sets on the multi-node cluster: `disk` has volumes and `memory` has none.
final class Testbed implements AutoCloseable {
    static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final WorkerNodes workers;
    private final String namespace = "torture-" + UUID.randomUUID();
    private final ObservedSet disk;
    private final ObservedSet memory;

    Testbed(WorkerNodes workers) {
        this.workers = workers;
        disk = new ObservedSet(workers.client(), namespace, "disk");
        memory = new ObservedSet(workers.client(), namespace, "memory");
    }

    void start() throws IOException, InterruptedException {
        workers.kubectl("create", "namespace", namespace);
        disk.create(true);
        memory.create(false);
        if (!await(RECOVERY_TIMEOUT, this::isHealthy)) {
            throw new IOException("the sets did not start: " + describe());
        }
    }

    WorkerNodes workers() {
        return workers;
    }

    ObservedSet disk() {
        return disk;
    }

    ObservedSet memory() {
        return memory;
    }

    List<ObservedSet> sets() {
        return List.of(disk, memory);
    }

    boolean isHealthy() {
        return workers.areHealthy() && sets().stream().allMatch(ObservedSet::isHealthy);
    }

    /// Polls with fresh pod addresses. A request that the API server fails counts as "not yet".
    boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!holds(condition)) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return true;
    }

    private boolean holds(BooleanSupplier condition) {
        try {
            sets().forEach(ObservedSet::refresh);
            return condition.getAsBoolean();
        } catch (KubernetesClientException | ResourceNotFoundException unavailable) {
            return false;
        }
    }

    String describe() {
        return sets().stream().map(Testbed::describe).collect(Collectors.joining("; "));
    }

    static String describe(ObservedSet set) {
        return set.name() + " is " + set.status().map(StatusView::describe).orElse("unreadable");
    }

    /// Saves the objects, the Events and the logs of the data nodes and the operators.
    void saveEvidence(Path directory) throws IOException {
        Files.createDirectories(directory);
        save(
                directory.resolve("objects.yaml"),
                "get",
                "-n",
                namespace,
                "rrs,pods,pvc,endpointslices,nodes",
                "-o",
                "yaml");
        save(directory.resolve("pods.txt"), "get", "pods", "--all-namespaces", "-o", "wide");
        save(directory.resolve("events.txt"), "events", "-n", namespace);
        for (String where : List.of(namespace, WorkerNodes.OPERATOR_NAMESPACE)) {
            for (Pod pod : workers.client().pods().inNamespace(where).list().getItems()) {
                String name = pod.getMetadata().getName();
                save(
                        directory.resolve(name + ".log"),
                        "logs",
                        "-n",
                        where,
                        name,
                        "--pod-running-timeout=1s",
                        "--request-timeout=5s");
            }
        }
    }

    private void save(Path file, String... kubectlArguments) throws IOException {
        String output;
        try {
            output = workers.kubectl(kubectlArguments);
        } catch (IOException failed) {
            output = String.valueOf(failed.getMessage());
        }
        Files.writeString(file, output + "\n");
    }

    @Override
    public void close() throws IOException {
        workers.repairAll();
        workers.kubectl(
                "delete",
                "namespace",
                namespace,
                "--ignore-not-found",
                "--timeout=" + RECOVERY_TIMEOUT.toSeconds() + "s");
    }
}
