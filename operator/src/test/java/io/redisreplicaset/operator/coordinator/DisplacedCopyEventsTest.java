package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.ReplicationReport.DisplacedCopy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DisplacedCopyEventsTest {
    private static final DisplacedCopy KEPT = new DisplacedCopy("displaced-3-150.rdb", 3);

    private final DisplacedCopyEvents events = new DisplacedCopyEvents();

    private List<String> messages(DisplacedCopy copy, Optional<DataLoss> loss) {
        return events.observe("cache-1", List.of(copy), loss).stream()
                .map(Action.Emit::message)
                .toList();
    }

    private static Optional<DataLoss> lossIn(long epoch) {
        return Optional.of(new DataLoss(epoch, DataLoss.APPROVED, Instant.EPOCH, epoch));
    }

    @Test
    void a_copy_from_before_a_loss_is_named_once() {
        assertThat(messages(KEPT, lossIn(4)))
                .singleElement()
                .asString()
                .startsWith("cache-1 has kept displaced-3-150.rdb");
        assertThat(messages(KEPT, lossIn(4))).isEmpty();
        assertThat(messages(KEPT, lossIn(5))).isEmpty();
    }

    @Test
    void an_aof_that_had_no_manifest_is_named_before_any_loss() {
        assertThat(messages(new DisplacedCopy("displaced-0-0.aof", 0), Optional.empty()))
                .singleElement()
                .asString()
                .contains("displaced-0-0.aof", "no manifest");
    }

    @Test
    void a_copy_raises_no_alarm_until_a_later_loss_is_recorded() {
        assertThat(messages(KEPT, Optional.empty())).isEmpty();
        assertThat(messages(KEPT, lossIn(3))).isEmpty();

        assertThat(messages(KEPT, lossIn(4))).hasSize(1);
    }
}
