package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class EphemeralStorageTest {
    private static Optional<Long> usableMib(String podSpec) {
        Pod pod = new KubernetesSerialization().unmarshal("spec: {" + podSpec + "}", Pod.class);
        return EphemeralStorage.usableBytes(pod).map(bytes -> bytes >> 20);
    }

    private static String limited(String name, String size) {
        return "{name: " + name + ", resources: {limits: {ephemeral-storage: " + size + "}}}";
    }

    private static Optional<String> request(String spec) {
        RedisReplicaSet set = SpecYaml.set("cache", spec);
        Pod pod = SampleObjectsTest.pod(set, 0, NodeRole.MASTER, "image");
        return DefaultStorageRequest.choose(set.getSpec(), pod, pod).map(Quantity::toString);
    }

    @Test
    void usable_storage_is_the_container_limit_minus_a_reserve_for_logs() {
        assertThat(usableMib("containers: [{name: node}]")).isEmpty();
        assertThat(usableMib("containers: [" + limited("mesh", "5Gi") + ", " + limited("node", "1Gi") + "]"))
                .contains(896L);
    }

    @Test
    void the_storage_limit_of_a_sidecar_or_init_container_applies_to_the_whole_pod() {
        assertThat(usableMib("containers: [{name: node}, " + limited("mesh", "200Mi") + "]"))
                .contains(72L);
        assertThat(usableMib("containers: [{name: node}], initContainers: [" + limited("init", "200Mi") + "]"))
                .contains(136L);
    }

    @Test
    void usable_storage_is_the_empty_dir_size_limit_if_that_is_below_the_container_limit() {
        String volumes = "volumes: [{name: data, emptyDir: {sizeLimit: 500Mi}}, {name: tmp, emptyDir: {sizeLimit: 1}}]";

        assertThat(usableMib(volumes + ", containers: [" + limited("node", "1Gi") + "]"))
                .contains(500L);
    }

    @Test
    void the_storage_request_grows_with_the_data_size_up_to_a_cap() {
        assertThat(request("config: {maxmemory: 1gb}")).contains("3072Mi");
        assertThat(request("config: {maxmemory: 1gb, appendonly: true}")).contains("6144Mi");
        assertThat(request("resources: {limits: {memory: 64Gi}}")).contains("10240Mi");
    }

    @Test
    void a_set_with_pvcs_or_an_explicit_size_gets_no_default_storage_request() {
        assertThat(request("persistence: {enabled: true, size: 1Gi}")).isEmpty();
        assertThat(request("resources: {limits: {ephemeral-storage: 1Gi}}")).isEmpty();
    }
}
