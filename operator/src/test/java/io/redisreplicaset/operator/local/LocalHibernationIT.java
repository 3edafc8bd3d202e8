package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Hibernation with durability Async, where only the shutdown order of the data nodes preserves the last writes.
final class LocalHibernationIT {
    private static String spec(boolean hibernated) {
        return RunningSet.spec(3, "persistence: {enabled: true, size: 1Gi}", "hibernated: " + hibernated);
    }

    @Test
    void a_set_that_hibernates_under_a_writer_loses_nothing(@TempDir Path directory)
            throws IOException, InterruptedException, StatusMap.MissingField {
        RunningSet set = RunningSet.start(directory, spec(false));
        Writer writer = new Writer(set.port(), "kept");
        try {
            set.awaitHealthy(3).awaitThat("writes", () -> writer.accepted() > 100);
            assertThat(TestNodeClient.status(set.nodePort(set.master()), set.password())
                            .integer("diskBytes"))
                    .isPositive();

            set.save(spec(true));
            set.awaitThat("hibernation", () -> set.status().phase() == Phase.HIBERNATED);
            assertThat(set.nodePids()).isEmpty();
            set.save(spec(false));
            set.awaitHealthy(3);

            assertThat(writer.lost()).isEmpty();
            assertThat(set.status().lastDataLoss()).isNull();
        } finally {
            writer.stop();
            set.stop();
        }
    }
}
