package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.DesiredObjects;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The [OperatorIT] checks of child resources other than pods. The sets are hibernated, so no data node has to start.
record ChildResourceChecks(OperatedSet set) {
    private static final String HIBERNATED_SPEC =
            "{replicas: 2, hibernated: true, persistence: {enabled: true, size: 1Gi, storageClassName: growing}}";

    void childrenFollowTheSpec() {
        set.create(HIBERNATED_SPEC);
        awaitChildren("ClusterIP", null, "PodDisruptionBudget");

        set.patch("{services: {type: LoadBalancer, annotations: {team: shop}}}");
        set.patch("{networkPolicy: {enabled: true}, podDisruptionBudget: {enabled: false}}");
        awaitChildren("LoadBalancer", "shop", "NetworkPolicy");

        set.edit(HIBERNATED_SPEC);
        awaitChildren("ClusterIP", null, "PodDisruptionBudget");
    }

    private void awaitChildren(String type, @Nullable String team, String kind) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(set.objects())
                    .extracting(HasMetadata::getKind)
                    .filteredOn(Set.of("PodDisruptionBudget", "NetworkPolicy")::contains)
                    .containsExactly(kind);
            Service service = set.client()
                    .services()
                    .inNamespace(set.namespace())
                    .withName("cache")
                    .require();
            assertThat(service.getSpec().getType()).isEqualTo(type);
            assertThat(service.getMetadata().getAnnotations().get("team")).isEqualTo(team);
        });
    }

    void volumesExpandOneAtATime() {
        set.client()
                .resource(new StorageClassBuilder()
                        .withNewMetadata()
                        .withName("growing")
                        .endMetadata()
                        .withProvisioner("example.com/none")
                        .withAllowVolumeExpansion(true)
                        .build())
                .create();
        RedisReplicaSet earlier = SpecYaml.set("cache", HIBERNATED_SPEC);
        earlier.getMetadata().setNamespace(set.namespace());
        for (int ordinal = 0; ordinal < 2; ordinal++) {
            set.client()
                    .resource(DesiredObjects.pvc(earlier, ordinal).orElseThrow())
                    .create();
            provide(ordinal);
        }

        set.create(HIBERNATED_SPEC.replace("1Gi", "2Gi"));
        awaitStorage("VolumeResizing", "2Gi", "1Gi");
        provide(0);
        awaitStorage("VolumeResizing", "2Gi", "2Gi");
        provide(1);
        awaitStorage("VolumesHaveRoom", "2Gi", "2Gi");
    }

    /// Binds the PVC with its requested capacity, as a storage driver would.
    private void provide(int ordinal) {
        StatusPatches.bind(set.client().resource(dataPvc(ordinal)));
    }

    private void awaitStorage(String reason, String... requests) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(set.status().conditions())
                    .extracting(SetCondition::reason)
                    .contains(reason);
            assertThat(List.of(dataPvc(0), dataPvc(1)))
                    .extracting(dataPvc -> String.valueOf(
                            dataPvc.getSpec().getResources().getRequests().get("storage")))
                    .containsExactly(requests);
        });
    }

    private PersistentVolumeClaim dataPvc(int ordinal) {
        return set.client()
                .persistentVolumeClaims()
                .inNamespace(set.namespace())
                .withName("data-cache-" + ordinal)
                .require();
    }
}
