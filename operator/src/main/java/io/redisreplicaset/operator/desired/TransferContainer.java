package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.redisreplicaset.operator.api.AzureSpec;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.GcsSpec;
import io.redisreplicaset.operator.api.ImagePullPolicy;
import io.redisreplicaset.operator.api.S3Spec;
import io.redisreplicaset.operator.api.StoreKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds the container that runs `rrs transfer` or `rrs archive` from the operator's image, with access to a backup
/// store.
final class TransferContainer {
    static final String NAME = "transfer";

    private static final String STORE_VOLUME = "backup-store";
    private static final String STORE_DIRECTORY = "/store";
    private static final String REPORT = "/dev/termination-log";

    /// Enough heap for an upload part of 8 MiB. Larger parts are buffered on disk.
    private static final long DEFAULT_HEAP_MIB = 96;

    private static final long MIN_HEAP_MIB = 48;

    private TransferContainer() {}

    static ContainerBuilder of(List<String> command, BackupStore store, boolean onlyReads, String image) {
        return new ContainerBuilder()
                .withName(NAME)
                .withImage(image)
                .withImagePullPolicy(ImagePullPolicy.IF_NOT_PRESENT.word())
                .withArgs(command)
                .addToArgs("--report=" + REPORT)
                .addAllToArgs(arguments(store))
                .withSecurityContext(NodeContainer.security())
                .withVolumeMounts(volume(store)
                        .map(volume -> NodeContainer.mount(
                                STORE_VOLUME, STORE_DIRECTORY, onlyReads || volume.getSecret() != null))
                        .stream()
                        .toList())
                .withTerminationMessagePath(REPORT);
    }

    /// Finishes a container that has its resources. The heap gets 3/8 of the memory limit.
    static Container build(ContainerBuilder container) {
        long heapMib = Optional.ofNullable(container.buildResources())
                .map(resources -> resources.getLimits().get("memory"))
                .map(limit -> Quantity.getAmountInBytes(limit).longValue() >> 20)
                .map(limitMib -> Math.max(MIN_HEAP_MIB, limitMib * 3 / 8))
                .orElse(DEFAULT_HEAP_MIB);
        return container
                .addToEnv(new EnvVar(NodeContainer.JAVA_OPTIONS_VARIABLE, "-Xmx" + heapMib + "m", null))
                .build();
    }

    private static List<String> arguments(BackupStore store) {
        Stream<Optional<String>> arguments = switch (store.kind()) {
            case StoreKind.Claim _ -> Stream.of(option("--folder=", STORE_DIRECTORY));
            case S3Spec s3 ->
                Stream.of(
                        option("--bucket=", s3.bucket()),
                        flag("--keys=" + STORE_DIRECTORY, s3.secretName() != null),
                        option("--endpoint=", s3.endpoint()),
                        option("--region=", s3.region()),
                        flag("--pod-identity", s3.serviceAccountName() != null),
                        option("--sts-endpoint=", s3.stsEndpoint()),
                        flag("--virtual-hosted", Boolean.TRUE.equals(s3.virtualHosted())),
                        option("--proxy=", s3.proxy()),
                        option("--sse=", s3.serverSideEncryption()),
                        option("--sse-kms-key-id=", s3.kmsKeyId()));
            case AzureSpec azure ->
                Stream.of(
                        option("--azure-account=", azure.account()),
                        option("--azure-container=", azure.container()),
                        flag("--keys=" + STORE_DIRECTORY, azure.secretName() != null),
                        option("--endpoint=", azure.endpoint()),
                        flag("--pod-identity", azure.serviceAccountName() != null));
            case GcsSpec gcs -> Stream.of(option("--gcs-bucket=", gcs.bucket()));
        };
        return arguments.flatMap(Optional::stream).toList();
    }

    private static Optional<String> option(String prefix, @Nullable String value) {
        return Optional.ofNullable(value).map(prefix::concat);
    }

    private static Optional<String> flag(String argument, boolean isSet) {
        return isSet ? Optional.of(argument) : Optional.empty();
    }

    /// The ServiceAccount that the pod must run as to reach the store.
    static Optional<String> serviceAccount(BackupStore store) {
        return Optional.ofNullable(store.kind().serviceAccountName());
    }

    /// The labels that a pod needs to reach the store. AKS gives its workload identity only to pods that ask for it.
    static Map<String, String> podLabels(BackupStore store) {
        return switch (store.kind()) {
            case AzureSpec azure
            when azure.serviceAccountName() != null -> Map.of("azure.workload.identity/use", "true");
            case AzureSpec _, S3Spec _, GcsSpec _, StoreKind.Claim _ -> Map.of();
        };
    }

    /// The annotations that keep the store's identity from a pod's other containers. GKE has none.
    static Map<String, String> skipAnnotations(BackupStore store, List<String> containers) {
        if (serviceAccount(store).isEmpty()) {
            return Map.of();
        }
        return switch (store.kind()) {
            case S3Spec _ -> Map.of("eks.amazonaws.com/skip-containers", String.join(",", containers));
            case AzureSpec _ -> Map.of("azure.workload.identity/skip-containers", String.join(";", containers));
            case GcsSpec _, StoreKind.Claim _ -> Map.of();
        };
    }

    /// Returns the volume needed to access the backup store: its PVC, or its Secret if there is one.
    static Optional<Volume> volume(BackupStore store) {
        return switch (store.kind()) {
            case StoreKind.Claim claim ->
                Optional.of(new VolumeBuilder()
                        .withName(STORE_VOLUME)
                        .withNewPersistentVolumeClaim(claim.name(), false)
                        .build());
            case S3Spec s3 -> secretVolume(s3.secretName());
            case AzureSpec azure -> secretVolume(azure.secretName());
            case GcsSpec _ -> Optional.empty();
        };
    }

    private static Optional<Volume> secretVolume(@Nullable String name) {
        return Optional.ofNullable(name).map(secret -> optionalSecret(STORE_VOLUME, secret));
    }

    /// If the Secret is missing, the container fails with a message instead of staying pending.
    static Volume optionalSecret(String volume, String secret) {
        return NodePods.secretWithAllKeys(volume, secret)
                .edit()
                .editSecret()
                .withOptional(true)
                .endSecret()
                .build();
    }
}
