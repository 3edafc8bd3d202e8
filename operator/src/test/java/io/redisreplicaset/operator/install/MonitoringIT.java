package io.redisreplicaset.operator.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RestoreTestStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.CertificateTimes;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.SetFigures;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the chart's alerts and dashboard against the metrics that a real data node and the operator export. An alert
/// on a missing metric silently never fires.
final class MonitoringIT {
    private static final String NAME = "redisreplicaset-operator";
    private static final ExportedMetrics EXPORTED = new ExportedMetrics();
    private static Manifests chart;

    @BeforeAll
    static void scrape(@TempDir Path directory) throws IOException {
        chart = Manifests.ofChart("""
            podMonitor: {enabled: true}
            prometheusRule: {enabled: true, runbookUrl: "https://wiki.example.com/rrs"}
            dashboard: {enabled: true}
            """);
        Set<String> ofEveryPod = Set.of("namespace", "pod");
        Set<String> ofNodes = new HashSet<>(ofEveryPod);
        chart.one("PodMonitor", NAME + "-nodes")
                .at("/spec/podTargetLabels")
                .forEach(label -> ofNodes.add(label.asText().replaceAll("\\W", "_")));
        EXPORTED.add(nodeMetrics(directory), ofNodes);
        EXPORTED.add(operatorMetrics(), ofEveryPod);
    }

    private static String nodeMetrics(Path directory) throws IOException {
        int port = FreePorts.findConsecutive(2);
        String admin = String.valueOf(port + 1);
        RealNode node =
                RealNode.start(directory, port, "set", "cache-0", "--admin-port", admin, "--admin-bind", "127.0.0.1");
        try {
            return await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> get("http://127.0.0.1:" + admin + "/metrics"), text -> text.contains("rrs_node_"));
        } finally {
            node.kill();
        }
    }

    private static String get(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// Scrapes an operator that has observed a set but no failover or event yet. The counters must already exist,
    /// so that the first increment shows as an increase.
    private static String operatorMetrics() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        OperatorMetrics metrics = new OperatorMetrics(registry);
        SetReference cache = new SetReference("shop", "cache", "uid", "RedisReplicaSet");
        metrics.update(cache, new SetFigures(Phase.RUNNING, 3, RedisReplicaSetStatus.empty()));
        metrics.certificateExpiry(cache, Optional.of(new CertificateTimes(Instant.EPOCH, Instant.EPOCH)));
        metrics.shardedSets().update(SpecYaml.shardedSet("orders", "shards: 3"));
        metrics.updateBackups(cache, Optional.empty(), Optional.empty());
        metrics.updateArchive(cache, false, Optional.empty());
        metrics.restoreTests().update(cache, RestoreTestStatus.EMPTY, Optional.empty());
        metrics.probed(true, Duration.ofMillis(1));
        return registry.scrape();
    }

    private static List<JsonNode> alerts() {
        return chart.one("PrometheusRule", NAME).findParents("alert");
    }

    @Test
    void alerts_query_only_exported_metrics() {
        assertThat(alerts())
                .isNotEmpty()
                .allSatisfy(alert -> assertThat(
                                EXPORTED.missingFor(alert.path("expr").asText()))
                        .as(alert.path("alert").asText())
                        .isEmpty());
    }

    /// RrsWritesClosed is silent for a set that is read-only on purpose.
    @Test
    void an_alert_queries_the_rrs_node_source_yielded_metric() {
        assertThat(alerts())
                .anySatisfy(alert -> assertThat(alert.path("expr").asText()).contains("rrs_node_source_yielded"));
    }

    @Test
    void the_dashboard_queries_only_exported_metrics() throws IOException {
        JsonNode dashboard = new JsonMapper()
                .readTree(chart.one("ConfigMap", NAME + "-dashboard")
                        .at("/data/redisreplicaset.json")
                        .asText());

        assertThat(dashboard.findValuesAsText("expr"))
                .isNotEmpty()
                .allSatisfy(query -> assertThat(EXPORTED.missingFor(query)).isEmpty());
        assertThat(dashboard.path("templating").findValuesAsText("query"))
                .filteredOn(query -> query.startsWith("label_values("))
                .isNotEmpty()
                .allSatisfy(query -> assertThat(EXPORTED.missingFor(query.replaceFirst(", (\\w+)\\)$", ") by ($1)")))
                        .isEmpty());
    }

    @Test
    void the_promql_check_detects_unknown_metrics_and_labels() {
        assertThat(EXPORTED.missingFor("rate(redis_commands_total[5m] offset 1m) > 0.5"))
                .containsExactly("redis_commands_total");
        assertThat(EXPORTED.missingFor("sum by (shard) (rrs_node_keys{set=\"$set\"})"))
                .containsExactlyInAnyOrder("shard", "rrs_node_keys{set}");
        assertThat(EXPORTED.missingFor("rrs_operator_events_total{reason=~\"DataLost|DataGone\"}"))
                .containsExactly("rrs_operator_events_total{reason=DataGone}");
    }

    @Test
    void alerts_and_runbook_sections_match_one_to_one() throws IOException {
        List<String> sections = Files.readAllLines(Manifests.CHART.resolve("RUNBOOK.md")).stream()
                .filter(line -> line.startsWith("## "))
                .map(line -> line.substring("## ".length()))
                .toList();

        assertThat(alerts()).extracting(alert -> alert.path("alert").asText()).isEqualTo(sections);
        assertThat(alerts())
                .allSatisfy(
                        alert -> assertThat(alert.at("/annotations/runbook_url").asText())
                                .isEqualTo("https://wiki.example.com/rrs#"
                                        + alert.path("alert").asText().toLowerCase(Locale.ROOT)));
    }

    /// Without `honorLabels`, Prometheus replaces the `namespace` label with the operator's own namespace.
    @Test
    void the_pod_monitor_honors_the_namespace_label_of_operator_metrics() {
        assertThat(chart.one("PodMonitor", NAME)
                        .at("/spec/podMetricsEndpoints/0/honorLabels")
                        .asBoolean())
                .isTrue();
    }
}
