package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.redisreplicaset.operator.api.BackupStore;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The init container that puts a backup on the disk of a new set's first node. Until it succeeds that node does not
/// start.
public final class RestoreContainer {
    public static final String NAME = "restore";

    /// The node that is restored.
    public static final int ORDINAL = 0;

    /// Lists the containers that the EKS webhook gives no AWS identity: all but the one that restores.
    private static final String SKIP_CONTAINERS = "eks.amazonaws.com/skip-containers";

    /// @param sha256 empty for what the store says
    public record Source(BackupStore store, String path, Optional<String> sha256) {}

    private RestoreContainer() {}

    /// @param pod as [NodePods] makes it. Its revision stays: the pod is not replaced for having been restored
    /// @param image the operator's
    public static Pod addTo(Pod pod, Source source, String image) {
        ContainerBuilder container = TransferContainer.of(NAME, source.store(), true, image)
                .addToArgs("--path=" + source.path(), "--into=" + NodeCommand.DATA_DIRECTORY)
                .addAllToArgs(
                        source.sha256().map(sum -> "--sha256=" + sum).stream().toList())
                // They never run at the same time, so the pod asks for no more, and keeps its class of service.
                .withResources(pod.getSpec().getContainers().getFirst().getResources())
                .addToVolumeMounts(NodeContainer.mount(NodeContainer.DATA_VOLUME, NodeCommand.DATA_DIRECTORY, false));
        PodBuilder restoring = pod.edit()
                .editSpec()
                .addToInitContainers(container.build())
                .addAllToVolumes(
                        TransferContainer.volume(source.store()).stream().toList())
                .endSpec();
        TransferContainer.serviceAccount(source.store())
                .ifPresent(account -> restoring
                        .editMetadata()
                        .addToAnnotations(SKIP_CONTAINERS, containerNames(pod))
                        .endMetadata()
                        .editSpec()
                        .withServiceAccountName(account)
                        .endSpec());
        return restoring.build();
    }

    private static String containerNames(Pod pod) {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .map(Container::getName)
                .collect(Collectors.joining(","));
    }

    /// The container has the name of all transfer containers; [#NAME] is its subcommand.
    public static boolean isRestore(ContainerStatus container) {
        return TransferContainer.NAME.equals(container.getName());
    }

    /// Whether the pod has yet to restore, and would do it otherwise than is wanted now.
    public static boolean isOutdated(Pod pod, Optional<Source> wanted) {
        Optional<Container> present = pod.getSpec().getInitContainers().stream()
                .filter(container -> container.getName().equals(TransferContainer.NAME))
                .findFirst();
        if (present.isEmpty() || hasRestored(pod)) {
            return false;
        }
        return wanted.filter(source -> restores(pod, present.get(), source)).isEmpty();
    }

    private static boolean restores(Pod pod, Container container, Source source) {
        PodSpec actual = pod.getSpec();
        Container wanted = addTo(pod, source, "").getSpec().getInitContainers().getLast();
        return wanted.getArgs().equals(container.getArgs())
                && TransferContainer.serviceAccount(source.store()).stream()
                        .allMatch(account -> account.equals(actual.getServiceAccountName()))
                && TransferContainer.volume(source.store()).stream()
                        .allMatch(store -> actual.getVolumes().stream().anyMatch(volume -> isSame(volume, store)));
    }

    private static boolean isSame(Volume present, Volume wanted) {
        return present.getName().equals(wanted.getName()) && origin(present).equals(origin(wanted));
    }

    private static String origin(Volume volume) {
        return volume.getSecret() == null
                ? volume.getPersistentVolumeClaim().getClaimName()
                : volume.getSecret().getSecretName();
    }

    private static boolean hasRestored(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getInitContainerStatuses().stream()
                        .anyMatch(status -> status.getName().equals(TransferContainer.NAME)
                                && Boolean.TRUE.equals(status.getReady()));
    }
}
