package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.redisreplicaset.operator.api.ArchiveChoice;
import io.redisreplicaset.operator.api.BackupStore;
import java.util.List;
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

    /// The backup or archive to restore.
    ///
    /// @param command the subcommand of `rrs` that has a `restore`
    /// @param options those that only this subcommand has
    /// @param shard the shard to restore, if it is that of a sharded set
    public record Source(
            String command, BackupStore store, String path, List<String> options, Optional<Integer> shard) {
        /// A backup.
        ///
        /// @param sha256 the expected checksum; empty to use the one stored with the backup
        public Source(BackupStore store, String path, Optional<String> sha256, Optional<Integer> shard) {
            this(
                    "transfer",
                    store,
                    path,
                    sha256.map(sum -> "--sha256=" + sum).stream().toList(),
                    shard);
        }

        /// An archive. Its progress is served on the port of the data node's probes, which NetworkPolicies leave open.
        public static Source of(ArchiveChoice choice, Optional<Integer> shard) {
            List<String> options = Stream.of(
                            choice.time().map(time -> "--time=" + time),
                            choice.flush().map(id -> "--before-flush=" + id),
                            Optional.of("--once"),
                            Optional.of("--listen=:" + NodePorts.ADMIN))
                    .flatMap(Optional::stream)
                    .toList();
            return new Source("archive", choice.store(), choice.path(), options, shard);
        }
    }

    private RestoreContainer() {}

    /// Returns the pod with an init container that downloads the backup.
    ///
    /// @param pod a pod built by [NodePods]. It keeps its revision label, so the extra container triggers no
    ///     rolling update
    /// @param image the operator's image
    public static Pod addTo(Pod pod, Source source, String image) {
        ContainerBuilder container = TransferContainer.of(List.of(source.command(), NAME), source.store(), true, image)
                .addToArgs("--path=" + source.path(), "--into=" + NodeArguments.DATA_DIRECTORY)
                .addAllToArgs(source.options())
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

    /// The result line of the pod's restore, once that has succeeded.
    public static Optional<String> result(Pod pod) {
        return Optional.ofNullable(pod.getStatus()).stream()
                .flatMap(status -> status.getInitContainerStatuses().stream())
                .filter(RestoreContainer::isRestore)
                .flatMap(container ->
                        Optional.ofNullable(container.getState()).map(ContainerState::getTerminated).stream())
                .filter(ended -> ended.getExitCode() == 0)
                .flatMap(ended -> Stream.ofNullable(ended.getMessage()))
                .findFirst();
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
