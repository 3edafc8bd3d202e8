package io.redisreplicaset.operator.reconcile.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.reconcile.kube.ApiErrors;
import org.junit.jupiter.api.Test;

final class ChildObjectsTest {
    @Test
    void a_failing_webhook_is_a_persistent_error_and_a_conflict_is_transient() {
        assertThat(ApiErrors.isLasting(new KubernetesClientException("failed calling webhook", 500, null)))
                .isTrue();
        assertThat(ApiErrors.isLasting(new KubernetesClientException("conflict", 409, null)))
                .isFalse();
    }
}
