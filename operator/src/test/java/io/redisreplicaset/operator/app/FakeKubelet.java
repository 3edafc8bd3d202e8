package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.redisreplicaset.operator.ShortLivedJvm;
import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PodFields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A minimal kubelet. It runs a real data node process for each pod on the pod's own address on the loopback interface,
/// restarts the process when it exits, and reports the pod status to the API server.
@NullMarked
final class FakeKubelet implements AutoCloseable {
    /// Files in a data node's directory that belong to the pod, so they must not survive on its PVC.
    private static final List<String> POD_FILES =
            List.of("internal", "password", "profile", "copy", "copy.peers", "copy.map", "copy.permit");

    private static final Duration SYNC_PERIOD = Duration.ofMillis(100);
    private static final String ADMIN = ":9121/readyz";

    /// Matches the pod's readiness probe, so a process that stalls briefly stays ready.
    private static final int PROBE_MILLIS = 1000;

    private static final int PROBE_FAILURES = 2;
    /// The added time between probes while a process is ready. A real kubelet probes once a second.
    private static final Duration READY_PROBE_DELAY = Duration.ofMillis(700);

    private final KubernetesClient client;
    private final String namespace;
    private final Path directory;
    private final Duration period;
    private final PodAddresses addresses;
    private final Map<String, Container> containers = new ConcurrentHashMap<>();
    private final Set<String> lost = ConcurrentHashMap.newKeySet();
    private final FakeTransfers transfers;
    private final AtomicBoolean isSyncDue = new AtomicBoolean(true);
    private final SharedIndexInformer<Pod> informer;
    private final Thread thread;
    private volatile Path program;
    private volatile boolean isClosed;

    /// @param program the data node executable
    /// @param directory holds the pods' volumes
    FakeKubelet(KubernetesClient client, String namespace, Path program, Path directory) {
        this(client, namespace, program, directory, SYNC_PERIOD);
    }

    /// @param period the interval between pod syncs, and between readiness probes
    FakeKubelet(KubernetesClient client, String namespace, Path program, Path directory, Duration period) {
        this(client, namespace, program, directory, period, new PodAddresses());
    }

    /// Creates a kubelet for another namespace, whose pod IPs do not overlap with this kubelet's.
    FakeKubelet forNamespace(String otherNamespace, Path otherDirectory) {
        return new FakeKubelet(client, otherNamespace, program, otherDirectory, period, addresses.share());
    }

    private FakeKubelet(
            KubernetesClient client,
            String namespace,
            Path program,
            Path directory,
            Duration period,
            PodAddresses addresses) {
        this.addresses = addresses;
        this.period = period;
        this.client = client;
        this.namespace = namespace;
        this.program = program;
        this.directory = directory;
        this.transfers = new FakeTransfers(client, namespace, directory);
        this.informer =
                client.pods().inNamespace(namespace).withLabel(Labels.SET).inform(new SyncTrigger());
        this.thread = Thread.ofPlatform().name("kubelet").start(this::run);
    }

    /// Sets the data node executable for processes that start from now on.
    void useProgram(Path other) {
        program = other;
    }

    /// Ends a pod's process as a crash would.
    void kill(String pod) {
        containers.values().stream()
                .filter(container -> container.pod.getMetadata().getName().equals(pod))
                .forEach(container -> container.process.destroyForcibly());
    }

    /// Simulates the loss of the pod's Kubernetes node: freezes the process, and stops syncing the pod and its
    /// status.
    ///
    /// @return an action that resumes the process, whether or not its pod still exists
    Runnable lose(Pod pod) {
        String uid = pod.getMetadata().getUid();
        Process process = Objects.requireNonNull(containers.get(uid)).process;
        lost.add(uid);
        UnixSignal.STOP.to(process.pid());
        return () -> {
            UnixSignal.CONT.to(process.pid());
            lost.remove(uid);
            isSyncDue.set(true);
        };
    }

    private void run() {
        try {
            while (!isClosed) {
                if (isSyncDue.getAndSet(false) || containers.values().stream().anyMatch(Container::needsSync)) {
                    syncAll();
                }
                Thread.sleep(period);
            }
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        }
    }

    /// Syncs all pods. A failure is only logged: if the kubelet thread died, tests would time out with no visible
    /// cause.
    private void syncAll() {
        try {
            client.pods()
                    .inNamespace(namespace)
                    .withLabel(Labels.SET)
                    .list()
                    .getItems()
                    .forEach(this::sync);
        } catch (RuntimeException failed) {
            isSyncDue.set(true);
            System.err.println("kubelet of " + namespace + ": " + failed);
        }
    }

    private void sync(Pod pod) {
        String uid = pod.getMetadata().getUid();
        if (lost.contains(uid)) {
            return;
        }
        try {
            Container container = containers.get(uid);
            boolean isTerminating = pod.getMetadata().getDeletionTimestamp() != null;
            if (isTerminating || container == null) {
                // Starting and stopping take several syncs, with no pod event in between.
                isSyncDue.set(true);
            }
            if (isTerminating) {
                terminate(pod, container);
            } else if (container == null) {
                if (!transfers.initialize(pod, disk(pod))) {
                    return;
                }
                Container made = new Container(pod, addresses.next());
                containers.put(uid, made);
                Thread.ofVirtual().name("probe-" + pod.getMetadata().getName()).start(made::probe);
            } else {
                container.tls.refresh(pod);
                container.sync();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (KubernetesClientException gone) {
            isSyncDue.set(true);
        }
    }

    private Path disk(Pod pod) {
        return directory.resolve(NodeVolumes.mountedBy(pod)
                .map(pvc -> pvc.substring("data-".length()))
                .orElse(pod.getMetadata().getUid()));
    }

    /// Returns the Job runner. Jobs run only when a test calls it.
    FakeTransfers transfers() {
        return transfers;
    }

    private void terminate(Pod pod, @Nullable Container container) {
        if (container != null && container.process.isAlive()) {
            container.process.destroy();
            return;
        }
        containers.remove(pod.getMetadata().getUid());
        client.resource(pod).withGracePeriod(0).delete();
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        informer.close();
        try {
            thread.join();
            for (Container container : containers.values()) {
                container.process.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
            }
            addresses.close();
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        }
    }

    /// Events only trigger a sync, which lists the pods. A cached pod could have a successor of the same name.
    private final class SyncTrigger implements ResourceEventHandler<Pod> {
        @Override
        public void onAdd(Pod pod) {
            isSyncDue.set(true);
        }

        @Override
        public void onUpdate(Pod before, Pod after) {
            isSyncDue.set(true);
        }

        @Override
        public void onDelete(Pod pod, boolean isFinalStateUnknown) {
            isSyncDue.set(true);
        }
    }

    private final class Container {
        private final Pod pod;
        private final String address;
        private final Path disk;
        private final TlsVolume tls;
        private volatile Process process;
        private int restarts;
        private String reportedState = "";

        /// The process that passed the readiness probe.
        private volatile @Nullable Process ready;

        Container(Pod pod, String address) throws IOException {
            this.pod = pod;
            this.address = address;
            this.disk = disk(pod);
            // An unscheduled pod is deleted immediately, so its process may still be using the volume.
            containers.values().stream()
                    .filter(earlier -> earlier.disk.equals(disk))
                    .forEach(earlier -> {
                        earlier.process.destroy();
                        earlier.process.onExit().join();
                    });
            for (String file : POD_FILES) {
                Files.deleteIfExists(disk.resolve(file));
            }
            this.tls = new TlsVolume(client, disk.resolve("tls"));
            tls.refresh(pod);
            this.process = start();
        }

        private Process start() throws IOException {
            Files.createDirectories(disk);
            List<String> command = new ArrayList<>(List.of(program.toString()));
            command.addAll(PodFields.nodeArguments(pod));
            command.set(command.indexOf("--dir") + 1, disk.toString());
            // The pods and the data node of the first release have none of these directives.
            if (command.contains("--replicaset-password-file")) {
                command.set(
                        command.indexOf("--replicaset-password-file") + 1,
                        secret("internal", "password").toString());
                command.set(
                        command.indexOf("--replicaset-profile-file") + 1,
                        secret("profile", "profile").toString());
                command.set(
                        command.indexOf("--replicaset-profile-copy") + 1,
                        disk.resolve("copy").toString());
                // No Sentinel port: Debian's redis-sentinel may hold 26379 on every address of this machine.
                command.addAll(List.of("--replicaset-sentinel-port", "0"));
            }
            command.replaceAll(tls::withLocalPath);
            command.addAll(List.of("--bind", address, "--admin-bind", address, "--enable-debug-command", "yes"));
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(
                            ProcessBuilder.Redirect.appendTo(disk.resolve("log").toFile()));
            builder.environment().put("RRS_NODE_JAVA_OPTS", ShortLivedJvm.OPTIONS);
            builder.environment()
                    .put(
                            "RRS_NODE_PASSWORD_FILE",
                            secret("password", "password").toString());
            return builder.start();
        }

        /// Writes a Secret volume to a file. The file is never refreshed, because a real kubelet can lag by a minute.
        private Path secret(String volume, String key) throws IOException {
            if (Files.exists(disk.resolve(volume))) {
                return disk.resolve(volume);
            }
            String name = pod.getSpec().getVolumes().stream()
                    .filter(each -> each.getName().equals(volume))
                    .findFirst()
                    .orElseThrow()
                    .getSecret()
                    .getSecretName();
            Secret secret =
                    client.secrets().inNamespace(namespace).withName(name).require();
            return Files.write(
                    disk.resolve(volume),
                    Base64.getDecoder().decode(secret.getData().get(key)));
        }

        boolean needsSync() {
            return !process.isAlive() || !reportedState.equals(state(true, process.equals(ready)));
        }

        private String state(boolean isAlive, boolean isReady) {
            return process.pid() + " " + isAlive + " " + isReady;
        }

        /// Reports status changes, and restarts the process if it has exited.
        void sync() throws IOException {
            boolean isAlive = process.isAlive();
            boolean isReady = isAlive && process.equals(ready);
            String now = state(isAlive, isReady);
            if (!now.equals(reportedState)) {
                client.resource(status(isAlive, isReady)).patchStatus();
                reportedState = now;
            }
            if (!isAlive) {
                restarts++;
                process = start();
            }
        }

        private Pod status(boolean isAlive, boolean isReady) {
            var container = new ContainerStatusBuilder()
                    .withName("node")
                    .withImage("node")
                    .withImageID("node")
                    .withContainerID("process://" + process.pid())
                    .withReady(isReady)
                    .withRestartCount(restarts)
                    .withNewState()
                    .endState();
            return new PodBuilder()
                    .withNewMetadata()
                    .withName(pod.getMetadata().getName())
                    .withNamespace(namespace)
                    .endMetadata()
                    .withNewStatus()
                    .withPhase("Running")
                    .withPodIP(address)
                    .withStartTime(pod.getMetadata().getCreationTimestamp())
                    .withContainerStatuses(
                            isAlive
                                    ? container.build()
                                    : container
                                            .editState()
                                            .withNewTerminated()
                                            .withExitCode(process.exitValue())
                                            .endTerminated()
                                            .endState()
                                            .build())
                    .addNewCondition()
                    .withType("Ready")
                    .withStatus(isReady ? "True" : "False")
                    .endCondition()
                    .endStatus()
                    .build();
        }

        /// Runs on its own thread, so an unresponsive data node does not delay the status of other pods.
        private void probe() {
            int failures = 0;
            try {
                while (!isClosed && containers.containsKey(pod.getMetadata().getUid())) {
                    Process probed = process;
                    failures = passesProbe() ? 0 : failures + 1;
                    if (failures == 0) {
                        ready = probed;
                    } else if (failures >= PROBE_FAILURES) {
                        ready = null;
                    }
                    if (failures == 0) {
                        probed.waitFor(READY_PROBE_DELAY);
                    }
                    Thread.sleep(period);
                }
            } catch (InterruptedException over) {
                Thread.currentThread().interrupt();
            }
        }

        private boolean passesProbe() {
            try {
                HttpURLConnection probe = (HttpURLConnection)
                        URI.create("http://" + address + ADMIN).toURL().openConnection();
                probe.setConnectTimeout(PROBE_MILLIS);
                probe.setReadTimeout(PROBE_MILLIS);
                return probe.getResponseCode() == HttpURLConnection.HTTP_OK;
            } catch (IOException no) {
                return false;
            }
        }
    }

    /// Whether a real volume would contain this file of a data node's directory.
    static boolean isOnVolume(Path file) {
        String name = file.getFileName().toString();
        return !name.equals("log") && !POD_FILES.contains(name);
    }
}
