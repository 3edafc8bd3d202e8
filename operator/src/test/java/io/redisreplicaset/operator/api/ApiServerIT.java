package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.api.SpecReader.UnknownField;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A real API server must accept the committed CRD and agree with [SpecRules] on every spec.
final class ApiServerIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String NAMESPACE = "default";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @BeforeAll
    static void start() throws IOException {
        CustomResourceDefinition crd = client().getKubernetesSerialization()
                .unmarshal(new CommittedFile(CrdDocument.PATH).text(), CustomResourceDefinition.class);
        client().resource(crd).forceConflicts().serverSideApply();
        Awaitility.await("the CRD is served").atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            var status = client().resource(crd).get().getStatus();
            assertThat(status.getConditions())
                    .anyMatch(c ->
                            c.getType().equals("Established") && c.getStatus().equals("True"))
                    .noneMatch(c -> c.getType().equals("NonStructuralSchema"));
            assertThat(client().resources(RedisReplicaSet.class)
                            .inNamespace(NAMESPACE)
                            .list()
                            .getItems())
                    .isEmpty();
        });
    }

    @TestFactory
    Stream<DynamicTest> a_valid_spec_is_accepted_and_gets_the_same_defaults_as_in_the_operator() {
        return SpecCases.valid().stream()
                .map(c -> dynamicTest(c.title(), () -> {
                    Resource<GenericKubernetesResource> resource = resource(c.setName(), c.spec());
                    GenericKubernetesResource created = resource.create();
                    try {
                        JsonNode stored = JSON.valueToTree(created).path("spec");
                        assertThat(SpecReader.read(stored, UnknownField.REFUSE))
                                .isEqualTo(SpecReader.read(c.spec(), UnknownField.REFUSE));
                        assertThat(stored.at("/failover/detectionTimeoutMillis").isInt())
                                .isTrue();
                    } finally {
                        resource.delete();
                    }
                }));
    }

    @TestFactory
    Stream<DynamicTest> an_invalid_spec_is_rejected_with_the_field_name() {
        return SpecCases.invalid().stream()
                .map(c -> dynamicTest(c.title(), () -> {
                    Resource<GenericKubernetesResource> resource = resource(c.setName(), c.spec());
                    String refusal = refusal(resource::create);
                    if (refusal.isEmpty()) {
                        resource.delete();
                    }
                    assertThat(refusal).contains(Objects.requireNonNull(c.field()));
                }));
    }

    @TestFactory
    Stream<DynamicTest> a_spec_update_is_rejected_only_if_it_breaks_a_transition_rule() {
        return SpecCases.changes().stream()
                .map(c -> dynamicTest(c.title(), () -> {
                    Resource<GenericKubernetesResource> before = resource("cache", c.from());
                    before.create();
                    try {
                        before.subresource("status")
                                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"epoch\": 1}}");
                        String refusal = refusal(resource("cache", c.to())::update);
                        if (c.field() == null) {
                            assertThat(refusal).isEmpty();
                        } else {
                            assertThat(refusal).contains(c.field());
                        }
                    } finally {
                        before.delete();
                    }
                }));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {persistence: {enabled: true, size: 1Gi}}                   | {}
        {}                                                          | {persistence: {enabled: true, size: 1Gi}}
        {auth: {secretRef: {name: typo}}}                           | {auth: {secretRef: {name: mine}}}
        {auth: {secretRef: {name: typo}}}                           | {}
        {hibernated: true, persistence: {enabled: true, size: 1Gi}} | {replicas: 1, persistence: {enabled: true, size: 1Gi}}
        """)
    void immutable_fields_can_be_changed_until_the_set_has_started(String from, String to) {
        Resource<GenericKubernetesResource> before = resource("cache", SpecYaml.tree(from));
        before.create();
        try {
            assertThat(refusal(resource("cache", SpecYaml.tree(to))::update)).isEmpty();
        } finally {
            before.delete();
        }
    }

    @Test
    void every_spelling_of_a_time_is_accepted() {
        assertThat(TimeSyntaxTest.spellings()).allSatisfy(time -> {
            JsonNode spec = SpecYaml.tree("bootstrap: {fromArchive: {store: {claimName: c}, path: a/b}}");
            spec.withObject("/bootstrap/fromArchive/until").put("time", time);
            assertThat(refusal(resource("cache", spec).dryRun()::create)).isEmpty();
        });
    }

    @Test
    void the_backup_crd_is_accepted() {
        String text =
                new CommittedFile(CrdDocument.PATH.replace("redisreplicasets.", "redisreplicasetbackups.")).text();
        CustomResourceDefinition crd =
                client().getKubernetesSerialization().unmarshal(text, CustomResourceDefinition.class);

        assertThat(refusal(client().resource(crd).forceConflicts()::serverSideApply))
                .isEmpty();
    }

    @Test
    void the_scale_subresource_enforces_the_validation_rules() {
        Resource<GenericKubernetesResource> set = resource("cache", SpecYaml.tree("durability: Quorum"));
        set.create();
        try {
            var sets = client().resources(RedisReplicaSet.class)
                    .inNamespace(NAMESPACE)
                    .withName("cache");
            sets.scale(5);
            assertThat(sets.get().getSpec().replicas()).isEqualTo(5);
            assertThat(refusal(() -> sets.scale(2))).contains("spec.durability");
        } finally {
            set.delete();
        }
    }

    @Test
    void a_fully_populated_status_round_trips() {
        Resource<GenericKubernetesResource> created = resource("cache", SpecYaml.tree("{}"));
        created.create();
        try {
            var sets = client().resources(RedisReplicaSet.class)
                    .inNamespace(NAMESPACE)
                    .withName("cache");
            RedisReplicaSet set = sets.get();
            set.setStatus(StatusTest.full());
            client().resource(set).updateStatus();

            assertThat(sets.get().getStatus()).isEqualTo(StatusTest.full());
            assertThat(sets.get().getSpec()).isEqualTo(RedisReplicaSetSpec.defaults());
        } finally {
            created.delete();
        }
    }

    private static KubernetesClient client() {
        return SERVER.client();
    }

    private static Resource<GenericKubernetesResource> resource(String name, JsonNode spec) {
        ObjectNode set = JSON.createObjectNode();
        set.put("apiVersion", RedisReplicaSet.GROUP + "/" + RedisReplicaSet.VERSION);
        set.put("kind", "RedisReplicaSet");
        set.putObject("metadata").put("name", name).put("namespace", NAMESPACE);
        set.set("spec", spec);
        return client().resource(JSON.convertValue(set, GenericKubernetesResource.class));
    }

    /// Returns the API server's error message, or an empty string if the request succeeds.
    private static String refusal(Runnable request) {
        KubernetesClientException refusal = catchThrowableOfType(KubernetesClientException.class, request::run);
        return refusal == null ? "" : String.valueOf(refusal.getMessage());
    }
}
