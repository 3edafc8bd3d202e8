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

    /// The ordinal of the data node that restores the backup.
    public static final int ORDINAL = 0;

    /// The annotation that tells EKS which containers must not get AWS credentials. The operator lists every
    /// container except the one that downloads the backup.
    private static final String SKIP_CONTAINERS = "eks.amazonaws.com/skip-containers";

    /// The location of the backup file to restore.
    ///
    /// @param sha256 the expected checksum; empty to use the one stored with the backup
    /// @param shard the shard to restore, if the file is a manifest
    public record Source(BackupStore store, String path, Optional<String> sha256, Optional<Integer> shard) {}

    private RestoreContainer() {}

    /// Returns the pod with an init container that downloads the backup.
    ///
    /// @param pod a pod built by [NodePods]. It keeps its revision label, so the extra container triggers no
    ///     rolling update
    /// @param image the operator's image
    public static Pod addTo(Pod pod, Source source, String image) {
        ContainerBuilder container = TransferContainer.of(NAME, source.store(), true, image)
                .addToArgs("--path=" + source.path(), "--into=" + NodeArguments.DATA_DIRECTORY)
                .addAllToArgs(
                        source.sha256().map(sum -> "--sha256=" + sum).stream().toList())
                .addAllToArgs(
                        source.shard().map(index -> "--shard=" + index).stream().toList())
                // Give the init container the same resources as the main container. They never run at the same time, so
                // the pod's total requests and QoS class do not change.
                .withResources(pod.getSpec().getContainers().getFirst().getResources())
                .addToVolumeMounts(NodeContainer.mount(NodeContainer.DATA_VOLUME, NodeArguments.DATA_DIRECTORY, false));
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

    /// Whether this is the init container that restores a backup. The container is named `transfer`; [#NAME] is
    /// only the subcommand that it runs.
    public static boolean isRestore(ContainerStatus container) {
        return TransferContainer.NAME.equals(container.getName());
    }

    /// Whether the pod is still trying to restore a backup with settings, such as the file path, that the spec no
    /// longer asks for.
    public static boolean isOutdated(Pod pod, Optional<Source> wanted) {
        Optional<Container> present = pod.getSpec().getInitContainers().stream()
                .filter(container -> container.getName().equals(TransferContainer.NAME))
                .findFirst();
        if (present.isEmpty() || PodFields.hasFinishedInit(pod, TransferContainer.NAME)) {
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
}
