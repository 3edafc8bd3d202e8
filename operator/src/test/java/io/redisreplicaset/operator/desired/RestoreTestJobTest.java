package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RestoreTestSpec;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RestoreTestJobTest {
    private static PodSpec pod(String restoreTest, PersistentVolumeClaim... pvcs) {
        RedisReplicaSet set = SpecYaml.set(
                "cache",
                "{persistence: {enabled: true, size: 2Gi}, backup: {store: {claimName: backups}, restoreTest: "
                        + restoreTest + "}}");
        BackupPolicy policy = Objects.requireNonNull(set.backupPolicy());
        RestoreTestSpec spec = Objects.requireNonNull(policy.restoreTest());
        var source = new RestoreContainer.Source(policy.store(), "a.rdb", Optional.empty(), Optional.empty());
        return new RestoreTestJob(set, policy, spec, "id", "operator:1")
                .of(source.with(spec.decryption()), set, "node:1", List.of(pvcs))
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    private static PersistentVolumeClaim pvc(String size, Map<String, String> labels) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .withNewResources()
                .addToRequests("storage", new Quantity(size))
                .endResources()
                .endSpec()
                .build();
    }

    private static String scratchSize(PodSpec pod) {
        var claim = pod.getVolumes().getFirst().getEphemeral().getVolumeClaimTemplate();
        return String.valueOf(claim.getSpec().getResources().getRequests().get("storage"));
    }

    @Test
    void the_scratch_volume_is_as_large_as_the_members_volumes_have_grown() {
        PersistentVolumeClaim grown = pvc("20Gi", Map.of());
        PersistentVolumeClaim replaced = pvc("50Gi", Map.of(Labels.REPLACED, "size"));

        assertThat(scratchSize(pod("{}"))).isEqualTo("2Gi");
        assertThat(scratchSize(pod("{}", pvc("3Gi", Map.of()), grown, replaced)))
                .isEqualTo("20Gi");
        assertThat(scratchSize(pod("{volume: {size: 5Gi}}", grown))).isEqualTo("5Gi");
    }

    @Test
    void only_the_download_mounts_the_private_keys() {
        PodSpec pod = pod("{decryption: {secretName: age}}");

        assertThat(pod.getInitContainers().getFirst().getArgs()).contains("--identity=/decryption/age");
        assertThat(pod.getContainers().getFirst().getVolumeMounts())
                .extracting("name")
                .containsExactly("data");
    }
}
