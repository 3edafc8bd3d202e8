package io.redisreplicaset.operator.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Applies the rendered chart and kustomize manifests to a real API server and checks the operator's RBAC permissions.
final class InstallIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String OPERATOR = "system:serviceaccount:redisreplicaset-system:redisreplicaset-operator";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @BeforeAll
    static void start() throws IOException {
        for (String name : new String[] {"redisreplicaset-system", "market", "bank"}) {
            client().resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .endMetadata()
                            .build())
                    .create();
        }
        apply(Manifests.parse(new CommittedFile("operator/src/test/resources/monitoring-crds.yaml").text()), false);
        apply(Manifests.ofChart(""), false);
    }

    @TestFactory
    Stream<DynamicTest> the_api_server_accepts_the_rendered_helm_chart() {
        return Stream.of(
                        "{}",
                        "replicaCount: 2",
                        "{rbac: {scope: namespace}, watchNamespaces: [market, bank]}",
                        "crds: {keep: false}",
                        "{page: {enabled: true}, dashboard: {enabled: true}}",
                        "{podMonitor: {enabled: true}, prometheusRule: {enabled: true}}",
                        "{podMonitor: {enabled: true, labels: {a: b}}, rbac: {scope: namespace}, watchNamespaces:"
                                + " [bank]}",
                        "prometheusRule: {enabled: true, labels: {a: b}, runbookUrl: 'https://wiki.example.com/rrs'}",
                        "{nodeSelector: {a: b}, tolerations: [{operator: Exists}], priorityClassName:"
                                + " system-cluster-critical}",
                        "{imagePullSecrets: [{name: s}], podLabels: {a: b}, podAnnotations: {c: d}}")
                .map(values -> dynamicTest(values, () -> apply(Manifests.ofChart(values), true)));
    }

    @TestFactory
    Stream<DynamicTest> the_api_server_accepts_the_kustomize_manifests() {
        return Stream.of("config/default", "config/samples", "config/samples/backup")
                .map(directory -> dynamicTest(directory, () -> {
                    Optional<Manifests> manifests = Manifests.ofKustomize(directory);
                    Assumptions.assumeTrue(manifests.isPresent(), "no kubectl on this machine");
                    apply(manifests.orElseThrow(), true);
                }));
    }

    @TestFactory
    Stream<DynamicTest> rbac_allows_the_requests_that_the_operator_needs() {
        return Stream.of(
                        "watch redisreplicaset.io/redisreplicasets market",
                        "patch redisreplicaset.io/redisreplicasets market",
                        "update redisreplicaset.io/redisreplicasets/status market",
                        "create redisreplicaset.io/redisreplicasets market",
                        "delete redisreplicaset.io/redisreplicasets market",
                        "watch redisreplicaset.io/redisshardedsets market",
                        "update redisreplicaset.io/redisshardedsets/status market",
                        "create batch/jobs market",
                        "update redisreplicaset.io/redisreplicasetbackups/status market",
                        "patch redisreplicaset.io/redisreplicasetbackups market",
                        "create /pods market",
                        "delete /pods market",
                        "patch /pods market",
                        "patch /pods/resize market",
                        "watch /nodes ",
                        "create snapshot.storage.k8s.io/volumesnapshots market",
                        "patch /persistentvolumeclaims market",
                        "delete /services market",
                        "get /secrets market",
                        "update /secrets market",
                        "patch policy/poddisruptionbudgets market",
                        "delete policy/poddisruptionbudgets market",
                        "watch networking.k8s.io/networkpolicies market",
                        "delete networking.k8s.io/networkpolicies market",
                        "create events.k8s.io/events market",
                        "create coordination.k8s.io/leases redisreplicaset-system",
                        "update coordination.k8s.io/leases redisreplicaset-system redisreplicaset-operator")
                .map(access -> dynamicTest(access, () -> awaitAllowed(access)));
    }

    @TestFactory
    Stream<DynamicTest> rbac_denies_requests_that_the_operator_does_not_need() {
        return Stream.of(
                        "update redisreplicaset.io/redisreplicasets market",
                        "delete redisreplicaset.io/redisshardedsets market",
                        "create /pods/exec market",
                        "patch /nodes ",
                        "delete snapshot.storage.k8s.io/volumesnapshots market",
                        "list /secrets market",
                        "watch /secrets market",
                        "delete /secrets market",
                        "create /serviceaccounts/token market",
                        "create apps/deployments market",
                        "update coordination.k8s.io/leases redisreplicaset-system other",
                        "update coordination.k8s.io/leases market redisreplicaset-operator",
                        "create rbac.authorization.k8s.io/roles market")
                .map(access -> dynamicTest(
                        access, () -> assertThat(mayOperator(access)).isFalse()));
    }

    /// Polls, because the API server authorizes from a cache of the roles.
    private static void awaitAllowed(String access) {
        Awaitility.await(access).pollDelay(Duration.ZERO).until(() -> mayOperator(access));
    }

    /// @param access `verb group/resource[/subresource] namespace [name]`
    private static boolean mayOperator(String access) {
        String[] words = access.split(" ", -1);
        String[] resource = words[1].split("/", -1);
        SubjectAccessReview review = client().authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser(OPERATOR)
                        .withNewResourceAttributes()
                        .withVerb(words[0])
                        .withGroup(resource[0])
                        .withResource(resource[1])
                        .withSubresource(resource.length > 2 ? resource[2] : null)
                        .withNamespace(words[2])
                        .withName(words.length > 3 ? words[3] : null)
                        .endResourceAttributes()
                        .endSpec()
                        .build());
        return review.getStatus().getAllowed();
    }

    private static void apply(Manifests manifests, boolean isDryRun) {
        PatchContext context = new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager("test")
                .withForce(true)
                .withFieldValidation("Strict")
                .withDryRun(isDryRun ? List.of("All") : null)
                .build();
        for (JsonNode document : manifests.documents()) {
            GenericKubernetesResource object = JSON.convertValue(document, GenericKubernetesResource.class);
            if (object.getKind().matches("Redis.*|PersistentVolumeClaim|Job")) {
                object.getMetadata().setNamespace("market");
            }
            // A CRD that was just created is not served at once.
            Awaitility.await(object.getKind() + " " + object.getMetadata().getName())
                    .atMost(Duration.ofSeconds(30))
                    .pollDelay(Duration.ofMillis(isDryRun ? 0 : 100))
                    .ignoreExceptionsMatching(
                            e -> String.valueOf(e.getMessage()).contains("404"))
                    .until(() -> client().resource(object).patch(context) != null);
        }
    }

    private static KubernetesClient client() {
        return SERVER.client();
    }
}
