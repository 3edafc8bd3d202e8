package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.SeccompProfileBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Builds the pod of a data node. It meets the `restricted` Pod Security Standard and mounts no API server token.
///
/// A change here or in [NodeContainer] replaces existing pods only if [PodRevision#TEMPLATE] is incremented.
/// [NodeImage] handles a new default image.
public final class NodePods {
    /// The UID and GID that the image is built for.
    static final long USER = 10_001;

    /// Without this annotation, the cluster autoscaler never removes a Kubernetes node with a custom controller's pod.
    static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";

    private NodePods() {}

    /// Builds the pod of one data node.
    ///
    /// @param role the value of the role label, which Services select by
    /// @param image see [NodeImage]
    public static Pod pod(RedisReplicaSet set, int ordinal, NodeRole role, String image, TlsSetup tls) {
        String name = set.getMetadata().getName();
        RedisReplicaSetSpec spec = set.getSpec();
        Map<String, String> labels = new LinkedHashMap<>(spec.podLabels());
        labels.putAll(Labels.ofNode(name, ordinal));
        labels.putAll(Labels.ofShard(set));
        labels.put(Labels.ROLE, role.word());
        labels.put(Labels.REVISION, PodRevision.of(spec, image, tls));
        labels.put(Labels.REACHABLE, "true");
        Map<String, String> annotations = new LinkedHashMap<>(spec.podAnnotations());
        if (!UserMetadata.inherited(spec).build().getAnnotations().containsKey(SAFE_TO_EVICT)) {
            annotations.putIfAbsent(SAFE_TO_EVICT, String.valueOf(isSafeToEvict(spec)));
        }
        annotations.putAll(UserMetadata.remembered(spec));
        RestartRequest.on(set).ifPresent(value -> annotations.put(RestartRequest.ANNOTATION, value));
        if (!DefaultResources.applyTo(spec)) {
            annotations.put(PodResize.BASE_REVISION, PodRevision.apartFromResources(spec, image, tls));
        }
        return new PodBuilder()
                .withMetadata(Metadata.owned(set, Names.node(name, ordinal), labels)
                        .addToAnnotations(annotations)
                        .build())
                .withSpec(podSpec(set, ordinal, image, tls))
                .build();
    }

    private static PodSpec podSpec(RedisReplicaSet set, int ordinal, String image, TlsSetup tls) {
        String name = set.getMetadata().getName();
        RedisReplicaSetSpec spec = set.getSpec();
        PodSpecBuilder builder = new PodSpecBuilder()
                // Host name and subdomain give the node a DNS name that outlives its pod.
                .withHostname(Names.node(name, ordinal))
                .withSubdomain(Names.nodesService(name))
                .withServiceAccountName(Names.account(name))
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withRestartPolicy("Always")
                .withTerminationGracePeriodSeconds((long) spec.terminationGracePeriodSeconds())
                .withSecurityContext(security())
                .withNodeSelector(spec.nodeSelector())
                .withTolerations(spec.tolerations())
                .withAffinity(spec.affinity())
                .withTopologySpreadConstraints(PodSpread.of(set))
                .withContainers(NodeContainer.container(set, ordinal, image, tls))
                .withVolumes(data(set, ordinal))
                .addAllToVolumes(ScratchSpace.of(spec).volumes())
                .addToVolumes(
                        secret(NodeContainer.PASSWORD_VOLUME, NodeSecret.reference(set)),
                        InternalPasswordFile.volume(set),
                        secretWithAllKeys(NodeContainer.PROFILE_VOLUME, Names.profileSecret(name)));
        if (tls.hasTls()) {
            builder.addToVolumes(secretWithAllKeys(NodeContainer.TLS_VOLUME, Names.nodesTlsSecret(name)));
        }
        if (spec.podTemplate() != null) {
            PodAdditions.add(builder, spec.podTemplate());
        }
        return builder.build();
    }

    /// Whether the pod mounts another password Secret, or another key of it, than a new pod would.
    public static boolean mountsOtherPassword(RedisReplicaSet set, Pod pod) {
        AuthSpec.SecretRef wanted = NodeSecret.reference(set);
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getName().equals(NodeContainer.PASSWORD_VOLUME))
                .flatMap(volume -> Stream.ofNullable(volume.getSecret()))
                .anyMatch(mounted -> !mounted.getSecretName().equals(wanted.name())
                        || mounted.getItems().stream()
                                .anyMatch(item -> !item.getKey().equals(wanted.key())));
    }

    /// An eviction is safe if the PDB limits it and it does not destroy the only copy of the data.
    private static boolean isSafeToEvict(RedisReplicaSetSpec spec) {
        return spec.podDisruptionBudget().enabled()
                && (spec.replicas() > 1 || spec.persistence().enabled());
    }

    static PodSecurityContext security() {
        return new PodSecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withRunAsUser(USER)
                .withRunAsGroup(USER)
                .withFsGroup(USER)
                // Avoids a recursive chown of the volume at every pod start.
                .withFsGroupChangePolicy("OnRootMismatch")
                .withSeccompProfile(
                        new SeccompProfileBuilder().withType("RuntimeDefault").build())
                .build();
    }

    private static Volume data(RedisReplicaSet set, int ordinal) {
        VolumeBuilder volume = new VolumeBuilder().withName(NodeContainer.DATA_VOLUME);
        return set.getSpec().persistence().enabled()
                ? volume.withNewPersistentVolumeClaim(
                                Names.pvc(set.getMetadata().getName(), ordinal), false)
                        .build()
                : volume.withNewEmptyDir().endEmptyDir().build();
    }

    static Volume secretWithAllKeys(String volume, String secret) {
        return new VolumeBuilder()
                .withName(volume)
                .withNewSecret()
                .withSecretName(secret)
                .withDefaultMode(NodeContainer.PASSWORD_MODE)
                .endSecret()
                .build();
    }

    static Volume secret(String volume, AuthSpec.SecretRef secret) {
        Volume oneKey = secretWithAllKeys(volume, secret.name());
        oneKey.getSecret().setItems(List.of(NodeContainer.passwordItem(secret.key())));
        return oneKey;
    }
}
