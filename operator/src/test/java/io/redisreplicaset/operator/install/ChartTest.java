package io.redisreplicaset.operator.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.app.RrsMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChartTest {
    private static final String NAME = "redisreplicaset-operator";
    private static final String CRD = "redisreplicasets.redisreplicaset.io";
    private static final String POLICY_FILE = "endpointslice-policy.yaml";

    @Test
    void passes_helm_lint() {
        LintResult result = new Helm(Manifests.CHART).lint().strict().call();

        assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
    }

    @Test
    void the_chart_version_matches_the_project_version() throws IOException {
        Matcher version = Pattern.compile("<version>([^<]+)</version>").matcher(new CommittedFile("pom.xml").text());
        assertThat(version.find()).isTrue();
        JsonNode chart =
                new YAMLMapper().readTree(Manifests.CHART.resolve("Chart.yaml").toFile());

        assertThat(chart.path("version").asText()).isEqualTo(version.group(1));
        assertThat(chart.path("appVersion").asText()).isEqualTo(version.group(1));
        assertThat(arguments(Manifests.ofChart("")))
                .contains("--data-node-image=docker.io/redisreplicaset/node:" + version.group(1));
        assertThat(container(Manifests.ofChart("")).path("image").asText())
                .isEqualTo("docker.io/redisreplicaset/operator:" + version.group(1));
    }

    @Test
    void installs_for_all_namespaces_by_default() throws IOException {
        Manifests manifests = Manifests.ofChart("");

        assertThat(manifests.names())
                .containsExactlyInAnyOrder(
                        "CustomResourceDefinition/" + CRD,
                        "CustomResourceDefinition/redisreplicasetbackups.redisreplicaset.io",
                        "CustomResourceDefinition/redisshardedsets.redisreplicaset.io",
                        "ServiceAccount/" + NAME,
                        "ClusterRole/" + NAME,
                        "ClusterRole/" + NAME + "-view",
                        "ClusterRole/" + NAME + "-edit",
                        "ClusterRole/" + NAME + "-hosts",
                        "ClusterRoleBinding/" + NAME + "-hosts",
                        "ClusterRoleBinding/" + NAME,
                        "Role/" + NAME + "-leader",
                        "RoleBinding/" + NAME + "-leader",
                        "PodDisruptionBudget/" + NAME,
                        "Deployment/" + NAME);
        assertThat(arguments(manifests))
                .containsExactly(
                        "operator",
                        "--data-node-image=docker.io/redisreplicaset/node:0.5.0-SNAPSHOT",
                        "--leader-election-lease=" + NAME,
                        "--operator-image=docker.io/redisreplicaset/operator:0.5.0-SNAPSHOT");
    }

    @Test
    void backups_are_confined_on_request_and_values_of_an_older_chart_still_render() throws IOException {
        assertThat(arguments(Manifests.ofChart("backups: {confined: true}"))).contains("--confine-backups");
        assertThat(arguments(Manifests.ofChart("backups: null"))).doesNotContain("--confine-backups");
    }

    @Test
    void namespace_rbac_scope_renders_no_cluster_role_and_watches_only_the_release_namespace() throws IOException {
        Manifests manifests = Manifests.ofChart("rbac: {scope: namespace}");

        assertThat(manifests.all("ClusterRole")).isEmpty();
        assertThat(manifests.all("ClusterRoleBinding")).isEmpty();
        assertThat(manifests.one("Role", NAME).at("/metadata/namespace").asText())
                .isEqualTo("redisreplicaset-system");
        assertThat(arguments(manifests)).contains("--namespaces=redisreplicaset-system");
    }

    @Test
    void grants_the_same_permissions_in_each_watched_namespace() throws IOException {
        Manifests manifests = Manifests.ofChart("{rbac: {scope: namespace}, watchNamespaces: [shop, bank]}");
        JsonNode everywhere = Manifests.ofChart("").one("ClusterRole", NAME).path("rules");

        List<JsonNode> roles = manifests.all("Role").stream()
                .filter(role -> role.at("/metadata/name").asText().equals(NAME))
                .toList();
        assertThat(roles)
                .extracting(role -> role.at("/metadata/namespace").asText())
                .containsExactlyInAnyOrder("shop", "bank");
        assertThat(roles).allSatisfy(role -> assertThat(role.path("rules")).isEqualTo(everywhere));
        assertThat(manifests.all("RoleBinding"))
                .extracting(binding -> binding.at("/metadata/namespace").asText())
                .containsExactlyInAnyOrder("shop", "bank", "redisreplicaset-system");
        assertThat(manifests.all("RoleBinding"))
                .allSatisfy(binding ->
                        assertThat(binding.at("/subjects/0/namespace").asText()).isEqualTo("redisreplicaset-system"));
        assertThat(arguments(manifests)).contains("--namespaces=shop,bank");
    }

    @Test
    void grants_no_wildcard_no_exec_and_no_list_of_secrets() throws IOException {
        for (String kind : List.of("ClusterRole", "Role")) {
            for (JsonNode role : Manifests.ofChart("").all(kind)) {
                for (JsonNode rule : role.path("rules")) {
                    assertThat(rule.toString()).doesNotContain("*", "pods/exec", "escalate", "impersonate");
                    if (texts(rule.path("resources")).contains("secrets")) {
                        assertThat(texts(rule.path("verbs"))).containsExactly("create", "get", "update");
                    }
                    if (texts(rule.path("resources")).contains("redisreplicasets")
                            && role.at("/metadata/name").asText().equals(NAME)) {
                        assertThat(texts(rule.path("verbs")))
                                .containsExactly("create", "delete", "get", "list", "patch", "watch");
                    }
                }
            }
        }
    }

    @Test
    void crds_have_the_helm_keep_policy_unless_crds_keep_is_false() throws IOException {
        JsonNode kept = Manifests.ofChart("").one("CustomResourceDefinition", CRD);
        JsonNode plain = Manifests.ofChart("crds: {keep: false}").one("CustomResourceDefinition", CRD);
        JsonNode committed = new YAMLMapper().readTree(new CommittedFile("crds/" + CRD + ".yaml").text());

        assertThat(kept.at("/metadata/annotations/helm.sh~1resource-policy").asText())
                .isEqualTo("keep");
        assertThat(kept.path("spec")).isEqualTo(committed.path("spec"));
        assertThat(plain).isEqualTo(committed);
        assertThat(Manifests.ofChart("crds: {install: false}").all("CustomResourceDefinition"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                  | true
            {rbac: {scope: namespace}, watchNamespaces: [shop]} | true
            {endpointSlicePolicy: null}                         | true
            {endpointSlicePolicy: false}                        | false
            {crds: {install: false}}                            | false
            """)
    void the_helm_release_that_installs_the_crds_also_installs_the_admission_policy(
            String values, boolean isInstalled, @TempDir Path copy) throws IOException {
        List<JsonNode> policy = Manifests.parse(Files.readString(Manifests.CHART.resolve("files/" + POLICY_FILE)))
                .documents();

        List<JsonNode> rendered = Manifests.ofChart(withPolicyApi(copy), values).documents().stream()
                .filter(document -> document.path("kind").asText().startsWith("ValidatingAdmissionPolicy"))
                .toList();

        assertThat(policy).hasSize(2);
        assertThat(rendered).containsExactlyInAnyOrderElementsOf(isInstalled ? policy : List.of());
    }

    /// Without a cluster Helm knows API groups but no kinds, and this library has no `--api-versions`. So a copy of the
    /// chart asks for the group alone.
    private static Path withPolicyApi(Path directory) throws IOException {
        Path chart = directory.resolve("chart");
        try (Stream<Path> files = Files.walk(Manifests.CHART)) {
            for (Path file : files.toList()) {
                Files.copy(file, chart.resolve(Manifests.CHART.relativize(file)));
            }
        }
        Path template = chart.resolve("templates/" + POLICY_FILE);
        Files.writeString(template, Files.readString(template).replace("/v1/ValidatingAdmissionPolicy\"", "/v1\""));
        return chart;
    }

    @Test
    void runs_two_evictable_operator_replicas_on_different_nodes() throws IOException {
        JsonNode deployment = Manifests.ofChart("podAnnotations: {team: shop}").one("Deployment", NAME);
        JsonNode pod = deployment.at("/spec/template");

        assertThat(deployment.at("/spec/replicas").asInt()).isEqualTo(2);
        assertThat(pod.at("/spec/topologySpreadConstraints").findValuesAsText("topologyKey"))
                .containsExactly("kubernetes.io/hostname", "topology.kubernetes.io/zone");
        assertThat(pod.findValues("emptyDir")).isEmpty();
        assertThat(pod.at("/metadata/annotations").toString())
                .contains("\"cluster-autoscaler.kubernetes.io/safe-to-evict\":\"true\"", "\"team\":\"shop\"");
    }

    @Test
    void default_tolerations_are_kept_unless_the_user_overrides_their_keys() throws IOException {
        JsonNode tolerations = Manifests.ofChart("""
                        tolerations:
                          - {key: dedicated, operator: Exists}
                          - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 90}
                        """).one("Deployment", NAME).at("/spec/template/spec/tolerations");

        assertThat(tolerations)
                .extracting(each -> each.path("key").asText() + " "
                        + each.path("tolerationSeconds").asText())
                .containsExactly("node.kubernetes.io/unreachable 20", "dedicated ", "node.kubernetes.io/not-ready 90");
    }

    @Test
    void has_a_disruption_budget_only_with_several_replicas() throws IOException {
        assertThat(Manifests.ofChart("replicaCount: 1").all("PodDisruptionBudget"))
                .isEmpty();
        assertThat(Manifests.ofChart("").all("PodDisruptionBudget"))
                .singleElement()
                .satisfies(budget ->
                        assertThat(budget.at("/spec/maxUnavailable").asInt()).isEqualTo(1));
    }

    @Test
    void creates_pod_monitors_when_enabled() throws IOException {
        assertThat(Manifests.ofChart("").all("PodMonitor")).isEmpty();
        Manifests manifests = Manifests.ofChart("podMonitor: {enabled: true, labels: {release: prometheus}}");

        assertThat(manifests.all("PodMonitor"))
                .hasSize(2)
                .allSatisfy(monitor -> assertThat(
                                monitor.at("/metadata/labels/release").asText())
                        .isEqualTo("prometheus"));
        assertThat(manifests.one("PodMonitor", NAME).at("/spec/selector/matchLabels"))
                .isEqualTo(manifests.one("Deployment", NAME).at("/spec/selector/matchLabels"));
        assertThat(manifests
                        .one("PodMonitor", NAME + "-nodes")
                        .at("/spec/podMetricsEndpoints/0/port")
                        .asText())
                .isEqualTo("admin");
    }

    @Test
    void serves_the_web_page_when_enabled_without_exposing_its_port() throws IOException {
        Manifests manifests = Manifests.ofChart("page: {enabled: true}");

        assertThat(arguments(manifests)).contains("--page-port=8081");
        assertThat(container(manifests).path("ports")).hasSize(1);
    }

    @Test
    void an_image_digest_takes_precedence_over_a_tag() throws IOException {
        String digest = "sha256:" + "a".repeat(64);

        assertThat(container(Manifests.ofChart("image: {tag: '1.2', digest: '" + digest + "'}"))
                        .path("image")
                        .asText())
                .isEqualTo("docker.io/redisreplicaset/operator@" + digest);
        assertThat(container(Manifests.ofChart("image: {tag: '1.2'}"))
                        .path("image")
                        .asText())
                .isEqualTo("docker.io/redisreplicaset/operator:1.2");
    }

    @Test
    void user_pod_labels_do_not_replace_the_selector_labels() throws IOException {
        JsonNode labels = Manifests.ofChart("podLabels: {team: a}")
                .one("Deployment", NAME)
                .at("/spec/template/metadata/labels");

        assertThat(labels.path("team").asText()).isEqualTo("a");
        assertThat(labels.path("app.kubernetes.io/component").asText()).isEqualTo("operator");
    }

    @TestFactory
    Stream<DynamicTest> the_values_schema_rejects_invalid_values() {
        return Stream.of(
                        new String[] {"imag: {tag: x}", "imag"},
                        new String[] {"image: {tags: x}", "tags"},
                        new String[] {"replicaCount: 0", "replicaCount"},
                        new String[] {"rbac: {scope: everywhere}", "scope"},
                        new String[] {"watchNamespaces: [shop]", "watchNamespaces"},
                        new String[] {"{rbac: {scope: namespace}, watchNamespaces: [Shop]}", "watchNamespaces"},
                        new String[] {"dataNode: {image: ''}", "image"},
                        new String[] {"page: {port: 8080}", "port"},
                        new String[] {"crds: {keep: maybe}", "keep"})
                .map(pair -> dynamicTest(
                        pair[0],
                        () -> assertThatThrownBy(() -> Manifests.ofChart(pair[0]))
                                .hasMessageContaining("schema")
                                .hasMessageContaining(pair[1])));
    }

    @TestFactory
    Stream<DynamicTest> the_operator_accepts_the_arguments_that_the_chart_renders() {
        return Stream.of(
                        new String[] {"{}", NAME},
                        new String[] {"{rbac: {scope: namespace}, watchNamespaces: [shop, bank]}", NAME},
                        new String[] {"page: {enabled: true}", NAME},
                        new String[] {"fullnameOverride: other", "other"})
                .map(pair -> dynamicTest(pair[0], () -> {
                    JsonNode container = container(Manifests.ofChart(pair[0]), pair[1]);
                    String[] arguments = texts(container.path("args")).toArray(String[]::new);

                    // The parser throws at the first unknown argument.
                    assertThat(RrsMain.line().parseArgs(arguments).hasSubcommand())
                            .isTrue();
                }));
    }

    private static JsonNode container(Manifests manifests) {
        return container(manifests, NAME);
    }

    private static JsonNode container(Manifests manifests, String deployment) {
        return manifests.one("Deployment", deployment).at("/spec/template/spec/containers/0");
    }

    private static List<String> arguments(Manifests manifests) {
        return texts(container(manifests).path("args"));
    }

    private static List<String> texts(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }
}
