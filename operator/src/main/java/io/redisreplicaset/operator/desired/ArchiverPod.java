package io.redisreplicaset.operator.desired;

import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.Volume;
import io.redisreplicaset.operator.api.ArchivePolicy;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.EncryptionSpec;
import io.redisreplicaset.operator.api.MetadataSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.api.SpoolVolumeSpec;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.text.Digests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds the pod that archives a replica set, or all shards of a sharded set.
public final class ArchiverPod {
    private static final String COMPONENT = "archiver";
    private static final String SPOOL_VOLUME = "spool";
    private static final String SPOOL_DIRECTORY = "/spool";
    private static final Quantity DEFAULT_SPOOL_SIZE = new Quantity("1Gi");
    private static final int REVISION_CHARS = 10;

    /// A second archiver does no harm, so one on a lost Kubernetes node is replaced soon.
    private static final long LOST_NODE_SECONDS = 10;

    private static final int PROBE_SECONDS = 20;

    /// The image that the operator asked for. A webhook may change the container's.
    private static final String IMAGE = RedisReplicaSet.GROUP + "/archiver-image";

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private ArchiverPod() {}

    /// Builds the pod. Its revision leaves out the image, so that upgrading the operator alone does not replace it,
    /// and has that of the first set's data nodes instead.
    ///
    /// @param sets the set itself, or the shards that may own slots
    /// @param image the operator's image
    public static <S extends HasMetadata & BackupSubject> Pod of(
            S owner, BackupPolicy policy, ArchivePolicy archive, List<RedisReplicaSet> sets, String image) {
        ObjectMeta metadata = owner.getMetadata();
        ContainerBuilder container = TransferContainer.of(List.of("archive", "write"), policy.store(), false, "")
                .addToArgs(
                        "--path=" + BackupNames.archive(metadata, policy.store()),
                        "--interval-seconds=" + archive.interval().toSeconds(),
                        "--retention-hours=" + archive.retention().toHours(),
                        "--spool=" + SPOOL_DIRECTORY,
                        "--listen=:" + NodePorts.ADMIN)
                .addToVolumeMounts(NodeContainer.mount(SPOOL_VOLUME, SPOOL_DIRECTORY, false))
                .withLivenessProbe(probe());
        TransferKeys.encrypt(container, EncryptionSpec.keys(policy));
        List<Volume> volumes = new ArrayList<>(List.of(spool(archive.spoolVolume())));
        sets.forEach(set -> volumes.add(addSource(container, set)));
        TransferPod.addTls(container, sets).ifPresent(volumes::add);
        PodSpecBuilder spec = TransferPod.spec(owner.nodeSpec(), container, policy.store(), policy.resources())
                .addAllToVolumes(volumes)
                .addAllToTolerations(lostNodeTolerations());

        MetadataSpec added = TransferPod.userMetadata(owner.nodeSpec(), policy, null);
        Map<String, String> labels = TransferPod.labels(metadata.getName(), COMPONENT);
        labels.putAll(TransferContainer.podLabels(policy.store()));
        added.labels().forEach(labels::putIfAbsent);
        labels.put(Labels.REVISION, revision(spec.build(), added, sets.getFirst()));
        return new PodBuilder()
                .withNewMetadata()
                .withName(Names.archiver(metadata.getName()))
                .withNamespace(metadata.getNamespace())
                .withLabels(labels)
                .addToAnnotations(NodePods.SAFE_TO_EVICT, "true")
                .addToAnnotations(added.annotations())
                .addToAnnotations(IMAGE, image)
                .withOwnerReferences(Metadata.owner(owner))
                .endMetadata()
                .withSpec(spec.editFirstContainer()
                        .withImage(image)
                        // Outside the revision, because the archivers of release 0.4.0 lack it.
                        .addToArgs("--scratch=" + SPOOL_DIRECTORY)
                        .endContainer()
                        .build())
                .build();
    }

    /// Either kind of volume is deleted with the pod. The next archiver gets the spooled writes from the backlog.
    private static Volume spool(@Nullable SpoolVolumeSpec pvc) {
        return pvc == null
                ? PodVolumes.emptyDir(SPOOL_VOLUME)
                : PodVolumes.ephemeralPvc(
                        SPOOL_VOLUME,
                        Objects.requireNonNullElse(pvc.size(), DEFAULT_SPOOL_SIZE),
                        pvc.storageClassName());
    }

    private static Volume addSource(ContainerBuilder container, RedisReplicaSet set) {
        ShardSpec shard = set.getSpec().shard();
        if (shard != null) {
            container.addToArgs("--shard=" + shard.index());
        }
        container.addToArgs("--nodes=" + Names.nodesHost(set) + ":" + NodePorts.REDIS);
        return TransferPod.addPassword(container, set, shard == null ? "" : "-" + shard.index());
    }

    private static Probe probe() {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(ArchiveReport.URL_PATH)
                .withNewPort(NodePorts.ADMIN)
                .endHttpGet()
                .withInitialDelaySeconds(PROBE_SECONDS)
                .withPeriodSeconds(PROBE_SECONDS)
                .withTimeoutSeconds(PROBE_SECONDS)
                .build();
    }

    private static List<Toleration> lostNodeTolerations() {
        return Stream.of("node.kubernetes.io/unreachable", "node.kubernetes.io/not-ready")
                .map(taint -> new Toleration("NoExecute", taint, "Exists", LOST_NODE_SECONDS, null))
                .toList();
    }

    private static String revision(PodSpec spec, MetadataSpec added, RedisReplicaSet first) {
        String text =
                JSON.valueToTree(List.of(spec, added)) + " " + first.getStatus().image();
        return Digests.sha256(text).substring(0, REVISION_CHARS);
    }

    /// Returns the pod with the archive that its set was restored from. That matters only to a new archive, so the
    /// revision stays the same.
    public static Pod restoredFrom(Pod pod, Optional<String> path) {
        return pod.edit()
                .editSpec()
                .editFirstContainer()
                .addAllToArgs(path.map(its -> "--restored-from=" + its).stream().toList())
                .endContainer()
                .endSpec()
                .build();
    }

    /// Whether a pod is the archiver of a set of this name, which may be an earlier set or one that was copied.
    public static boolean isOf(String set, Pod pod) {
        return pod.getMetadata()
                .getLabels()
                .entrySet()
                .containsAll(TransferPod.labels(set, COMPONENT).entrySet());
    }

    /// Whether a pod should make way for the desired one. One that cannot start also does so for a new image.
    public static boolean isOutdated(Pod pod, Pod desired) {
        boolean isReady = PodFields.condition(pod, "Ready", "True").isPresent();
        return !Objects.equals(revision(pod), revision(desired))
                || (!isReady && !Annotations.get(pod, IMAGE).equals(Annotations.get(desired, IMAGE)));
    }

    private static @Nullable String revision(Pod pod) {
        return pod.getMetadata().getLabels().get(Labels.REVISION);
    }
}
