package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class PodDifferenceTest {
    @Test
    void an_unchanged_pod_needs_no_update() {
        assertThat(PodDifference.between(pod("podLabels: {team: a}"), pod("podLabels: {team: a}")))
                .isEqualTo(new PodDifference.None());
    }

    @Test
    void additions_by_other_controllers_need_no_pod_update() {
        Pod actual = new PodBuilder(pod("{}"))
                .editMetadata()
                .addToLabels("mesh", "on")
                .addToAnnotations("cni", "10.0.0.7")
                .endMetadata()
                .editSpec()
                .withNodeName("host-1")
                .withPriority(0)
                .endSpec()
                .build();

        assertThat(PodDifference.between(pod("{}"), actual)).isEqualTo(new PodDifference.None());
    }

    @Test
    void a_pod_built_by_another_release_with_the_same_revision_needs_no_update() {
        Pod actual = new PodBuilder(pod("{}"))
                .editSpec()
                .withTerminationGracePeriodSeconds(99L)
                .editFirstContainer()
                .withImage("registry.example.com/node:0")
                .endContainer()
                .endSpec()
                .build();

        assertThat(PodDifference.between(pod("{}"), actual)).isEqualTo(new PodDifference.None());
    }

    @Test
    void a_pod_resized_in_place_needs_no_update() {
        Pod actual = new PodBuilder(pod("resources: {limits: {memory: 1Gi}}"))
                .editSpec()
                .editFirstContainer()
                .editResources()
                .addToLimits("memory", new Quantity("2Gi"))
                .endResources()
                .endContainer()
                .endSpec()
                .build();

        assertThat(PodDifference.between(pod("resources: {limits: {memory: 1Gi}}"), actual))
                .isEqualTo(new PodDifference.None());
    }

    @Test
    void a_changed_revision_requires_replacing_the_pod() {
        Pod wanted = pod("config: {transport: nio}");

        assertThat(PodDifference.between(wanted, pod("{}")))
                .isEqualTo(new PodDifference.Replace(
                        PodRevision.of(SpecYaml.spec("{}"), "image"),
                        PodRevision.of(SpecYaml.spec("config: {transport: nio}"), "image")));
    }

    @Test
    void a_pod_without_a_revision_is_replaced() {
        Pod actual = new PodBuilder(pod("{}"))
                .editMetadata()
                .withLabels(null)
                .endMetadata()
                .build();

        assertThat(PodDifference.between(pod("{}"), actual)).isInstanceOf(PodDifference.Replace.class);
    }

    @Test
    void a_role_change_only_relabels_the_pod() {
        Pod wanted = SampleObjectsTest.pod(SpecYaml.set("cache", "{}"), 0, NodeRole.FENCED, "image");

        assertThat(PodDifference.between(wanted, pod("{}")))
                .isEqualTo(new PodDifference.Relabel(Map.of("redisreplicaset.io/role", "fenced"), Map.of()));
    }

    @Test
    void a_label_removed_from_the_spec_is_deleted_and_third_party_labels_are_kept() {
        Pod actual = new PodBuilder(pod("podLabels: {team: a, tier: gold}"))
                .editMetadata()
                .addToLabels("mesh", "on")
                .endMetadata()
                .build();

        Map<String, @Nullable String> labels = new HashMap<>();
        labels.put("team", "b");
        labels.put("tier", null);
        assertThat(PodDifference.between(pod("podLabels: {team: b}"), actual))
                .isEqualTo(new PodDifference.Relabel(labels, Map.of("redisreplicaset.io/pod-labels", "team")));
    }

    @Test
    void removing_the_last_user_annotation_also_removes_the_tracking_annotation() {
        Map<String, @Nullable String> annotations = new HashMap<>();
        annotations.put("note", null);
        annotations.put("redisreplicaset.io/pod-annotations", null);
        assertThat(PodDifference.between(pod("{}"), pod("podAnnotations: {note: x}")))
                .isEqualTo(new PodDifference.Relabel(Map.of(), annotations));
    }

    @Test
    void a_relabelled_pod_needs_no_further_update() {
        Pod before = pod("{podLabels: {team: a, tier: gold}, podAnnotations: {note: x}}");
        Pod wanted = pod("{podLabels: {team: b}, podAnnotations: {other: y}}");

        assertThat(PodDifference.between(wanted, before))
                .isInstanceOfSatisfying(PodDifference.Relabel.class, relabel -> {
                    assertThat(PodDifference.between(wanted, patched(before, relabel)))
                            .isEqualTo(new PodDifference.None());
                });
    }

    private static Pod patched(Pod pod, PodDifference.Relabel relabel) {
        Map<String, String> labels = new HashMap<>(pod.getMetadata().getLabels());
        relabel.labels().forEach((key, value) -> labels.compute(key, (k, old) -> value));
        Map<String, String> annotations = new HashMap<>(pod.getMetadata().getAnnotations());
        relabel.annotations().forEach((key, value) -> annotations.compute(key, (k, old) -> value));
        return new PodBuilder(pod)
                .editMetadata()
                .withLabels(labels)
                .withAnnotations(annotations)
                .endMetadata()
                .build();
    }

    private static Pod pod(String spec) {
        return SampleObjectsTest.pod(SpecYaml.set("cache", spec), 0, NodeRole.MASTER, "image");
    }
}
