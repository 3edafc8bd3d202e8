package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.redisreplicaset.operator.api.BackupStore;
import java.util.Optional;

/// The init container that puts a backup on the disk of a new set's first node. Until it succeeds that node does not
/// start.
public final class RestoreContainer {
    public static final String NAME = "restore";

    /// The node that is restored.
    public static final int ORDINAL = 0;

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
        return pod.edit()
                .editSpec()
                .addToInitContainers(container.build())
                .addToVolumes(TransferContainer.volume(source.store()))
                .endSpec()
                .build();
    }

    /// Whether the pod has yet to restore, and would do it otherwise than is wanted now.
    public static boolean isOutdated(Pod pod, Optional<Source> wanted) {
        Optional<Container> present = pod.getSpec().getInitContainers().stream()
                .filter(container -> container.getName().equals(TransferContainer.NAME))
                .findFirst();
        if (present.isEmpty() || hasRestored(pod)) {
            return false;
        }
        return wanted.map(source -> addTo(pod, source, "").getSpec())
                .filter(spec -> spec.getInitContainers()
                        .getLast()
                        .getArgs()
                        .equals(present.get().getArgs()))
                .filter(spec -> pod.getSpec().getVolumes().stream()
                        .anyMatch(volume -> isSame(volume, spec.getVolumes().getLast())))
                .isEmpty();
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
