package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.redisreplicaset.operator.page.PageVisit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/// What people see of a set of three whose master was killed, and which is whole again.
record ObservingChecks(OperatedSet set) {
    void thePageShowsTheFailover(String address, String killed) throws IOException {
        PageVisit page = new PageVisit(address);

        await().atMost(PATIENCE).untilAsserted(() -> {
            JsonNode shown = page.frame("").path("set");
            assertThat(shown.path("id").asText()).isEqualTo(set.namespace() + "/cache");
            assertThat(shown.path("nodes").findValuesAsText("role"))
                    .containsExactlyInAnyOrder("master", "replica", "replica");
            assertThat(shown.path("events").findValuesAsText("reason")).contains("FailoverCompleted");
            if (isRouted()) {
                assertThat(shown.path("clientsReach").asText()).isEqualTo(set.master());
                assertThat(shown.path("failovers").findValuesAsText("from")).contains(killed);
                assertThat(shown.path("failovers").findValuesAsText("stage"))
                        .containsSequence("detect", "fence", "select", "promote", "route");
            }
        });
        assertThat(page.frame("").toString()).doesNotContain(secrets());
        assertThat(page.answer("POST /nodes/" + set.master() + "/kill")).contains(" 403 ");
    }

    void itsStagesAreCounted(Callable<String> metrics) {
        if (isRouted()) {
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(metrics.call())
                        .containsPattern("stage_duration_seconds_count\\{kind=\"failover\",stage=\"route\"} [1-9]");
                assertThat(set.reasons()).contains("FailoverTimed");
            });
        }
    }

    /// Only root can give pods addresses that an EndpointSlice may hold.
    private boolean isRouted() {
        return set.client().pods().inNamespace(set.namespace()).list().getItems().stream()
                .allMatch(pod -> PodAddresses.isForEndpoints(pod.getStatus().getPodIP()));
    }

    /// Each password, plain and as a Secret holds it.
    private List<String> secrets() {
        List<String> passwords = set.client().secrets().inNamespace(set.namespace()).list().getItems().stream()
                .map(Secret::getData)
                .flatMap(entries -> Stream.ofNullable(entries.get("password")))
                .flatMap(text -> Stream.of(text, new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8)))
                .toList();
        assertThat(passwords).isNotEmpty();
        return passwords;
    }
}
