package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.ImagePullPolicy;
import io.redisreplicaset.operator.api.S3Spec;
import java.util.List;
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

    /// Enough heap for one 8 MiB S3 upload part and the HTTP client's copies of it, regardless of the backup's size.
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
                        .map(_ -> NodeContainer.mount(STORE_VOLUME, STORE_DIRECTORY, onlyReads || store.s3() != null))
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
        S3Spec s3 = store.s3();
        if (s3 == null) {
            return List.of("--folder=" + STORE_DIRECTORY);
        }
        return Stream.of(
                        option("--bucket=", s3.bucket()),
                        flag("--keys=" + STORE_DIRECTORY, s3.secretName() != null),
                        option("--endpoint=", s3.endpoint()),
                        option("--region=", s3.region()),
                        flag("--pod-identity", s3.serviceAccountName() != null),
                        option("--sts-endpoint=", s3.stsEndpoint()),
                        flag("--virtual-hosted", Boolean.TRUE.equals(s3.virtualHosted())),
                        option("--proxy=", s3.proxy()),
                        option("--sse=", s3.serverSideEncryption()),
                        option("--sse-kms-key-id=", s3.kmsKeyId()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> option(String prefix, @Nullable String value) {
        return Optional.ofNullable(value).map(prefix::concat);
    }

    private static Optional<String> flag(String argument, boolean isSet) {
        return isSet ? Optional.of(argument) : Optional.empty();
    }

    /// The ServiceAccount that the pod must run as to reach the store.
    static Optional<String> serviceAccount(BackupStore store) {
        return Optional.ofNullable(store.s3()).map(S3Spec::serviceAccountName);
    }

    /// Returns the volume needed to access the backup store: its PVC, or the S3 credentials Secret if there is one.
    static Optional<Volume> volume(BackupStore store) {
        S3Spec s3 = store.s3();
        if (s3 == null) {
            return Optional.of(new VolumeBuilder()
                    .withName(STORE_VOLUME)
                    .withNewPersistentVolumeClaim(store.claimName(), false)
                    .build());
        }
        // Mark the Secret optional: if it is missing, the container fails with a message instead of staying pending.
        return Optional.ofNullable(s3.secretName())
                .map(secret -> NodePods.secretWithAllKeys(STORE_VOLUME, secret)
                        .edit()
                        .editSecret()
                        .withOptional(true)
                        .endSecret()
                        .build());
    }
}
