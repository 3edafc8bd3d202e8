package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// A dead master is replaced although the cluster refuses other writes of the operator. Real API server, real nodes.
final class RefusedWritesIT {
    private static final String REFUSAL = "not in this cluster";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();
    private final List<HasMetadata> rules = new ArrayList<>();

    /// Deletes the admission rules, because other tests share the API server.
    @AfterEach
    void deleteRules() {
        rules.forEach(rule -> client.resource(rule).delete());
        rules.clear();
    }

    @Test
    void failover_succeeds_while_an_admission_policy_denies_pod_updates(@TempDir Path disks) throws IOException {
        try (OperatedNamespace here = running("frozen-pods", disks)) {
            deny(here, "pods", "false");
            awaitRefusal(() -> touch(here.pods().getFirst()));

            here.set().patch("{podLabels: {team: shop}}");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(here.eventMessages("ReconcileFailed")).anyMatch(why -> why.contains(REFUSAL)));
            here.failOver();

            deleteRules();
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(here.pods())
                            .allMatch(pod -> pod.getMetadata().getLabels().containsKey("team")));
        }
    }

    @Test
    void failover_succeeds_although_an_admission_webhook_hangs(@TempDir Path disks) throws IOException {
        try (OperatedNamespace here = running("silent-webhook", disks);
                ServerSocket webhook = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            create("""
                    apiVersion: admissionregistration.k8s.io/v1
                    kind: ValidatingWebhookConfiguration
                    metadata: {name: silent}
                    webhooks:
                    - name: silent.example.com
                      admissionReviewVersions: [v1]
                      sideEffects: None
                      timeoutSeconds: 30
                      clientConfig: {url: "https://127.0.0.1:%d"}
                      namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: silent-webhook}}
                      rules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods]}]
                    """.formatted(webhook.getLocalPort()));
            webhook.setSoTimeout(1_000);
            AtomicInteger round = new AtomicInteger();

            // Retry until the webhook takes effect.
            try (Socket _ = await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(
                            () -> {
                                here.set().patch("{podLabels: {round: r%d}}".formatted(round.incrementAndGet()));
                                return webhook.accept();
                            },
                            Socket::isConnected)) {
                here.failOver();
            }
        }
    }

    @Test
    void failover_works_while_an_invalid_annotation_cannot_be_removed(@TempDir Path disks) throws IOException {
        try (OperatedNamespace here = running("kept-annotations", disks)) {
            deny(here, "redisreplicasets", "has(object.metadata.annotations)");
            awaitRefusal(() -> here.set().patch("{}"));

            here.set().annotate("switchover-to", "nobody");
            await().atMost(TIMEOUT).until(() -> here.set().reasons().contains("SwitchoverFailed"));

            here.failOver();
        }
    }

    @Test
    void failover_succeeds_while_the_service_account_cannot_be_recreated(@TempDir Path disks) throws IOException {
        try (OperatedNamespace here = running("no-accounts", disks)) {
            var accounts = client.serviceAccounts().inNamespace("no-accounts");
            HasMetadata account = accounts.list().getItems().getFirst();
            deny(here, "serviceaccounts", "false");
            awaitRefusal(() -> touch(account));

            accounts.delete();
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(here.eventMessages("ReconcileFailed")).anyMatch(why -> why.contains(REFUSAL)));

            here.failOver();
        }
    }

    private OperatedNamespace running(String name, Path disks) throws IOException {
        OperatedNamespace here = OperatedNamespace.open(client, name, disks);
        try {
            here.set().create("{replicas: 3}");
            here.set().awaitRunning();
            return here;
        } catch (RuntimeException failed) {
            here.close();
            throw failed;
        }
    }

    /// Denies creates and updates of the resource. Status writes stay allowed.
    ///
    /// @param unless a CEL expression that allows the write if true
    private void deny(OperatedNamespace here, String resource, String unless) {
        String name = here.set().namespace();
        create("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: %s}
                spec:
                  matchConstraints:
                    resourceRules:
                    - {apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [%s]}
                  validations: [{expression: "%s", message: %s}]
                """.formatted(name, resource, unless, REFUSAL));
        create("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: %1$s}
                spec:
                  policyName: %1$s
                  validationActions: [Deny]
                  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}}
                """.formatted(name));
    }

    /// Retries the write until it is denied, because an admission policy takes effect with a delay.
    private static void awaitRefusal(Runnable write) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(write::run).hasMessageContaining(REFUSAL));
    }

    private void touch(HasMetadata object) {
        client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), "{}");
    }

    private void create(String yaml) {
        rules.add(client.resource("---\n" + yaml).create());
    }
}
