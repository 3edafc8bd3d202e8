package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.ShortLivedJvm;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeContainer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Stands in for the kubelet and the Job controller for containers of the operator image. Runs the real command in this
/// process, with Secrets written to directories and host names replaced by pod IPs. The data node of a restore test is
/// a child process.
@NullMarked
record FakeTransfers(KubernetesClient client, String namespace, Path directory) {
    /// Runs the init container of a pod, if it has one. One that has failed is not run again.
    ///
    /// @return whether the node may start
    boolean initialize(Pod pod, Path disk) throws IOException {
        if (pod.getSpec().getInitContainers().isEmpty()) {
            return true;
        }
        List<ContainerStatus> before = pod.getStatus().getInitContainerStatuses();
        if (!before.isEmpty()) {
            // Writing this status again could put it on a new pod of the same name.
            return before.getFirst().getReady();
        }
        ContainerStatus end =
                run(pod.getSpec(), pod.getSpec().getInitContainers().getFirst(), disk);
        client.resource(pod)
                .editStatus(now -> now.edit()
                        .editStatus()
                        .withInitContainerStatuses(end)
                        .endStatus()
                        .build());
        return end.getReady();
    }

    /// The directory that stands in for the PVC of a backup store.
    Path store() {
        return directory.resolve("store");
    }

    /// Runs each Job that has no pod yet to completion.
    synchronized void runJobs() throws IOException {
        for (Job job : client.batch().v1().jobs().inNamespace(namespace).list().getItems()) {
            var template = job.getSpec().getTemplate();
            var pod = client.resource(new PodBuilder()
                    .withMetadata(template.getMetadata()
                            .edit()
                            .withName(job.getMetadata().getName())
                            .withNamespace(namespace)
                            .withOwnerReferences(new OwnerReference(
                                    job.getApiVersion(),
                                    null,
                                    true,
                                    job.getKind(),
                                    job.getMetadata().getName(),
                                    job.getMetadata().getUid()))
                            .build())
                    .withSpec(template.getSpec())
                    .build());
            if (pod.get() == null) {
                pod.create();
                PodSpec spec = template.getSpec();
                Path scratch = Files.createTempDirectory(directory, "job");
                List<ContainerStatus> inits = new ArrayList<>();
                for (Container init : spec.getInitContainers()) {
                    inits.add(run(spec, init, scratch));
                }
                List<ContainerStatus> ends = inits.stream().allMatch(ContainerStatus::getReady)
                        ? List.of(run(spec, spec.getContainers().getFirst(), scratch))
                        : List.of();
                pod.editStatus(now -> now.edit()
                        .editStatus()
                        .withInitContainerStatuses(inits)
                        .withContainerStatuses(ends)
                        .endStatus()
                        .build());
            }
        }
    }

    /// @param items the keys to mount; empty mounts all keys
    private static void mount(Secret secret, List<KeyToPath> items, Path mountDirectory) throws IOException {
        List<KeyToPath> all = secret.getData().keySet().stream()
                .map(key -> new KeyToPathBuilder().withKey(key).withPath(key).build())
                .toList();
        for (KeyToPath item : items.isEmpty() ? all : items) {
            Files.write(
                    mountDirectory.resolve(item.getPath()),
                    Base64.getDecoder().decode(secret.getData().get(item.getKey())));
        }
    }

    /// Returns a container's arguments with local paths and addresses.
    ///
    /// @param root gets the Secret volumes
    List<String> arguments(PodSpec pod, Container container, Path disk, Path root) throws IOException {
        List<String> args = new ArrayList<>(container.getArgs());
        for (VolumeMount mount : container.getVolumeMounts()) {
            Volume volume = pod.getVolumes().stream()
                    .filter(each -> each.getName().equals(mount.getName()))
                    .findFirst()
                    .orElseThrow();
            Path persistent = volume.getName().equals("backup-store") ? store() : disk;
            Path mountDirectory =
                    Files.createDirectories(volume.getSecret() == null ? persistent : root.resolve(volume.getName()));
            if (volume.getSecret() != null) {
                Secret secret = client.secrets()
                        .inNamespace(namespace)
                        .withName(volume.getSecret().getSecretName())
                        .require();
                mount(secret, volume.getSecret().getItems(), mountDirectory);
            }
            args.replaceAll(word -> word.equals(mount.getMountPath())
                    ? mountDirectory.toString()
                    : word.replace("=" + mount.getMountPath(), "=" + mountDirectory));
        }
        for (Pod node : client.pods()
                .inNamespace(namespace)
                .withLabel(Labels.SET)
                .list()
                .getItems()) {
            String host = node.getMetadata().getName() + "." + node.getSpec().getSubdomain() + "." + namespace + ".svc";
            args.replaceAll(
                    word -> word.replace(host, String.valueOf(node.getStatus().getPodIP())));
        }
        return args;
    }

    private ContainerStatus run(PodSpec pod, Container container, Path disk) throws IOException {
        Path root = Files.createTempDirectory(directory, "transfer");
        List<String> args = arguments(pod, container, disk, root);
        args.removeIf(word -> word.startsWith("--listen="));
        Path report = root.resolve("report");
        args.replaceAll(word -> word.replace(container.getTerminationMessagePath(), report.toString()));
        int code = container.getName().equals(NodeContainer.NAME)
                ? runDataNode(args, report)
                : RrsMain.line().execute(args.toArray(String[]::new));
        return new ContainerStatusBuilder()
                .withName(container.getName())
                .withImage(container.getImage())
                .withImageID(container.getImage())
                .withReady(code == 0)
                .withRestartCount(0)
                .withNewState()
                .withNewTerminated()
                .withExitCode(code)
                .withMessage(Files.readString(report))
                .endTerminated()
                .endState()
                .build();
    }

    /// Reports the log if the process writes no report, as `FallbackToLogsOnError` does.
    private static int runDataNode(List<String> args, Path report) throws IOException {
        args.addFirst(RealNode.PROGRAM.toString());
        Path log = report.resolveSibling("log");
        ProcessBuilder builder =
                new ProcessBuilder(args).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("RRS_NODE_JAVA_OPTS", ShortLivedJvm.OPTIONS);
        int code = builder.start().onExit().join().exitValue();
        if (!Files.exists(report)) {
            Files.copy(log, report);
        }
        return code;
    }
}
