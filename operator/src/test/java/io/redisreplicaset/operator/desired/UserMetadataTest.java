package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class UserMetadataTest {
    private static final String SPEC = """
            persistence: {enabled: true, size: 1Gi}
            networkPolicy: {enabled: true}
            services: {allNodes: {}, masterAliases: [redis], annotations: {a: b}}
            inheritedMetadata: {labels: {team: shop}, annotations: {cost: center}}
            """;

    private static Pod pod(String spec) {
        return SampleObjectsTest.pod(SpecYaml.set("cache", spec), 0, NodeRole.MASTER, "node:1");
    }

    @Test
    void every_object_of_a_set_gets_the_inherited_metadata() {
        RedisReplicaSet set = SpecYaml.set("cache", SPEC);
        Pod running = pod(SPEC)
                .edit()
                .withNewStatus()
                .withPodIP("10.0.0.1")
                .endStatus()
                .build();
        List<HasMetadata> objects = new ArrayList<>(SampleObjectsTest.objects(set, NodeRole.MASTER, 0));
        objects.addAll(MasterEndpointSlice.of(set, running, 1));
        objects.add(NodeSecret.holding(set, NodeSecret.reference(set), "p"));
        objects.add(NodeSecret.holding(set, "cache-tls-ca", Map.of()));
        objects.add(ConnectionSecret.of(set, "p", Optional.empty(), Optional.empty()));
        objects.add(VolumeSnapshots.of(set, "snapshot", PvcName.first("cache", 0)));

        assertThat(objects).allSatisfy(object -> {
            assertThat(object.getMetadata().getLabels()).containsEntry("team", "shop");
            assertThat(object.getMetadata().getAnnotations()).containsEntry("cost", "center");
        });
    }

    @Test
    void metadata_for_one_object_kind_overrides_inherited_metadata() {
        String spec = SPEC + "podLabels: {team: pods}\npvcMetadata: {labels: {team: disks}}";

        assertThat(pod(spec).getMetadata().getLabels()).containsEntry("team", "pods");
        assertThat(DesiredObjects.pvc(SpecYaml.set("cache", spec), 0)
                        .orElseThrow()
                        .getMetadata()
                        .getLabels())
                .containsEntry("team", "disks");
    }

    @Test
    void operator_labels_and_annotations_can_be_updated_without_applying_user_metadata_changes() {
        ObjectMeta actual = MasterEndpointSlice.metadata(SpecYaml.set("cache", SPEC), "cache-master")
                .addToLabels("foreign", "stays")
                .removeFromLabels(MasterEndpointSlice.SERVICE_LABEL)
                .addToAnnotations(MasterEndpointSlice.EPOCH, "1")
                .build();
        ObjectMeta desired = MasterEndpointSlice.metadata(
                        SpecYaml.set("cache", "inheritedMetadata: {labels: {team: bank, tier: gold}}"), "cache-master")
                .addToAnnotations(MasterEndpointSlice.EPOCH, "2")
                .build();

        assertThat(UserMetadata.unchanged(desired, actual))
                .isEqualTo(actual.edit()
                        .addToLabels(MasterEndpointSlice.SERVICE_LABEL, "cache")
                        .addToAnnotations(MasterEndpointSlice.EPOCH, "2")
                        .build());
    }

    @Test
    void a_running_pod_loses_metadata_removed_from_the_spec_and_keeps_third_party_labels() {
        Pod running = pod("inheritedMetadata: {labels: {team: shop}, annotations: {cost: center}}");
        running.getMetadata().getLabels().put("foreign", "stays");

        assertThat(PodDifference.between(pod("{}"), running))
                .isInstanceOfSatisfying(PodDifference.Relabel.class, change -> {
                    assertThat(change.labels()).containsOnlyKeys("team").containsEntry("team", null);
                    assertThat(change.annotations()).containsEntry("cost", null);
                });
    }
}
