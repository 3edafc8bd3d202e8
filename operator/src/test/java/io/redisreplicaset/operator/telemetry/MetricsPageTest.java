package io.redisreplicaset.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RestoreTestStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.CertificateTimes;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.FailoverFigures;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.SetFigures;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The operator's table in `docs/metrics.md` is generated from what it exports.
final class MetricsPageTest {
    private static final String SOURCE =
            "operator/src/main/java/io/redisreplicaset/operator/telemetry/OperatorMetrics.java";
    private static final String HEADER = "| metric | type | labels | meaning |\n|---|---|---|---|\n";

    private final PrometheusMeterRegistry registry = withEveryMetric();

    /// Records a value for every metric, because many are registered only on first use.
    private static PrometheusMeterRegistry withEveryMetric() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        OperatorMetrics metrics = new OperatorMetrics(registry);
        SetReference set = new SetReference("shop", "cache", "uid", "RedisReplicaSet");
        Duration some = Duration.ofMillis(1);
        metrics.update(set, new SetFigures(Phase.RUNNING, 3, RedisReplicaSetStatus.empty()));
        metrics.certificateExpiry(set, Optional.of(new CertificateTimes(Instant.EPOCH, Instant.EPOCH)));
        metrics.shardedSets().update(SpecYaml.shardedSet("orders", "shards: 3"));
        metrics.updateBackups(set, Optional.of(Instant.EPOCH), Optional.empty());
        metrics.updateArchive(set, true, Optional.of(Instant.EPOCH));
        metrics.restoreTests().update(set, RestoreTestStatus.EMPTY, Optional.empty());
        metrics.attemptEnded(new FailoverFigures("failover", "completed", some, some));
        metrics.reconciled("done", some);
        metrics.probed(true, some);
        metrics.wrote("status");
        metrics.eventDropped("queue full");
        return registry;
    }

    @Test
    void the_metrics_page_matches_the_exported_metrics() {
        String rows = registry.getMeters().stream()
                .map(meter -> row(meter.getId()))
                .distinct()
                .sorted()
                .collect(Collectors.joining());

        new CommittedFile("docs/metrics.md").mustEndWithTable(HEADER, rows, MetricsPageTest.class);
    }

    @Test
    void every_metric_name_in_the_source_code_is_exported() {
        assertThat(Pattern.compile("rrs_operator_\\w+")
                        .matcher(new CommittedFile(SOURCE).text())
                        .results())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(registry.scrape())
                        .withFailMessage("withEveryMetric() does not bring about %s", name.group())
                        .contains("# TYPE " + name.group() + " "));
    }

    private String row(Meter.Id id) {
        String plain = id.getConventionName(registry.config().namingConvention());
        String name = id.getType() == Meter.Type.COUNTER ? plain + "_total" : plain;
        String type = registry.scrape()
                .lines()
                .filter(line -> line.startsWith("# TYPE " + name + " "))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .findFirst()
                .orElseThrow();
        String labels = id.getTags().stream().map(Tag::getKey).collect(Collectors.joining(", "));
        return "| `%s` | %s | %s | %s |\n".formatted(name, type, labels, id.getDescription());
    }
}
