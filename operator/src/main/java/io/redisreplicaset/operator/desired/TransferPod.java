package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.redisreplicaset.operator.api.AzureSpec;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.GcsSpec;
import io.redisreplicaset.operator.api.MetadataSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.S3Spec;
import io.redisreplicaset.operator.api.StoreKind;
import io.redisreplicaset.operator.api.TlsMode;
import io.redisreplicaset.operator.api.TlsStatus;
import io.redisreplicaset.operator.api.TransferResources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds what the pods of backup Jobs and archivers have in common. They meet the `restricted` Pod Security Standard
/// and mount no API server token.
final class TransferPod {
    private static final String SCRATCH_VOLUME = "scratch";

    /// Parts go to disk from 7.8 GiB on. The RDB of a data node with this limit stays far below that.
    private static final Quantity MAX_MEMORY_WITHOUT_SCRATCH = new Quantity("4Gi");
    private static final Quantity MEMORY = new Quantity("256Mi");

    /// A change of these would make an upgrade of the operator replace every archiver.
    private static final TransferResources DEFAULTS = new TransferResources(
            Map.of("cpu", new Quantity("100m"), "memory", MEMORY), Map.of("cpu", new Quantity("1"), "memory", MEMORY));

    private TransferPod() {}

    /// The labels by which a set's NetworkPolicy admits the pod, and by which its Services and PDB do not select it.
    static Map<String, String> labels(String set, String component) {
        Map<String, String> labels = Labels.ofSet(set);
        labels.remove(Labels.SET);
        labels.put("app.kubernetes.io/component", component);
        labels.put(BackupJobs.SET_LABEL, set);
        return labels;
    }

    /// Passes the password of a set's backup user to the container, and returns the volume with it.
    ///
    /// @param suffix distinguishes that volume from those of other shards
    static Volume addPassword(ContainerBuilder container, RedisReplicaSet set, String suffix) {
        String volume = NodeContainer.SET_PASSWORD_VOLUME + suffix;
        String directory = NodeArguments.SET_PASSWORD_DIRECTORY + suffix;
        container
                .addToArgs("--password-file=" + directory + "/" + NodeContainer.PASSWORD_PATH)
                .addToVolumeMounts(NodeContainer.mount(volume, directory, true));
        return NodePods.secret(volume, NodeSecret.backupReference(set));
    }

    /// Gives the container a directory for one large upload part, and returns its volume. An emptyDir stops a plain
    /// `kubectl drain`, so only pods that may need it get one.
    static Optional<Volume> addScratch(ContainerBuilder container, BackupStore store, RedisReplicaSetSpec spec) {
        boolean hasLargeParts = switch (store.kind()) {
            case S3Spec _, GcsSpec _ -> !isSmall(spec);
            case AzureSpec _, StoreKind.Claim _ -> false;
        };
        if (!hasLargeParts) {
            return Optional.empty();
        }
        container
                .addToArgs("--scratch=/" + SCRATCH_VOLUME)
                .addToVolumeMounts(NodeContainer.mount(SCRATCH_VOLUME, "/" + SCRATCH_VOLUME, false));
        return Optional.of(new VolumeBuilder()
                .withName(SCRATCH_VOLUME)
                .withNewEmptyDir()
                .endEmptyDir()
                .build());
    }

    private static boolean isSmall(RedisReplicaSetSpec spec) {
        return Optional.ofNullable(spec.resources())
                .map(resources -> resources.limits().get("memory"))
                .filter(limit -> limit.compareTo(MAX_MEMORY_WITHOUT_SCRATCH) <= 0)
                .isPresent();
    }

    /// Turns on TLS if all sets use it, and returns the volume with the certificate. Shards share a CA, so one
    /// certificate suffices, and they all accept plaintext while only some have TLS.
    static Optional<Volume> addTls(ContainerBuilder container, List<RedisReplicaSet> sets) {
        if (!sets.stream().allMatch(TransferPod::usesTls)) {
            return Optional.empty();
        }
        container
                .addToArgs("--tls=" + TlsSetup.DIRECTORY)
                .addToVolumeMounts(NodeContainer.mount(NodeContainer.TLS_VOLUME, TlsSetup.DIRECTORY, true));
        String secret = Names.nodesTlsSecret(sets.getFirst().getMetadata().getName());
        return Optional.of(NodePods.secretWithAllKeys(NodeContainer.TLS_VOLUME, secret));
    }

    /// Whether the pod must connect with TLS. It does once all nodes have reached the TLS mode `PREFERRED`.
    /// Until then, every node still accepts plaintext.
    private static boolean usesTls(RedisReplicaSet set) {
        return Optional.ofNullable(set.getStatus().tls())
                .map(TlsStatus::mode)
                .filter(mode -> mode.compareTo(TlsMode.PREFERRED) >= 0)
                .isPresent();
    }

    /// Merges the user's labels and annotations. A backup's own `jobMetadata` has the highest
    /// priority, then `spec.backup.jobMetadata`, then `spec.inheritedMetadata`.
    static MetadataSpec userMetadata(
            RedisReplicaSetSpec spec, @Nullable BackupPolicy policy, @Nullable MetadataSpec ofBackup) {
        Map<String, String> labels = new TreeMap<>();
        Map<String, String> annotations = new TreeMap<>();
        Stream.of(
                        Optional.ofNullable(spec.inheritedMetadata()),
                        Optional.ofNullable(policy).map(BackupPolicy::jobMetadata),
                        Optional.ofNullable(ofBackup))
                .flatMap(Optional::stream)
                .forEachOrdered(metadata -> {
                    labels.putAll(metadata.labels());
                    annotations.putAll(metadata.annotations());
                });
        return new MetadataSpec(labels, annotations);
    }

    /// A resource for which the user gives a request or a limit gets neither default, since the two could conflict.
    private static ResourceRequirements resources(TransferResources given) {
        return new ResourceRequirementsBuilder()
                .withRequests(withDefaults(given, TransferResources::requests))
                .withLimits(withDefaults(given, TransferResources::limits))
                .build();
    }

    private static Map<String, Quantity> withDefaults(
            TransferResources given, Function<TransferResources, Map<String, Quantity>> amounts) {
        Map<String, Quantity> merged = new TreeMap<>(amounts.apply(DEFAULTS));
        merged.keySet().removeIf(given::has);
        merged.putAll(amounts.apply(given));
        return merged;
    }

    /// @param resources null for the defaults
    static PodSpecBuilder spec(
            RedisReplicaSetSpec spec,
            ContainerBuilder container,
            BackupStore store,
            @Nullable TransferResources resources) {
        container.withResources(resources(Objects.requireNonNullElse(resources, DEFAULTS)));
        return base(spec)
                .withServiceAccountName(TransferContainer.serviceAccount(store).orElse(null))
                .withVolumes(TransferContainer.volume(store).stream().toList())
                .withContainers(TransferContainer.build(container));
    }

    /// The part of a pod's spec that depends on neither its containers nor the store.
    static PodSpecBuilder base(RedisReplicaSetSpec spec) {
        PodSpecBuilder pod = new PodSpecBuilder()
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withSecurityContext(NodePods.security())
                .withNodeSelector(spec.nodeSelector())
                .withTolerations(spec.tolerations());
        if (spec.podTemplate() != null) {
            spec.podTemplate().imagePullSecrets().forEach(pod::addNewImagePullSecret);
        }
        return pod;
    }
}
