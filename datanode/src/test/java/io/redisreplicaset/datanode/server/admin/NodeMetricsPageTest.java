package io.redisreplicaset.datanode.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.member.Activity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// `docs/metrics.md` lists exactly the metrics that a node exports, with their types.
final class NodeMetricsPageTest {
    private static final Pattern EXPORTED = Pattern.compile("(?m)^# TYPE (rrs_node_\\w+) (\\w+)$");
    private static final Pattern NAME_AND_TYPE = Pattern.compile("(?m)^\\| `rrs_node_\\w+` \\| \\w+ \\|");

    @Test
    void every_metric_is_documented_with_its_type() throws IOException {
        List<String> expected = EXPORTED.matcher(
                        new NodeMetrics(NodeView::starting, () -> new Activity(0, "", 0, "")).scrape())
                .results()
                .map(metric -> "| `%s` | %s |".formatted(metric.group(1), metric.group(2)))
                .toList();

        assertThat(NAME_AND_TYPE
                        .matcher(Files.readString(Path.of("../docs/metrics.md")))
                        .results()
                        .map(MatchResult::group))
                .as("rows of docs/metrics.md: add those not found, with a meaning; remove those not expected")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(expected);
    }
}
