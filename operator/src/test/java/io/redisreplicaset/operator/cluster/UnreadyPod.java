package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;

/// Keeps a healthy pod not ready until closed. The kubelet would correct the condition at once, so an admission policy
/// refuses its updates.
final class UnreadyPod implements AutoCloseable {
    private final KubernetesCluster cluster;
    private final String pod;
    private final String policy;

    UnreadyPod(KubernetesCluster cluster, String pod) {
        this.cluster = cluster;
        this.pod = pod;
        this.policy = """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: %1$s}
                spec:
                  matchConstraints:
                    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
                    resourceRules:
                      - apiGroups: [""]
                        apiVersions: [v1]
                        operations: [UPDATE]
                        resources: [pods/status]
                        resourceNames: [%2$s]
                  validations:
                    - expression: "object.status.conditions.exists(c, c.type == 'Ready' && c.status == 'False')"
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: %1$s}
                spec: {policyName: %1$s, validationActions: [Deny]}
                """.formatted(cluster.namespace(), pod);
    }

    void start() throws IOException, InterruptedException {
        cluster.client().resourceList(policy).create();
        await("the policy is in force")
                .atMost(UserSet.TIMEOUT)
                .untilAsserted(() ->
                        assertThatThrownBy(() -> setReady("True")).hasMessageContaining("ValidatingAdmissionPolicy"));
        setReady("False");
    }

    private void setReady(String status) throws IOException, InterruptedException {
        cluster.kubectl("patch", "pod", pod, "--subresource", "status", "--patch", """
                {"status": {"conditions": [{"type": "Ready", "status": "%s"}]}}""".formatted(status));
    }

    @Override
    public void close() {
        cluster.client().resourceList(policy).delete();
    }
}
