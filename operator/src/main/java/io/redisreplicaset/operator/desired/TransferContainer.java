package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.ImagePullPolicy;
import io.redisreplicaset.operator.api.S3Spec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The container that runs `rrs transfer` from the operator's image, and its way to a store.
final class TransferContainer {
    static final String NAME = "transfer";

    private static final String STORE_VOLUME = "backup-store";
    private static final String STORE_DIRECTORY = "/store";
    private static final String REPORT = "/dev/termination-log";

    /// A part of 8 MiB and the copies that HTTP makes of it, whatever the size of the backup.
    private static final String HEAP = "-Xmx96m";

    private TransferContainer() {}

    static ContainerBuilder of(String command, BackupStore store, boolean onlyReads, String image) {
        return new ContainerBuilder()
                .withName(NAME)
                .withImage(image)
                .withImagePullPolicy(ImagePullPolicy.IF_NOT_PRESENT.word())
                .withArgs("transfer", command, "--report=" + REPORT)
                .addAllToArgs(arguments(store))
                .withEnv(new EnvVar(NodeContainer.JAVA_OPTIONS_VARIABLE, HEAP, null))
                .withSecurityContext(NodeContainer.security())
                .withVolumeMounts(NodeContainer.mount(STORE_VOLUME, STORE_DIRECTORY, onlyReads || store.s3() != null))
                .withTerminationMessagePath(REPORT);
    }

    private static List<String> arguments(BackupStore store) {
        S3Spec s3 = store.s3();
        if (s3 == null) {
            return List.of("--folder=" + STORE_DIRECTORY);
        }
        List<String> arguments = new ArrayList<>(List.of("--bucket=" + s3.bucket(), "--keys=" + STORE_DIRECTORY));
        Optional.ofNullable(s3.endpoint()).ifPresent(endpoint -> arguments.add("--endpoint=" + endpoint));
        Optional.ofNullable(s3.region()).ifPresent(region -> arguments.add("--region=" + region));
        return arguments;
    }

    /// The claim, or the keys of the bucket.
    static Volume volume(BackupStore store) {
        S3Spec s3 = store.s3();
        if (s3 == null) {
            return new VolumeBuilder()
                    .withName(STORE_VOLUME)
                    .withNewPersistentVolumeClaim(store.claimName(), false)
                    .build();
        }
        // Without its Secret the program says so at once; a kubelet would wait in silence.
        return NodePods.whole(STORE_VOLUME, s3.secretName())
                .edit()
                .editSecret()
                .withOptional(true)
                .endSecret()
                .build();
    }
}
