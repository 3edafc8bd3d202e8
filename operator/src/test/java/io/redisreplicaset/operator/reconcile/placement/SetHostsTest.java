package io.redisreplicaset.operator.reconcile.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.reconcile.informer.KubernetesNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SetHostsTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String RECLAIM = "{taints: [{key: spot, value: soon, effect: NoExecute}]}";

    private static SetHosts hosts(String spec) {
        Node node = YAML.unmarshal(
                "metadata: {name: h, labels: {topology.kubernetes.io/zone: north}}\nspec: " + spec, Node.class);
        return new SetHosts(_ -> Optional.of(KubernetesNode.of(node)));
    }

    private static List<Pod> pod(String tolerations) {
        return List.of(YAML.unmarshal(
                "metadata: {name: cache-0}\nspec: {nodeName: h, tolerations: [" + tolerations + "]}", Pod.class));
    }

    private static Map<String, String> leaving(String spec, String tolerations) {
        return hosts(spec).under(pod(tolerations)).leaving();
    }

    @Test
    void a_cordoned_node_is_avoided_regardless_of_tolerations() {
        assertThat(leaving("{unschedulable: true}", "{operator: Exists}")).containsEntry("cache-0", "h is cordoned");
    }

    @Test
    void a_tainted_node_is_avoided_unless_the_pod_tolerates_the_taint_indefinitely() {
        assertThat(List.of(
                        "",
                        "{key: other, operator: Exists}",
                        "{key: spot, value: later}",
                        "{key: spot, operator: Exists, effect: NoSchedule}",
                        "{key: spot, operator: Exists, tolerationSeconds: 60}"))
                .allSatisfy(toleration ->
                        assertThat(leaving(RECLAIM, toleration)).containsEntry("cache-0", "h has the taint spot"));
        assertThat(List.of("{operator: Exists}", "{key: spot, value: soon, effect: NoExecute}"))
                .allSatisfy(
                        toleration -> assertThat(leaving(RECLAIM, toleration)).isEmpty());
    }

    @Test
    void a_not_ready_or_prefer_no_schedule_taint_does_not_count_as_a_drain() {
        assertThat(leaving("{taints: [{key: node.kubernetes.io/not-ready, effect: NoSchedule}]}", ""))
                .isEmpty();
        assertThat(leaving("{taints: [{key: idle, effect: PreferNoSchedule}]}", ""))
                .isEmpty();
    }

    @Test
    void the_zone_of_a_data_node_is_remembered_while_its_pod_is_missing() {
        SetHosts hosts = hosts("{}");

        assertThat(hosts.under(pod("")).zones()).containsEntry("cache-0", "north");
        assertThat(hosts.under(List.of()).zones()).containsEntry("cache-0", "north");
    }

    @Test
    void the_zone_comes_from_the_pod_label_if_the_kubernetes_node_cannot_be_read() {
        List<Pod> pods = pod("");
        pods.getFirst().getMetadata().setLabels(Map.of("topology.kubernetes.io/zone", "south"));

        assertThat(new SetHosts(_ -> Optional.empty()).under(pods).zones()).containsEntry("cache-0", "south");
    }
}
