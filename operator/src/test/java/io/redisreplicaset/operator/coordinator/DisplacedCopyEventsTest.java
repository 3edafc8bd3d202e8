package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DisplacedCopyEventsTest {
    private static final ReplicationReport KEPT = new ReplicationReport(
            List.of(), Optional.empty(), List.of(new ReplicationReport.DisplacedCopy("displaced-3-150.rdb", 3)));

    private static List<Action.Emit> events(ReplicationReport before, Optional<DataLoss> loss) {
        return DisplacedCopyEvents.between(before, KEPT, "cache-1", loss);
    }

    private static Optional<DataLoss> lossIn(long epoch) {
        return Optional.of(new DataLoss(epoch, DataLoss.APPROVED, Instant.EPOCH, epoch));
    }

    @Test
    void a_copy_from_before_a_loss_is_named_once() {
        assertThat(events(ReplicationReport.NONE, lossIn(4)))
                .singleElement()
                .extracting(Action.Emit::message)
                .asString()
                .startsWith("cache-1 has kept displaced-3-150.rdb");
        assertThat(events(KEPT, lossIn(4))).isEmpty();
    }

    @Test
    void an_aof_that_had_no_manifest_is_named_before_any_loss() {
        var report = new ReplicationReport(
                List.of(), Optional.empty(), List.of(new ReplicationReport.DisplacedCopy("displaced-0-0.aof", 0)));

        assertThat(DisplacedCopyEvents.between(ReplicationReport.NONE, report, "cache-1", Optional.empty()))
                .singleElement()
                .extracting(Action.Emit::message)
                .asString()
                .contains("displaced-0-0.aof", "no manifest");
    }

    @Test
    void a_copy_that_no_loss_followed_raises_no_alarm() {
        assertThat(events(ReplicationReport.NONE, Optional.empty())).isEmpty();
        assertThat(events(ReplicationReport.NONE, lossIn(3))).isEmpty();
    }
}
