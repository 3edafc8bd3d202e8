package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchResourcesBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.MasterEndpointSlice;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The admission policy of the chart on a real API server. No operator runs.
final class EndpointSlicePolicyIT {
    private static final String NAMESPACE = "slice-policy";
    private static final String POLICY = "charts/redisreplicaset-operator/files/endpointslice-policy.yaml";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();

    @BeforeAll
    static void install() throws IOException {
        KubernetesClient client = SERVER.client();
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        for (HasMetadata object : client.resourceList(
                        Files.readString(CommittedFile.repository().resolve(POLICY)))
                .items()) {
            // Other tests share the API server.
            if (object instanceof ValidatingAdmissionPolicyBinding binding) {
                binding.getSpec()
                        .setMatchResources(new MatchResourcesBuilder()
                                .withNewNamespaceSelector()
                                .withMatchLabels(Map.of("kubernetes.io/metadata.name", NAMESPACE))
                                .endNamespaceSelector()
                                .build());
            }
            client.resource(object).create();
        }
        await("the policy is in force")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(() ->
                                client.resource(slice("probe", "shop")).dryRun().create())
                        .hasMessageContaining("denied request"));
    }

    @Test
    void an_endpoint_slice_copied_from_another_namespace_is_rejected() {
        assertThatThrownBy(() -> client.resource(slice("copy", "shop")).create())
                .hasMessageContaining("in another namespace");
    }

    @Test
    void creating_an_endpoint_slice_without_an_owner_is_rejected() {
        EndpointSlice restored = slice("restored", NAMESPACE);
        restored.getMetadata().setOwnerReferences(List.of());

        assertThatThrownBy(() -> client.resource(restored).create()).hasMessageContaining("is a copy");
    }

    @Test
    void an_endpoint_slice_can_be_updated_but_not_overwritten_by_a_copy_from_another_namespace() {
        client.resource(slice("own", NAMESPACE)).create();

        assertThatThrownBy(() -> client.resource(slice("own", "shop")).update())
                .hasMessageContaining("in another namespace");
        EndpointSlice emptied =
                slice("own", NAMESPACE).edit().withEndpoints(List.of()).build();
        emptied.getMetadata().setOwnerReferences(List.of());
        assertThat(client.resource(emptied).update().getEndpoints()).isNullOrEmpty();
    }

    private static EndpointSlice slice(String name, String namespaceOfPod) {
        RedisReplicaSet set = SpecYaml.set(name, "{}");
        set.getMetadata().setNamespace(NAMESPACE);
        Pod master = new PodBuilder()
                .withNewMetadata()
                .withName(name + "-0")
                .withNamespace(namespaceOfPod)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withPodIP("192.0.2.1")
                .endStatus()
                .build();
        return MasterEndpointSlice.of(set, master, 1).getFirst();
    }
}
