package io.redisreplicaset.operator.shardcoordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.topology.NodeFixture;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShardLossTest {
    private static final Duration A_WHILE = Duration.ofSeconds(10);
    private static final String VOLUMES = "template: {persistence: {enabled: true, size: 1Gi}}";

    private final FakeShardedSet set = new FakeShardedSet();

    private void start(String spec) {
        set.apply(spec);
        set.runUntil(Phase.RUNNING);
    }

    private void deleteWithVolumes(int shard) {
        set.shards.remove(shard);
        set.signalChange();
        set.run(A_WHILE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_shard_that_lost_its_volumes_serves_its_slots_again_only_with_allow_data_loss(boolean isStatusLost) {
        start("shards: 2, " + VOLUMES);
        if (isStatusLost) {
            set.status = RedisShardedSetStatus.EMPTY;
        }

        deleteWithVolumes(1);

        assertThat(set.status.phase()).isEqualTo(Phase.BLOCKED);
        assertThat(set.status.phaseReason())
                .contains("catalog-s1 lacks the data of 8192 slots")
                .endsWith(
                        "kubectl -n shop annotate --overwrite rrsharded catalog redisreplicaset.io/allow-data-loss=1");
        assertThat(set.trueConditions()).contains(ConditionType.STALLED);
        assertThat(set.status.servedSlots()).isEqualTo(8192);
        assertThat(set.events).doesNotContain(Reason.DATA_LOST);

        set.conflicts = 3;
        set.annotate(IntentReader.ALLOW_DATA_LOSS, "1");
        set.runUntil(Phase.RUNNING);

        assertReportedOnce("catalog-s1 lacks the data of 8192 slots");
        assertThat(set.events).containsOnlyOnce(Reason.REPLICATED_DATA_LOST);
        assertThat(set.resource().getMetadata().getAnnotations()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "2", "yes"})
    void allow_data_loss_with_the_wrong_value_leaves_the_sharded_set_blocked(String value) {
        start("shards: 2, " + VOLUMES);
        deleteWithVolumes(1);

        set.annotate(IntentReader.ALLOW_DATA_LOSS, value);
        set.run(A_WHILE);

        assertThat(set.status.phase()).isEqualTo(Phase.BLOCKED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"999", "yes"})
    void the_status_reports_that_a_wrong_allow_data_loss_value_is_ignored(String value) {
        start("shards: 2, " + VOLUMES);
        deleteWithVolumes(1);

        set.annotate(IntentReader.ALLOW_DATA_LOSS, value);
        set.run(A_WHILE);

        assertThat(set.status.phaseReason()).contains("allow-data-loss is ignored: expected 1, got '" + value + "'");
    }

    @Test
    void approving_data_loss_on_a_blocked_shard_also_restores_its_slots() {
        start("shards: 2, " + VOLUMES);
        deleteWithVolumes(1);

        approveElection(1, Instant.EPOCH);

        assertThat(set.status.phase()).isEqualTo(Phase.RUNNING);
        assertReportedOnce("catalog-s1 lacks the data of 8192 slots");
    }

    @Test
    void approving_data_loss_on_one_shard_leaves_another_shard_blocked() {
        start("shards: 3, " + VOLUMES);
        deleteWithVolumes(1);
        deleteWithVolumes(2);

        approveElection(1, Instant.EPOCH);

        assertThat(set.status.phase()).isEqualTo(Phase.BLOCKED);
        assertThat(set.status.phaseReason()).contains("catalog-s2 lacks").doesNotContain("catalog-s1 lacks");
    }

    @Test
    void a_data_loss_approval_in_the_restored_status_of_a_shard_is_ignored() {
        start("shards: 2, " + VOLUMES);
        deleteWithVolumes(1);

        approveElection(1, Instant.EPOCH.plusSeconds(1));

        assertThat(set.status.phase()).isEqualTo(Phase.BLOCKED);
    }

    /// The election takes place at [Instant#EPOCH].
    private void approveElection(int shard, Instant shardCreatedAt) {
        set.shard(shard).resource.getMetadata().setCreationTimestamp(shardCreatedAt.toString());
        set.shard(shard).loseWrites("allow-data-loss: 1");
        set.signalChange();
        set.run(A_WHILE);
    }

    @Test
    void a_shard_that_lost_its_volumes_stays_blocked_after_it_elects_a_master() {
        start("shards: 2, " + VOLUMES);
        deleteWithVolumes(1);

        set.shard(1).loseWrites("all data nodes were killed");
        set.run(A_WHILE);

        assertThat(set.status.phase()).isEqualTo(Phase.BLOCKED);
    }

    @Test
    void a_deleted_shard_without_persistence_restarts_empty_and_reports_the_data_loss() {
        start("shards: 2");

        deleteWithVolumes(1);

        assertThat(set.status.phase()).isEqualTo(Phase.RUNNING);
        assertReportedOnce("catalog-s1 lacks the data of 8192 slots");
    }

    @Test
    void data_loss_in_a_failover_is_reported_once_despite_restarts_and_later_slot_assignments() {
        start("shards: 2, " + VOLUMES);

        set.shard(1).loseWrites("all data nodes were killed");
        set.signalChange();
        set.restartOperator();
        set.shard(0).failOver(false);
        set.runUntil(Phase.RUNNING);
        start("shards: 3, " + VOLUMES);

        assertReportedOnce("catalog-s1: all data nodes were killed");
    }

    @Test
    void data_loss_in_an_async_failover_is_reported_even_while_another_shard_is_down() {
        start("shards: 2");
        set.shard(0).fixture.with(0, NodeFixture::silent);

        set.shard(1).loseUnreplicatedWrites("the master was killed");
        set.signalChange();
        set.restartOperator();
        set.run(A_WHILE);

        assertReportedOnce("catalog-s1: the master was killed");
        assertThat(set.events).doesNotContain(Reason.REPLICATED_DATA_LOST);
        assertThat(set.status.term()).isOne();
    }

    @Test
    void no_data_loss_is_reported_for_a_deleted_shard_without_slots() {
        start("shards: 1, " + VOLUMES);
        set.masters.stallsCopies = true;
        set.apply("shards: 2, " + VOLUMES);
        set.run(A_WHILE);

        deleteWithVolumes(1);
        set.shard(1).loseWrites("all data nodes were killed");
        set.masters.stallsCopies = false;
        set.runUntil(Phase.RUNNING);

        assertThat(set.events).doesNotContain(Reason.DATA_LOST);
    }

    @Test
    void no_data_loss_is_reported_for_a_shard_recreated_on_its_volumes() {
        start("shards: 2, " + VOLUMES);

        set.shard(1).resource.getMetadata().setUid("another");
        set.shard(1).failOver(false);
        set.signalChange();
        set.runUntil(Phase.RUNNING);

        assertThat(set.status.term()).isEqualTo(2);
        assertThat(set.events).doesNotContain(Reason.DATA_LOST);
    }

    private void assertReportedOnce(String how) {
        assertThat(set.events).containsOnlyOnce(Reason.DATA_LOST);
        assertThat(set.status).extracting("lastDataLoss.how").isEqualTo(how);
    }

    @Test
    void allow_data_loss_on_a_healthy_set_does_not_approve_a_later_loss() {
        start("shards: 2, " + VOLUMES);
        set.annotate(IntentReader.ALLOW_DATA_LOSS, "1");
        set.run(A_WHILE);

        deleteWithVolumes(1);

        assertThat(set.status.phase()).isEqualTo(Phase.BLOCKED);
    }
}
