package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import org.junit.jupiter.api.Test;

final class ClusterClientTest {
    private final KubernetesSerialization serialization = ClusterClient.serialization();

    @Test
    void metadata_managed_fields_are_dropped_when_an_object_is_parsed() {
        Pod pod = serialization.unmarshal("""
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "cache-0", "labels": {"a": "b"},
                 "managedFields": [{"manager": "kubelet", "operation": "Update"}]}}""", Pod.class);

        assertThat(pod.getMetadata().getManagedFields()).isEmpty();
        assertThat(pod.getMetadata().getAdditionalProperties()).isEmpty();
        assertThat(pod.getMetadata().getLabels()).containsEntry("a", "b");
    }

    @Test
    void a_watch_expired_error_is_parsed_as_a_status_object() {
        WatchEvent event = serialization.unmarshal("""
                {"type": "ERROR", "object": {"apiVersion": "v1", "kind": "Status", "code": 410}}""", WatchEvent.class);

        assertThat(event.getObject()).isInstanceOf(Status.class);
    }

    @Test
    void an_unparsable_spec_is_marked_as_unreadable() {
        RedisReplicaSet set = serialization.unmarshal("""
                {"apiVersion": "redisreplicaset.io/v1alpha1", "kind": "RedisReplicaSet", "metadata": {"name": "cache"},
                 "spec": {"replicas": "three"}}""", RedisReplicaSet.class);

        assertThat(set.getSpec().unreadable()).isNotEmpty();
    }
}
