package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests a set's child objects other than pods.
final class SetObjectsTest {
    private final RedisReplicaSet set = SpecYaml.set("cache", "{}");

    @Test
    void the_master_service_has_no_selector_and_the_replica_service_selects_by_role() {
        Service master = NodeServices.master(set);
        Service replicas = NodeServices.replicas(set);

        assertThat(master.getMetadata().getName()).isEqualTo("cache");
        assertThat(master.getSpec().getSelector()).isEmpty();
        assertThat(replicas.getMetadata().getName()).isEqualTo("cache-ro");
        assertThat(replicas.getSpec().getSelector())
                .containsExactly(entry("redisreplicaset.io/set", "cache"), entry("redisreplicaset.io/role", "replica"));
        assertThat(master.getSpec().getPorts()).singleElement().satisfies(port -> {
            assertThat(port.getName()).isEqualTo("redis");
            assertThat(port.getPort()).isEqualTo(6379);
            assertThat(port.getTargetPort().getStrVal()).isEqualTo("master");
        });
    }

    @Test
    void the_headless_service_publishes_not_ready_addresses() {
        Service nodes = NodeServices.nodes(set);

        assertThat(nodes.getMetadata().getName()).isEqualTo("cache-nodes");
        assertThat(nodes.getSpec().getClusterIP()).isEqualTo("None");
        assertThat(nodes.getSpec().getPublishNotReadyAddresses()).isTrue();
        assertThat(nodes.getSpec().getSelector()).containsExactly(entry("redisreplicaset.io/set", "cache"));
    }

    @Test
    void the_pdb_allows_one_unavailable_pod() {
        var spec = DisruptionBudget.budget(set).getSpec();

        assertThat(spec.getMaxUnavailable().getIntVal()).isEqualTo(1);
        assertThat(spec.getMinAvailable()).isNull();
        assertThat(spec.getUnhealthyPodEvictionPolicy())
                .as("pods that are not ready hold data too")
                .isNull();
        assertThat(spec.getSelector().getMatchLabels()).containsExactly(entry("redisreplicaset.io/set", "cache"));
    }

    @Test
    void a_set_without_persistence_has_no_pvcs() {
        assertThat(DesiredObjects.pvc(set, 0)).isEmpty();
    }

    @Test
    void the_set_owns_a_pvc_only_with_reclaim_policy_delete() {
        assertThat(dataPvc("persistence: {enabled: true, size: 1Gi}")
                        .getMetadata()
                        .getOwnerReferences())
                .isEmpty();
        assertThat(dataPvc("persistence: {enabled: true, size: 1Gi, reclaimPolicy: Delete}")
                        .getMetadata()
                        .getOwnerReferences())
                .hasSize(1);
    }

    @Test
    void a_pvc_requests_the_size_and_class_of_the_spec() {
        PersistentVolumeClaim dataPvc = dataPvc("persistence: {enabled: true, size: 5Gi, storageClassName: fast}");

        assertThat(dataPvc.getMetadata().getName()).isEqualTo("data-cache-2");
        assertThat(dataPvc.getSpec().getStorageClassName()).isEqualTo("fast");
        assertThat(dataPvc.getSpec().getAccessModes()).containsExactly("ReadWriteOnce");
        assertThat(dataPvc.getSpec().getResources().getRequests().get("storage"))
                .hasToString("5Gi");
        assertThat(dataPvc("persistence: {enabled: true, size: 5Gi}").getSpec().getStorageClassName())
                .isNull();
    }

    @Test
    void the_service_account_of_the_data_nodes_mounts_no_token() {
        assertThat(NodeServiceAccount.account(set).getAutomountServiceAccountToken())
                .isFalse();
    }

    @Test
    void every_object_is_labelled_and_owned() {
        var objects = SampleObjectsTest.objects(set, NodeRole.MASTER, 0);
        objects.add(NodeSecret.holding(set, NodeSecret.reference(set), NodeSecret.generate(new Random(1))));

        assertThat(objects).hasSize(8).allSatisfy((HasMetadata object) -> {
            assertThat(object.getMetadata().getNamespace()).isEqualTo("shop");
            assertThat(object.getMetadata().getLabels())
                    .containsEntry("app.kubernetes.io/name", "redisreplicaset")
                    .containsEntry("app.kubernetes.io/instance", "cache")
                    .containsEntry("app.kubernetes.io/component", "data-node")
                    .containsEntry("app.kubernetes.io/managed-by", "redisreplicaset-operator")
                    .containsEntry("redisreplicaset.io/set", "cache");
            assertThat(object.getMetadata().getOwnerReferences()).hasSize(1);
        });
    }

    @Test
    void an_ordinal_is_parsed_only_from_an_exact_pod_name() {
        assertThat(Names.ordinal("cache", Names.node("cache", 12))).isEqualTo(OptionalInt.of(12));
        assertThat(Names.ordinal("cache", "cache-01")).isEmpty();
        assertThat(Names.ordinal("cache", "cache-")).isEmpty();
        assertThat(Names.ordinal("cache", "cache-x")).isEmpty();
        assertThat(Names.ordinal("cache", "cache-1-1")).isEmpty();
        assertThat(Names.ordinal("cache", "other-1")).isEmpty();
        assertThat(Names.ordinal("cache", "cache-99999999999")).isEmpty();
    }

    @Test
    void the_selector_in_the_status_matches_that_of_the_services() {
        assertThat(Labels.selectorText("cache")).isEqualTo("redisreplicaset.io/set=cache");
    }

    private static PersistentVolumeClaim dataPvc(String spec) {
        return DesiredObjects.pvc(SpecYaml.set("cache", spec), 2).orElseThrow();
    }
}
