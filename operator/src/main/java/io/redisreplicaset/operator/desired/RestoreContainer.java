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
import io.redisreplicaset.operator.api.DecryptionSpec;
import io.redisreplicaset.operator.text.Digests;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The init container that puts a backup on the disk of a new set's first node. Until it succeeds that node does not
/// start.
public final class RestoreContainer {
    public static final String NAME = "restore";

    /// The ordinal of the data node that restores the backup.
    public static final int ORDINAL = 0;

    private static final String REQUEST_OPTION = "--request=";
    private static final String ID_OPTION = "--id=";
    private static final int ID_CHARS = 16;

    /// The backup or archive to restore.
    ///
    /// @param command the subcommand of `rrs` that has a `restore`
    /// @param options those that only this subcommand has
    /// @param shard the shard to restore, if it is that of a sharded set
    public record Source(
            String command,
            BackupStore store,
            String path,
            List<String> options,
            Optional<Integer> shard,
            Optional<DecryptionSpec> decryption) {
        /// A backup.
        ///
        /// @param sha256 the expected checksum; empty to use the one stored with the backup
        public Source(BackupStore store, String path, Optional<String> sha256, Optional<Integer> shard) {
            this(
                    "transfer",
                    store,
                    path,
                    sha256.map(sum -> "--sha256=" + sum).stream().toList(),
                    shard,
                    Optional.empty());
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
            return new Source("archive", choice.store(), choice.path(), options, shard, Optional.empty());
        }

        public Source with(@Nullable DecryptionSpec keys) {
            return new Source(command, store, path, options, shard, Optional.ofNullable(keys));
        }
    }

    private RestoreContainer() {}

    /// Returns the pod with an init container that downloads the backup.
    ///
    /// @param pod a pod built by [NodePods]. It keeps its revision label, so the extra container triggers no
    ///     rolling update
    /// @param request `spec.bootstrap` in words, for the record that the restore keeps with the data
    /// @param image the operator's image
    public static Pod addTo(Pod pod, Source source, String request, String image) {
        ContainerBuilder container = TransferContainer.of(List.of(source.command(), NAME), source.store(), true, image)
                .addToArgs("--path=" + source.path(), "--into=" + NodeArguments.DATA_DIRECTORY)
                .addAllToArgs(source.options())
                .addAllToArgs(
                        source.shard().map(index -> "--shard=" + index).stream().toList())
                .addToArgs(REQUEST_OPTION + request, ID_OPTION + id(source, request))
                // Give the init container the same resources as the main container. They never run at the same time, so
                // the pod's total requests and QoS class do not change.
                .withResources(pod.getSpec().getContainers().getFirst().getResources())
                .addToVolumeMounts(NodeContainer.mount(NodeContainer.DATA_VOLUME, NodeArguments.DATA_DIRECTORY, false));
        Optional<Volume> keys = TransferKeys.decrypt(container, source.decryption());
        PodBuilder restoring = pod.edit()
                .editSpec()
                .addToInitContainers(TransferContainer.build(container))
                .addAllToVolumes(
                        TransferContainer.volume(source.store()).stream().toList())
                .addAllToVolumes(keys.stream().toList())
                .endSpec();
        TransferContainer.serviceAccount(source.store())
                .ifPresent(account -> restoring
                        .editMetadata()
                        .addToLabels(TransferContainer.podLabels(source.store()))
                        .addToAnnotations(TransferContainer.skipAnnotations(source.store(), containerNames(pod)))
                        .endMetadata()
                        .editSpec()
                        .withServiceAccountName(account)
                        .endSpec());
        return restoring.build();
    }

    /// Leaves out the credentials, so that correcting them does not repeat a download.
    private static String id(Source source, String request) {
        return Digests.sha256(source.store().locate(source.path()) + source.options() + source.shard() + request)
                .substring(0, ID_CHARS);
    }

    private static List<String> containerNames(Pod pod) {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .map(Container::getName)
                .toList();
    }

    /// Whether this is the init container that restores a backup. The container is named `transfer`; [#NAME] is
    /// only the subcommand that it runs.
    public static boolean isRestore(ContainerStatus container) {
        return TransferContainer.NAME.equals(container.getName());
    }

    /// The record of the pod's restore, once that has succeeded.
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

    public static boolean hasFinished(Pod pod) {
        return PodFields.hasFinishedInit(pod, TransferContainer.NAME);
    }

    /// Whether the pod restores, or has restored, with settings that the spec no longer asks for.
    public static boolean isOutdated(Pod pod, Optional<Source> wanted) {
        return container(pod)
                .filter(present ->
                        wanted.filter(source -> restores(pod, present, source)).isEmpty())
                .isPresent();
    }

    /// Whether the pod was created for another request. False for a pod of release 0.4.0, which names none.
    public static boolean hasOtherRequest(Pod pod, String request) {
        return container(pod).stream()
                .flatMap(container -> container.getArgs().stream())
                .anyMatch(
                        argument -> argument.startsWith(REQUEST_OPTION) && !argument.equals(REQUEST_OPTION + request));
    }

    private static Optional<Container> container(Pod pod) {
        return pod.getSpec().getInitContainers().stream()
                .filter(container -> container.getName().equals(TransferContainer.NAME))
                .findFirst();
    }

    /// The arguments that release 0.4.0 has too, so that an upgrade of the operator replaces no pod.
    private static List<String> sourceArguments(Container container) {
        return container.getArgs().stream()
                .filter(argument -> !argument.startsWith(REQUEST_OPTION) && !argument.startsWith(ID_OPTION))
                .toList();
    }

    private static boolean restores(Pod pod, Container container, Source source) {
        PodSpec actual = pod.getSpec();
        Container wanted =
                addTo(pod, source, "", "").getSpec().getInitContainers().getLast();
        return sourceArguments(wanted).equals(sourceArguments(container))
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
