package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;

final class LimitReportTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final LimitReport report = node.core.memoryLimits().report();
    private final Client client = node.client().client();

    @Test
    void each_kind_of_event_is_logged_once_per_second() {
        for (int second = 1; second <= 2; second++) {
            for (int retry = 0; retry < 3; retry++) {
                report.refused(client, "OOM too large");
                report.abandoned(client);
                report.quorumTimedOut(client, "NOQUORUM too slow");
            }

            assertThat(node.logged)
                    .filteredOn(line -> line.contains("OOM too large"))
                    .hasSize(second);
            assertThat(node.logged)
                    .filteredOn(line -> line.contains("did not run"))
                    .hasSize(second);
            assertThat(node.logged)
                    .filteredOn(line -> line.contains("NOQUORUM"))
                    .hasSize(second);
            node.advanceTime(1000);
        }
    }
}
