package io.redisreplicaset.operator.resource;

import static io.redisreplicaset.operator.resource.ObservedNodeBuilder.master;
import static io.redisreplicaset.operator.resource.ObservedNodeBuilder.replica;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.BacklogStatus;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.FullSyncStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NodeReplicationTest {
    private RedisReplicaSetStatus status = RedisReplicaSetStatus.empty();

    private List<DataNodeStatus> report(ObservedNodeBuilder... nodes) {
        ViewFixture scene = ViewFixture.of(nodes);
        status = StatusReport.of(status, scene.view(), scene.step(), 1, "");
        return status.nodes();
    }

    @Test
    void the_last_full_sync_stays_in_the_status_after_its_upstream_is_gone_or_the_node_is_down() {
        String disk = replica(1).status().nodeId();
        FullSyncStatus sync = new FullSyncStatus("cache-2", "BacklogExceeded", 2, ViewFixture.NOW);

        assertThat(report(
                        master(0).served(disk, 1, Instant.EPOCH),
                        replica(1),
                        replica(2).served(disk, 2, sync.at())))
                .map(DataNodeStatus::lastFullSync)
                .containsExactly(null, sync, null);
        assertThat(report(master(0), replica(1)).getLast().lastFullSync()).isEqualTo(sync);
        assertThat(report(master(0), replica(1).silent()).getLast().lastFullSync())
                .isEqualTo(sync);
    }

    @Test
    void the_reported_backlog_duration_is_rounded_down_and_does_not_flap() {
        assertThat(Stream.of(59, 61, 120, 61, 59, 61, 9000, 700)
                        .map(seconds -> report(master(0).withBacklog(seconds, "", ""))
                                .getFirst()
                                .backlog()))
                .map(BacklogStatus::reachSeconds)
                .containsExactly(0, 0, 60, 60, 0, 0, 3600, 600);
    }

    @Test
    void the_backlog_of_a_replica_is_reported_only_if_it_is_failing() {
        assertThat(report(
                        master(0).withBacklog(0, "", "cache-1"),
                        replica(1).withBacklog(0, "", ""),
                        replica(2).withBacklog(0, "I/O error", "")))
                .map(DataNodeStatus::backlog)
                .containsExactly(new BacklogStatus(0, "", "cache-1"), null, new BacklogStatus(0, "I/O error", ""));
    }
}
