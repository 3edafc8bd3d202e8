package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.MetadataSpec;
import io.redisreplicaset.operator.api.PersistenceSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.ResourcesSpec;
import io.redisreplicaset.operator.api.RestoreTestSpec;
import io.redisreplicaset.operator.api.RestoreTestSpec.ScratchVolume;
import io.redisreplicaset.operator.text.Digests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the Jobs of one restore test, one per shard. A [RestoreContainer] downloads the data as for a new set, and
/// then the data node's image loads it and exits.
///
/// The pod has none of the set's passwords or certificates, and not the label by which members are selected.
///
/// @param owner the replica set or the sharded set
/// @param id the test's id
/// @param image the operator's image
public record RestoreTestJob(HasMetadata owner, BackupPolicy policy, RestoreTestSpec spec, String id, String image) {
    /// The data node's switch, without its dashes.
    public static final String DIRECTIVE = "restore-test";

    private static final String COMPONENT = "restore-test";
    private static final String REPORT = "/dev/termination-log";

    /// The operator deletes a Job once its result is in the status. This TTL applies if the operator is gone.
    private static final int TTL_SECONDS = 86_400;

    /// Keeps the name within 63 characters, because it is used as a label value.
    private static final int STEM_CHARS = 38;

    private static final int HASH_CHARS = 8;

    /// Selects the Jobs and pods of the restore tests of all sets with this name.
    public static Map<String, String> selector(HasMetadata owner) {
        return TransferPod.labels(owner.getMetadata().getName(), COMPONENT);
    }

    public String name(int shard) {
        String set = owner.getMetadata().getName();
        return set.substring(0, Math.min(set.length(), STEM_CHARS)) + "-" + COMPONENT + "-"
                + Digests.sha256(owner.getMetadata().getUid() + id).substring(0, HASH_CHARS) + "-" + shard;
    }

    /// @param like the replica set whose data nodes the pod resembles: the owner, or one of its shards
    /// @param nodeImage the image of those data nodes
    /// @param pvcs that set's PVCs, which may have grown beyond its spec
    public Job of(
            RestoreContainer.Source source, RedisReplicaSet like, String nodeImage, List<PersistentVolumeClaim> pvcs) {
        String name = name(source.shard().orElse(0));
        Map<String, String> labels = selector(owner);
        labels.put(BackupJobs.JOB_LABEL, name);
        MetadataSpec added = TransferPod.userMetadata(like.getSpec(), policy, null);
        added.labels().forEach(labels::putIfAbsent);
        Pod loading = new PodBuilder()
                .withNewMetadata()
                .withLabels(labels)
                .withAnnotations(added.annotations())
                .endMetadata()
                .withSpec(TransferPod.base(like.getSpec())
                        .withRestartPolicy("Never")
                        .withContainers(node(like.getSpec(), source.shard(), nodeImage))
                        .withVolumes(volume(like.getSpec().persistence(), pvcs))
                        .build())
                .build();
        if (spec.resources() == null) {
            loading = DefaultResources.addTo(loading, like.getSpec(), like.getStatus());
        }
        Pod pod = RestoreContainer.addTo(loading, source, "restore test " + id, image);
        return new JobBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(owner.getMetadata().getNamespace())
                .withLabels(labels)
                .withAnnotations(added.annotations())
                .withOwnerReferences(Metadata.owner(owner))
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(0)
                .withActiveDeadlineSeconds(spec.timeout().toSeconds())
                .withTtlSecondsAfterFinished(TTL_SECONDS)
                .withNewTemplate()
                .withMetadata(pod.getMetadata())
                .withSpec(pod.getSpec())
                .endTemplate()
                .endSpec()
                .build();
    }

    private Container node(RedisReplicaSetSpec member, Optional<Integer> shard, String nodeImage) {
        ResourcesSpec resources = spec.resources() == null ? member.resources() : spec.resources();
        String javaOptions = Stream.concat(
                        ScratchSpace.NO_VOLUME.javaOptions().stream(), NodeContainer.memoryOptions(resources).stream())
                .collect(Collectors.joining(" "));
        return new ContainerBuilder()
                .withName(NodeContainer.NAME)
                .withImage(nodeImage)
                .withImagePullPolicy(
                        NodeContainer.pullPolicy(member.imagePullPolicy()).word())
                .withArgs(arguments(member, shard))
                .withEnv(new EnvVar(NodeContainer.JAVA_OPTIONS_VARIABLE, javaOptions, null))
                .withResources(NodeContainer.resources(resources))
                .withSecurityContext(NodeContainer.security())
                .withVolumeMounts(NodeContainer.mount(NodeContainer.DATA_VOLUME, NodeArguments.DATA_DIRECTORY, false))
                .withTerminationMessagePath(REPORT)
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .build();
    }

    /// Includes `spec.config`, which decides the number of databases and how much memory the data takes.
    private List<String> arguments(RedisReplicaSetSpec member, Optional<Integer> shard) {
        Map<String, String> directives = new TreeMap<>(member.config());
        directives.put("dir", NodeArguments.DATA_DIRECTORY);
        directives.put("replicaset-durability", member.durability().directive());
        shard.ifPresent(index -> directives.put("replicaset-shard", index.toString()));
        List<String> arguments = new ArrayList<>(List.of("--" + DIRECTIVE, id, REPORT));
        directives.forEach((name, value) -> arguments.addAll(List.of("--" + name, value)));
        return arguments;
    }

    private Volume volume(PersistenceSpec persistence, List<PersistentVolumeClaim> pvcs) {
        Stream<Quantity> present = pvcs.stream()
                .filter(pvc -> !pvc.getMetadata().getLabels().containsKey(Labels.REPLACED))
                .flatMap(pvc -> Stream.ofNullable(
                        pvc.getSpec().getResources().getRequests().get("storage")));
        Optional<Quantity> largest = Stream.concat(Stream.ofNullable(persistence.size()), present)
                .max(Comparator.comparingLong(PvcRequest::bytes));
        return Optional.ofNullable(spec.volume())
                .or(() -> largest.filter(_ -> persistence.enabled())
                        .map(size -> new ScratchVolume(size, persistence.storageClassName())))
                .map(pvc -> PodVolumes.ephemeralPvc(NodeContainer.DATA_VOLUME, pvc.size(), pvc.storageClassName()))
                .orElseGet(() -> PodVolumes.emptyDir(NodeContainer.DATA_VOLUME));
    }
}
