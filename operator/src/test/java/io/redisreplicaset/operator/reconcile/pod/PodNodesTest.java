package io.redisreplicaset.operator.reconcile.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.coordinator.RuntimeNode;
import io.redisreplicaset.operator.reconcile.TestPods;
import io.redisreplicaset.operator.topology.model.Address;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PodNodesTest {
    @Test
    void a_running_pod_maps_to_a_ready_data_node_with_an_address() {
        assertThat(node(TestPods.running("cache-1")))
                .isEqualTo(new RuntimeNode(
                        "cache-1",
                        Optional.of(new Address("10.244.0.7", 6379)),
                        false,
                        true,
                        "uid-cache-1/containerd://1",
                        "abc",
                        Optional.of(NodeRole.REPLICA),
                        Optional.empty()));
    }

    @Test
    void a_newly_created_pod_maps_to_an_unready_data_node_without_an_address() {
        RuntimeNode node = node(TestPods.created("cache-1"));

        assertThat(node.address()).isEmpty();
        assertThat(node.ready()).isFalse();
        assertThat(node.incarnation()).isEqualTo("uid-cache-1/");
    }

    @Test
    void a_restarted_container_counts_as_a_new_process() {
        Pod again = new PodBuilder(TestPods.running("cache-1"))
                .editStatus()
                .editFirstContainerStatus()
                .withContainerID("containerd://2")
                .withRestartCount(1)
                .endContainerStatus()
                .endStatus()
                .build();

        assertThat(node(again).incarnation())
                .isNotEqualTo(node(TestPods.running("cache-1")).incarnation());
    }

    @Test
    void a_pod_on_an_unreachable_kubernetes_node_is_not_ready() {
        Pod lost = TestPods.withReady(TestPods.running("cache-1"), "Unknown");

        assertThat(node(lost).ready()).isFalse();
    }

    @Test
    void a_pod_that_is_being_deleted_keeps_its_address() {
        RuntimeNode node = node(TestPods.deleting(TestPods.running("cache-1"), "2026-11-25T12:00:30Z"));

        assertThat(node.deleting()).isTrue();
        assertThat(node.address()).isPresent();
    }

    @Test
    void a_pod_that_was_evicted_has_no_address_and_is_not_ready() {
        Pod evicted = new PodBuilder(TestPods.running("cache-1"))
                .editStatus()
                .withPhase("Failed")
                .withReason("Evicted")
                .endStatus()
                .build();

        assertThat(PodNodes.hasEnded(evicted)).isTrue();
        assertThat(node(evicted).address()).isEmpty();
        assertThat(node(evicted).ready()).isFalse();
    }

    @Test
    void an_unknown_role_label_is_ignored() {
        Pod odd = new PodBuilder(TestPods.running("cache-1"))
                .editMetadata()
                .addToLabels("redisreplicaset.io/role", "arbiter")
                .endMetadata()
                .build();

        assertThat(node(odd).label()).isEmpty();
    }

    @Test
    void only_pods_controlled_by_this_set_count_as_its_nodes() {
        Pod pod = TestPods.running("cache-1");

        assertThat(PodNodes.isNodeOf("cache", TestPods.SET_UID, pod)).isTrue();
        assertThat(PodNodes.isNodeOf("cache", "an earlier set", pod)).isFalse();
        assertThat(PodNodes.isNodeOf("cache", TestPods.SET_UID, TestPods.running("cache-debug")))
                .isFalse();
        assertThat(PodNodes.isNodeOf("cach", TestPods.SET_UID, pod)).isFalse();
    }

    @Test
    void an_unready_sidecar_is_ignored_on_the_master_and_on_outdated_pods() {
        Pod pod = TestPods.withReady(TestPods.running("cache-1"), "False");
        pod.getStatus().getContainerStatuses().getFirst().setReady(true);
        assertThat(PodNodes.node(pod, "next").ready()).as("its host is lost").isFalse();

        pod.getStatus().getConditions().getFirst().setReason("ContainersNotReady");
        assertThat(PodNodes.node(pod, "abc").ready()).isFalse();
        assertThat(PodNodes.node(pod, "next").ready()).isTrue();

        pod.getMetadata().getLabels().put("redisreplicaset.io/role", "master");
        assertThat(PodNodes.node(pod, "abc").ready()).isTrue();
    }

    private static RuntimeNode node(Pod pod) {
        return PodNodes.node(pod, "abc");
    }
}
