package io.redisreplicaset.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.CertificateTimes;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.FailoverFigures;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.SetFigures;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.FailoverTimeline.Span;
import io.redisreplicaset.operator.topology.model.FailoverTimeline.Stage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Names and labels as Prometheus sees them: dashboards and alerts are written against these.
final class OperatorMetricsTest {
    private static final SetReference CACHE = new SetReference("shop", "cache", "uid-1", "RedisReplicaSet");

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final OperatorMetrics metrics = new OperatorMetrics(registry);

    @Test
    void counts_sets_by_phase() {
        metrics.update(CACHE, figures(Phase.RUNNING));

        assertThat(lines())
                .contains("rrs_operator_sets{phase=\"Running\"} 1.0", "rrs_operator_sets{phase=\"Blocked\"} 0.0");
    }

    @Test
    void exports_the_gauges_of_a_set_until_it_is_deleted() {
        metrics.update(CACHE, figures(Phase.RUNNING));

        assertThat(lines())
                .contains(
                        "rrs_operator_set_epoch{namespace=\"shop\",set=\"cache\"} 7.0",
                        "rrs_operator_set_nodes_wanted{namespace=\"shop\",set=\"cache\"} 3.0",
                        "rrs_operator_set_nodes_ready{namespace=\"shop\",set=\"cache\"} 2.0",
                        "rrs_operator_set_master_available{namespace=\"shop\",set=\"cache\"} 1.0",
                        "rrs_operator_set_quorum_met{namespace=\"shop\",set=\"cache\"} 0.0");

        metrics.forget(CACHE);

        assertThat(registry.scrape()).doesNotContain("set=\"cache\"");
        assertThat(lines()).contains("rrs_operator_sets{phase=\"Running\"} 0.0");
    }

    @Test
    void exports_the_expiry_of_a_certificate_while_it_exists() {
        metrics.update(CACHE, figures(Phase.RUNNING));
        metrics.certificateExpiry(CACHE, Optional.of(new CertificateTimes(Instant.EPOCH, Instant.ofEpochSecond(5))));
        metrics.certificateExpiry(CACHE, Optional.of(new CertificateTimes(Instant.EPOCH, Instant.ofEpochSecond(7))));

        assertThat(lines())
                .contains(
                        "rrs_operator_set_certificate_expiry_timestamp_seconds{namespace=\"shop\",set=\"cache\"} 7.0",
                        "rrs_operator_set_certificate_overdue_timestamp_seconds{namespace=\"shop\",set=\"cache\"} 0.0");

        metrics.forget(CACHE);

        assertThat(registry.scrape()).doesNotContain("certificate");
    }

    @Test
    void a_hibernated_set_is_not_reported_as_blocked() {
        metrics.update(CACHE, figures(Phase.HIBERNATED));

        assertThat(lines())
                .contains(
                        "rrs_operator_set_hibernated{namespace=\"shop\",set=\"cache\"} 1.0",
                        "rrs_operator_set_blocked{namespace=\"shop\",set=\"cache\"} 0.0",
                        "rrs_operator_set_unattended{namespace=\"shop\",set=\"cache\"} 0.0",
                        "rrs_operator_set_master_changes{namespace=\"shop\",set=\"cache\"} 4.0");
    }

    @Test
    void failover_stage_histograms_start_at_zero_and_record_a_completed_failover() {
        String route = "rrs_operator_failover_stage_duration_seconds_bucket{kind=\"failover\",stage=\"route\",le=";
        assertThat(lines()).contains(route + "\"+Inf\"} 0");

        metrics.timed(failoverTo(Optional.of("cache-1")));
        metrics.timed(failoverTo(Optional.empty()));

        assertThat(lines()).contains(route + "\"0.02\"} 0", route + "\"0.05\"} 1", route + "\"+Inf\"} 1");
    }

    private static FailoverTimeline failoverTo(Optional<String> node) {
        List<Span> spans = List.of(new Span(Stage.DETECT, 200), new Span(Stage.ROUTE, 30));
        return new FailoverTimeline(
                2, FailoverKind.FAILOVER, Optional.empty(), node, "", "", Instant.EPOCH, spans, 200);
    }

    @Test
    void a_set_recreated_under_the_same_name_exports_its_own_values() {
        metrics.update(CACHE, figures(Phase.RUNNING));
        metrics.forget(CACHE);

        metrics.update(
                new SetReference("shop", "cache", "uid-2", "RedisReplicaSet"),
                new SetFigures(
                        Phase.CREATING,
                        3,
                        RedisReplicaSetStatus.empty().toBuilder().epoch(1).build()));

        assertThat(lines()).contains("rrs_operator_set_epoch{namespace=\"shop\",set=\"cache\"} 1.0");
    }

    @Test
    void measures_failovers_by_kind_and_outcome() {
        metrics.attemptEnded(
                new FailoverFigures("failover", "completed", Duration.ofMillis(40), Duration.ofMillis(180)));
        metrics.attemptEnded(new FailoverFigures("switchover", "aborted", Duration.ZERO, Duration.ZERO));

        assertThat(lines())
                .contains(
                        "rrs_operator_failovers_total{kind=\"failover\",outcome=\"completed\"} 1.0",
                        "rrs_operator_failovers_total{kind=\"switchover\",outcome=\"aborted\"} 1.0",
                        "rrs_operator_failover_duration_seconds_bucket{kind=\"failover\",le=\"0.1\"} 0",
                        "rrs_operator_failover_duration_seconds_bucket{kind=\"failover\",le=\"0.2\"} 1",
                        "rrs_operator_failover_detection_seconds_bucket{kind=\"failover\",le=\"0.05\"} 1");
        assertThat(registry.scrape()).doesNotContain("failover_duration_seconds_bucket{kind=\"switchover\"");
    }

    @Test
    void measures_reconciles_and_probes() {
        metrics.reconciled("done", Duration.ofMillis(3));
        metrics.probed(false, Duration.ofMillis(300));

        assertThat(lines())
                .contains(
                        "rrs_operator_reconcile_duration_seconds_count{outcome=\"done\"} 1",
                        "rrs_operator_node_probe_duration_seconds_count{outcome=\"failed\"} 1");
    }

    @Test
    void counts_emitted_events_writes_and_dropped_events() {
        metrics.eventEmitted(Reason.MASTER_ELECTED);
        metrics.wrote("status");
        metrics.eventDropped("queue full");
        metrics.leads(true);

        assertThat(lines())
                .contains(
                        "rrs_operator_events_total{reason=\"MasterElected\"} 1.0",
                        "rrs_operator_writes_total{object=\"status\"} 1.0",
                        "rrs_operator_events_dropped_total{why=\"queue full\"} 1.0",
                        "rrs_operator_leader 1.0");
    }

    @Test
    void every_documented_metric_is_exported() {
        metrics.update(CACHE, figures(Phase.RUNNING));
        metrics.certificateExpiry(CACHE, Optional.of(new CertificateTimes(Instant.EPOCH, Instant.EPOCH)));
        metrics.reconciled("failed", Duration.ZERO);
        Set<String> named = Pattern.compile("rrs_operator_\\w+")
                .matcher(new CommittedFile("docs/monitoring.md").text())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());

        assertThat(named).isNotEmpty();
        assertThat(lines().stream().map(line -> line.split("[{ ]", 2)[0])).containsAll(named);
    }

    private static SetFigures figures(Phase phase) {
        RedisReplicaSetStatus status = RedisReplicaSetStatus.empty().toBuilder()
                .epoch(7)
                .readyReplicas(2)
                .failovers(4)
                .condition(SetCondition.of(ConditionType.MASTER_AVAILABLE, true, "MasterServes", "", Instant.EPOCH, 1))
                .build();
        return new SetFigures(phase, 3, status);
    }

    private List<String> lines() {
        return registry.scrape().lines().toList();
    }
}
