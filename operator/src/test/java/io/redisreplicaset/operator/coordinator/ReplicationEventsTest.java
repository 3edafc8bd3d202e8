package io.redisreplicaset.operator.coordinator;

import static io.redisreplicaset.operator.resource.ObservedNodeBuilder.master;
import static io.redisreplicaset.operator.resource.ObservedNodeBuilder.replica;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.resource.ObservedNodeBuilder;
import io.redisreplicaset.operator.resource.ViewFixture;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplicationEventsTest {
    private static List<String> events(ObservedNodeBuilder before, ObservedNodeBuilder after) {
        ObservedSet set = ViewFixture.of(after, replica(1)).view().observed();
        return ReplicationEvents.between(before.status(), after.status(), "cache-0", set).stream()
                .map(event -> event.reason().word() + " " + event.message())
                .toList();
    }

    private static ObservedNodeBuilder attempt(int number) {
        return master(0).served(replica(1).status().nodeId(), number, Instant.EPOCH);
    }

    @Test
    void each_full_sync_attempt_is_reported_once_and_the_third_is_a_warning() {
        assertThat(events(master(0), attempt(1)))
                .containsExactly("FullSyncStarted Full sync of cache-1 from cache-0: BacklogExceeded, attempt 1");
        assertThat(events(attempt(1), attempt(1))).isEmpty();
        assertThat(events(attempt(2), attempt(3)))
                .containsExactly("FullSyncFailing Full sync of cache-1 from cache-0: BacklogExceeded, attempt 3");
    }

    @Test
    void throttling_and_a_failing_disk_backlog_are_reported_when_they_begin() {
        ObservedNodeBuilder troubled = master(0).withBacklog(1, "I/O error", "standby:6379");

        assertThat(events(master(0), troubled))
                .containsExactly(
                        "WritesThrottled cache-0 slows writes so that standby:6379 can keep up",
                        "DiskBacklogFailing cache-0 keeps its replication backlog only in memory: I/O error");
        assertThat(events(troubled, troubled)).isEmpty();
    }

    @Test
    void a_changed_backlog_duration_triggers_no_reconcile() {
        assertThat(StatusDiff.differ(
                        master(0).withBacklog(1, "", "").observed(Instant.EPOCH).status(),
                        master(0)
                                .withBacklog(900, "", "")
                                .observed(Instant.EPOCH)
                                .status()))
                .isFalse();
    }
}
