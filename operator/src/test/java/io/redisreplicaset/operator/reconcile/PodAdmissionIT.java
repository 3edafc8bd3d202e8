package io.redisreplicaset.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.NodePods;
import io.redisreplicaset.operator.desired.TlsSetup;
import io.redisreplicaset.operator.reconcile.pod.PodDryRun;
import io.redisreplicaset.operator.reconcile.pod.PodSecurityIds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Admission of a set's pods by a real API server, under a ResourceQuota and on OpenShift.
final class PodAdmissionIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String NAMESPACE = "admitted";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();

    @Test
    void a_pod_dry_run_ignores_an_exceeded_quota_only_if_deleting_the_old_pod_frees_enough_quota() {
        create("{apiVersion: v1, kind: Namespace, metadata: {name: %s}}".formatted(NAMESPACE));
        ResourceQuota quota = (ResourceQuota) create("""
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: tight, namespace: %s}
                spec: {hard: {pods: "3", limits.memory: 3500Mi}}
                """.formatted(NAMESPACE));
        // Set the usage of three pods, as the quota controller would.
        quota.setStatus(new ResourceQuotaStatus(
                quota.getSpec().getHard(), Map.of("pods", new Quantity("3"), "limits.memory", new Quantity("3Gi"))));
        client.resource(quota).updateStatus();

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(refusal("1453Mi"))
                        .hasValueSatisfying(why -> assertThat(why).contains("exceeded quota: tight")));
        assertThat(refusal("1452Mi")).isEmpty();
        assertThat(refusal("1Gi")).isEmpty();
    }

    private Optional<String> refusal(String memory) {
        return PodDryRun.refusal(client, pod(memory), List.of(pod("1Gi")));
    }

    @Test
    void user_ids_of_pods_and_jobs_are_left_for_openshift_to_assign() {
        Pod pod = pod("1Gi");
        Job job = new JobBuilder()
                .withNewSpec()
                .withNewTemplate()
                .withSpec(pod.getSpec())
                .endTemplate()
                .endSpec()
                .build();
        PodSecurityContext withoutIds = pod.getSpec()
                .getSecurityContext()
                .edit()
                .withRunAsUser(null)
                .withRunAsGroup(null)
                .withFsGroup(null)
                .build();
        assertThat(PodSecurityIds.fitted(client, pod)).isEqualTo(pod);

        HasMetadata group = create("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: securitycontextconstraints.security.openshift.io}
                spec:
                  group: security.openshift.io
                  scope: Cluster
                  names: {kind: SecurityContextConstraints, plural: securitycontextconstraints}
                  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
                """);
        try {
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(PodSecurityIds.fitted(client, pod).getSpec().getSecurityContext())
                        .isEqualTo(withoutIds);
                assertThat(PodSecurityIds.fitted(client, job)
                                .getSpec()
                                .getTemplate()
                                .getSpec())
                        .isEqualTo(PodSecurityIds.fitted(client, pod).getSpec());
            });
        } finally {
            // Other tests share the server.
            client.resource(group).delete();
            await().atMost(TIMEOUT)
                    .until(() -> PodSecurityIds.fitted(client, pod).equals(pod));
        }
    }

    private static Pod pod(String memory) {
        RedisReplicaSet set = SpecYaml.set("cache", "resources: {limits: {memory: " + memory + "}}");
        set.getMetadata().setNamespace(NAMESPACE);
        set.getMetadata().setUid(TestPods.SET_UID);
        return NodePods.pod(set, 0, NodeRole.JOINING, "node:1", TlsSetup.wantedBy(set.getSpec()));
    }

    private HasMetadata create(String yaml) {
        return client.resource("---\n" + yaml).create();
    }
}
