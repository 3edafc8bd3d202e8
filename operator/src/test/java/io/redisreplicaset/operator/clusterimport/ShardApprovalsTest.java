package io.redisreplicaset.operator.clusterimport;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.clusterimport.SourceSurvey.Kind;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.topology.model.SourceReport.Cutover;
import io.redisreplicaset.operator.topology.model.SourceReport.Link;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ShardApprovalsTest extends ImportPlannerFixture {
    private void approveAfterDivergence() {
        shards.put(0, shard("a", Link.DIVERGED, 0, Cutover.NONE));
        shards.put(1, shard("b", Link.DIVERGED, 0, Cutover.NONE));
        assertThat(after(Kind.READ).state()).isEqualTo(SourceState.DIVERGED);
        annotations.put(DesiredSource.REPLACE_DATA, String.valueOf(stored.dataName()));
    }

    @Test
    void an_approval_stays_and_is_repeated_until_every_shard_has_used_it() {
        approveAfterDivergence();
        ImportPlan first = after(Kind.READ);
        assertThat(first.orders()).containsOnlyKeys(0, 1);
        assertThat(first.withdrawal()).isEmpty();

        shards.put(0, following("a", "synced-a"));
        ImportPlan second = after(Kind.READ);
        assertThat(second.orders()).isEqualTo(Map.of(1, List.of("REPLACE", "of-b")));
        assertThat(second.withdrawal()).isEmpty();

        shards.put(1, following("b", "synced-b"));
        assertThat(after(Kind.READ).withdrawal().orElseThrow().event()).isEmpty();
    }

    @Test
    void an_approval_that_comes_with_another_source_is_not_used_on_the_previous_one() {
        approveAfterDivergence();
        assertApprovalWaits(step(Optional.empty()));

        nodes = List.of();
        assertApprovalWaits(after(Kind.READ));

        nodes = List.of(node("other", LOW, 1), B);
        assertApprovalRefused(after(Kind.READ));
        assertApprovalRefused(after(Kind.READ));

        shards.put(0, shard("other", Link.DIVERGED, 0, Cutover.NONE, "of-a"));
        assertThat(after(Kind.READ).orders()).containsOnlyKeys(0, 1);
    }

    @Test
    void a_survey_from_before_the_restart_of_a_source_master_does_not_refuse_an_approval() {
        approveAfterDivergence();
        nodes = List.of(B);
        assertApprovalWaits(after(Kind.READ));

        nodes = List.of(A, B);
        assertThat(after(Kind.READ).approvals()).containsOnlyKeys(0, 1);
    }

    @Test
    void an_approval_is_refused_if_a_source_master_stays_unreachable() {
        approveAfterDivergence();
        nodes = List.of(B);
        now = now.plus(ShardApprovals.MAX_WAIT);

        assertApprovalRefused(after(Kind.READ));
    }

    @Test
    void an_approval_that_was_sent_is_neither_refused_nor_repeated_while_the_source_changes() {
        approveAfterDivergence();
        now = now.plus(ShardApprovals.MAX_WAIT);
        assertThat(after(Kind.READ).approvals()).containsOnlyKeys(0, 1);
        shards.put(1, following("b", "synced-b"));

        nodes = List.of(B);
        assertApprovalWaits(after(Kind.READ));
        nodes = List.of(node("moved", LOW, 1), B);
        assertApprovalWaits(after(Kind.READ));
        assertApprovalWaits(after(Kind.READ));

        shards.put(0, following("moved", "synced-a"));
        assertThat(after(Kind.READ).withdrawal().orElseThrow().event()).isEmpty();
    }

    @Test
    void a_lost_approval_is_refused_if_its_shard_does_not_reconnect() {
        approveAfterDivergence();
        after(Kind.READ);
        shards.put(0, shard("a", Link.DOWN, 0, Cutover.NONE));
        assertApprovalWaits(after(Kind.READ));

        now = now.plus(ShardApprovals.MAX_WAIT);
        assertApprovalRefused(after(Kind.READ));
    }

    @Test
    void an_approval_does_not_delay_the_cancellation_of_another_shards_cutover() {
        List<String> cancel = List.of("CUTOVER", "cancel");
        approveAfterDivergence();
        shards.put(1, shard("b", Link.UP, 0, Cutover.FENCING));
        assertThat(after(Kind.READ).orders()).isEqualTo(Map.of(0, List.of("REPLACE", "of-a"), 1, cancel));

        nodes = List.of(B);
        assertThat(after(Kind.READ).orders()).isEqualTo(Map.of(1, cancel));
    }

    private static void assertApprovalWaits(ImportPlan plan) {
        assertThat(plan.orders()).isEmpty();
        assertThat(plan.withdrawal()).isEmpty();
    }

    private static void assertApprovalRefused(ImportPlan plan) {
        assertThat(plan.orders()).isEmpty();
        assertThat(refusal(plan)).contains("orders-s0 is not linked to a reachable master of spec.source");
    }

    @Test
    void an_approval_that_comes_with_a_forced_cutover_is_refused() {
        approveAfterDivergence();
        request("force:" + stored.dataName());

        ImportPlan plan = after(Kind.READ);
        assertThat(plan.approvals()).isEmpty();
        assertThat(refusal(plan)).contains("a forced cut-over keeps the data");
    }

    @Test
    void a_lost_approval_is_repeated_while_a_safe_cutover_waits_for_it() {
        beginSafely();
        shards.put(0, shard("a", Link.DIVERGED, 0, Cutover.NONE));
        assertThat(after(Kind.CLOSE).message()).contains("replace-data=", "every shard that");
        annotations.put(DesiredSource.REPLACE_DATA, String.valueOf(stored.dataName()));
        assertThat(after(Kind.CLOSE).approvals()).containsOnlyKeys(0);

        assertThat(after(Kind.CLOSE).approvals()).containsOnlyKeys(0);
    }

    @Test
    void a_lost_approval_is_not_repeated_after_a_forced_cutover() {
        approveAfterDivergence();
        assertThat(after(Kind.READ).approvals()).containsOnlyKeys(0, 1);

        request("force:" + stored.dataName());
        for (int round = 0; round < 2; round++) {
            ImportPlan plan = after(Kind.READ);
            assertThat(plan.approvals()).isEmpty();
            assertThat(plan.withdrawal().orElseThrow().annotation()).isEqualTo(DesiredSource.REPLACE_DATA);
        }
    }
}
