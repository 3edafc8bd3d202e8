package io.redisreplicaset.operator.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// `config/olm` installs the same objects as the chart, from which its ClusterServiceVersion is generated. `make
/// release` adds the CRDs and runs the Operator Framework's validators on the bundle.
final class OlmBundleTest {
    private static final String NAME = "redisreplicaset-operator";
    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES, YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
            // OLM would parse the comment before a `---` marker as the file's only document.
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .build();

    /// The ClusterServiceVersion fields that cannot be derived from other files.
    private static final String FRAME = """
            apiVersion: operators.coreos.com/v1alpha1
            kind: ClusterServiceVersion
            metadata:
              annotations: {capabilities: Seamless Upgrades, categories: Database}
            spec:
              displayName: RedisReplicaSet
              provider: {name: RedisReplicaSet}
              maturity: alpha
              installModes:
                - {type: AllNamespaces, supported: true}
                - {type: OwnNamespace, supported: false}
                - {type: SingleNamespace, supported: false}
                - {type: MultiNamespace, supported: false}
            """;

    @Test
    void the_cluster_service_version_matches_the_helm_chart() throws IOException {
        new CommittedFile("config/olm/manifests/" + NAME + ".clusterserviceversion.yaml")
                .mustBe(
                        "# Made of the chart by OlmBundleTest. Do not edit.\n"
                                + YAML.writeValueAsString(serviceVersion(Manifests.ofChart(""))),
                        OlmBundleTest.class);
    }

    /// The PodDisruptionBudget has no namespace, because OLM creates it in the operator's.
    @Test
    void the_pdb_matches_the_helm_chart() throws IOException {
        ObjectNode budget =
                Manifests.ofChart("").one("PodDisruptionBudget", NAME).deepCopy();
        budget.putObject("metadata").put("name", NAME);

        new CommittedFile("config/olm/manifests/" + NAME + ".poddisruptionbudget.yaml")
                .mustBe(
                        "# Made of the chart by OlmBundleTest. Do not edit.\n" + YAML.writeValueAsString(budget),
                        OlmBundleTest.class);
    }

    @Test
    void the_operator_may_watch_kubernetes_nodes() throws IOException {
        assertThat(install(Manifests.ofChart("")).at("/spec/clusterPermissions").findValues("resources"))
                .anyMatch(resources -> resources.toString().contains("\"nodes\""));
    }

    /// OpenShift admits only the user and group ids that it has assigned to the namespace.
    @Test
    void the_operator_pod_sets_no_fixed_user_id() throws IOException {
        assertThat(install(Manifests.ofChart("")).toString())
                .contains("\"runAsNonRoot\":true")
                .doesNotContain("runAsUser", "runAsGroup", "fsGroup");
    }

    @Test
    void the_image_of_the_bundle_has_its_annotations_as_labels() throws IOException {
        List<String> labels = read("config/olm/metadata/annotations.yaml").path("annotations").properties().stream()
                .map(each -> "LABEL " + each.getKey() + "=" + each.getValue().asText())
                .toList();

        assertThat(new CommittedFile("config/olm/bundle.Dockerfile").text().lines())
                .filteredOn(line -> line.startsWith("LABEL "))
                .isNotEmpty()
                .isEqualTo(labels);
    }

    private static JsonNode serviceVersion(Manifests chart) throws IOException {
        JsonNode about = read("charts/" + NAME + "/Chart.yaml");
        // Lowercase, because the version is part of an object name.
        String version = about.path("version").asText().toLowerCase(Locale.ROOT);
        String image = chart.one("Deployment", NAME)
                .at("/spec/template/spec/containers/0/image")
                .asText();
        ObjectNode csv = (ObjectNode) YAML.readTree(FRAME);
        csv.withObject("/metadata").put("name", NAME + ".v" + version);
        csv.withObject("/metadata/annotations")
                .put("containerImage", image)
                .put("olm.skipRange", "<" + version)
                .put(
                        "alm-examples",
                        YAML.createArrayNode()
                                .add(read("config/samples/cache.yaml"))
                                .toString());
        ObjectNode spec = csv.withObject("/spec")
                .put("version", version)
                .put("description", about.path("description").asText())
                .put("minKubeVersion", about.path("kubeVersion").asText().replaceAll("^>=|-0$", ""));
        spec.set("keywords", about.path("keywords"));
        ArrayNode images = spec.putArray("relatedImages");
        images.addObject().put("name", "operator").put("image", image);
        images.addObject()
                .put("name", "node")
                .set("image", read("charts/" + NAME + "/values.yaml").at("/dataNode/image"));
        chart.all("CustomResourceDefinition")
                .forEach(crd ->
                        spec.withArray("/customresourcedefinitions/owned").add(owned(crd)));
        spec.set("install", install(chart));
        return csv;
    }

    private static JsonNode owned(JsonNode crd) {
        String description =
                crd.at("/spec/versions/0/schema/openAPIV3Schema/description").asText();
        return YAML.createObjectNode()
                .put("name", crd.at("/metadata/name").asText())
                .put("version", crd.at("/spec/versions/0/name").asText())
                .put("kind", crd.at("/spec/names/kind").asText())
                .put("displayName", crd.at("/spec/names/kind").asText())
                .put("description", description);
    }

    /// OLM itself creates the ServiceAccount, the bindings, and the view and edit roles.
    private static JsonNode install(Manifests chart) {
        ObjectNode install = YAML.createObjectNode().put("strategy", "deployment");
        ArrayNode rules = install.withArray("/spec/clusterPermissions")
                .addObject()
                .put("serviceAccountName", NAME)
                .putArray("rules");
        chart.all("ClusterRoleBinding").stream()
                .map(binding ->
                        chart.one("ClusterRole", binding.at("/roleRef/name").asText()))
                .forEach(role -> role.path("rules").forEach(rules::add));
        install.withArray("/spec/permissions")
                .addObject()
                .put("serviceAccountName", NAME)
                .set("rules", chart.one("Role", NAME + "-leader").path("rules"));
        install.withArray("/spec/deployments")
                .addObject()
                .put("name", NAME)
                .set("spec", chart.one("Deployment", NAME).path("spec"));
        return install;
    }

    private static JsonNode read(String file) throws IOException {
        return YAML.readTree(new CommittedFile(file).text());
    }
}
