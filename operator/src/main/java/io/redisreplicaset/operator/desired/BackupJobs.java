package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.EncryptionSpec;
import io.redisreplicaset.operator.api.MetadataSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.TransferResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/// Builds the Jobs of a backup. Each runs once, because the operator does the retries and may choose another data node.
public final class BackupJobs {
    /// The label that names a backup pod's replica set. It differs from the label on data pods, so that Services
    /// and the PDB do not select backup pods.
    public static final String SET_LABEL = RedisReplicaSet.GROUP + "/backup-of";

    /// Label on a backup pod with the name of its Job.
    public static final String JOB_LABEL = RedisReplicaSet.GROUP + "/job";

    /// The container whose exit is the Job's result. Admission webhooks may add others.
    public static final String CONTAINER = TransferContainer.NAME;

    /// The TTL of a finished Job, which leaves time to read its log. Also the retry delay of a failed deletion.
    private static final int TTL_SECONDS = 3_600;

    private BackupJobs() {}

    /// Builds the Job that takes and uploads a backup.
    ///
    /// @param backup the backup resource, whose status already names the node and the number of this try
    /// @param image the operator's image
    public static Job saving(RedisReplicaSetBackup backup, RedisReplicaSet set, String image) {
        ContainerBuilder container = saveContainer(backup, set, image);
        String node = Objects.requireNonNull(backup.getStatus().node());
        List<Volume> volumes = new ArrayList<>(List.of(addSource(container, set, node, "")));
        TransferPod.addTls(container, List.of(set)).ifPresent(volumes::add);
        TransferPod.addScratch(container, store(backup), set.nodeSpec()).ifPresent(volumes::add);
        return job(backup, Optional.of(set), container, volumes);
    }

    /// Builds the Job that takes and uploads the backup of a sharded set.
    ///
    /// @param shards the replica set of each of the backup's `status.shardNodes`, in the same order
    public static Job savingShards(
            RedisReplicaSetBackup backup, RedisShardedSet set, List<RedisReplicaSet> shards, String image) {
        ContainerBuilder container = saveContainer(backup, set, image);
        List<String> nodes = backup.getStatus().shardNodes();
        List<Volume> volumes = new ArrayList<>();
        for (int i = 0; i < shards.size(); i++) {
            volumes.add(addSource(container, shards.get(i), nodes.get(i), "-" + i));
        }
        TransferPod.addTls(container, shards).ifPresent(volumes::add);
        TransferPod.addScratch(container, store(backup), set.nodeSpec()).ifPresent(volumes::add);
        return job(backup, Optional.of(set), container, volumes);
    }

    private static ContainerBuilder saveContainer(RedisReplicaSetBackup backup, BackupSubject set, String image) {
        int attempts = backup.getStatus().attempts();
        ContainerBuilder container = TransferContainer.of(List.of("transfer", "save"), store(backup), false, image)
                .addToArgs("--path=" + BackupNames.path(backup, attempts))
                .addAllToArgs(paths("--discard=", backup, attempts - 1));
        // An outdated CRD drops the recipients from the status, which must not turn encryption off.
        List<String> recorded = backup.getStatus().recipients();
        TransferKeys.encrypt(container, recorded.isEmpty() ? EncryptionSpec.keys(set.backupPolicy()) : recorded);
        return container;
    }

    /// Points the container at a data node, and returns the volume with the password of that set's backup user.
    ///
    /// @param suffix distinguishes that volume from those of other shards
    private static Volume addSource(ContainerBuilder container, RedisReplicaSet set, String node, String suffix) {
        String master = Objects.requireNonNullElse(set.getStatus().master(), node);
        container.addToArgs("--node=" + address(set, node), "--master=" + address(set, master));
        return TransferPod.addPassword(container, set, suffix);
    }

    /// Builds the Job that deletes a backup's files.
    ///
    /// @param set supplies the pod's scheduling constraints, if it still exists
    public static Job removing(RedisReplicaSetBackup backup, Optional<BackupSubject> set, String image) {
        ContainerBuilder container = TransferContainer.of(List.of("transfer", "remove"), store(backup), false, image)
                .addAllToArgs(paths("--path=", backup, backup.getStatus().attempts()));
        return job(backup, set, container, List.of());
    }

    private static List<String> paths(String option, RedisReplicaSetBackup backup, int attempts) {
        return IntStream.rangeClosed(1, attempts)
                .mapToObj(attempt -> option + BackupNames.path(backup, attempt))
                .toList();
    }

    private static String address(RedisReplicaSet set, String node) {
        return Names.host(set, Names.ordinal(set.getMetadata().getName(), node).orElseThrow()) + ":" + NodePorts.REDIS;
    }

    private static BackupStore store(RedisReplicaSetBackup backup) {
        return Objects.requireNonNull(backup.getStatus().store(), "a started backup must have status.store");
    }

    private static Job job(
            RedisReplicaSetBackup backup,
            Optional<BackupSubject> set,
            ContainerBuilder container,
            List<Volume> volumes) {
        RedisReplicaSetSpec spec = set.map(BackupSubject::nodeSpec).orElseGet(RedisReplicaSetSpec::defaults);
        BackupPolicy policy = set.map(BackupSubject::backupPolicy).orElse(null);
        TransferResources resources = Optional.ofNullable(backup.getSpec().resources())
                .or(() -> Optional.ofNullable(policy).map(BackupPolicy::resources))
                .orElse(null);
        String name = BackupNames.job(backup);
        Map<String, String> labels = TransferPod.labels(backup.getSpec().setName(), "backup");
        labels.put(JOB_LABEL, name);
        labels.putAll(TransferContainer.podLabels(store(backup)));
        MetadataSpec added =
                TransferPod.userMetadata(spec, policy, backup.getSpec().jobMetadata());
        added.labels().forEach(labels::putIfAbsent);
        return new JobBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(backup.getMetadata().getNamespace())
                .withLabels(labels)
                .withAnnotations(added.annotations())
                .addNewOwnerReferenceLike(Metadata.owner(backup))
                .withBlockOwnerDeletion(null)
                .endOwnerReference()
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(0)
                .withActiveDeadlineSeconds(BackupPolicy.timeout(policy).toSeconds())
                .withTtlSecondsAfterFinished(TTL_SECONDS)
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels)
                .withAnnotations(added.annotations())
                .endMetadata()
                .withSpec(TransferPod.spec(spec, container, store(backup), resources)
                        .withRestartPolicy("Never")
                        .addAllToVolumes(volumes)
                        .build())
                .endTemplate()
                .endSpec()
                .build();
    }
}
