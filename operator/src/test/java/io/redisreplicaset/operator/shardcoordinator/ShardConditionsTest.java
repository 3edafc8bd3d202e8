package io.redisreplicaset.operator.shardcoordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SetCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ShardConditionsTest {
    private static final Set<ConditionType> BAD_IF_TRUE = Set.of(
            ConditionType.OBSTRUCTED, ConditionType.STALLED, ConditionType.DATA_LOSS_RISK, ConditionType.DATA_MISMATCH);

    private final FakeShardedSet set = FakeShardedSet.running(3);

    /// The first three exclusions are not problems. The restore and the import summarize their shards themselves.
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"PROGRESSING", "RECONCILING", "PAUSED", "RESTORED", "SOURCE_LINKED"})
    void an_unhealthy_shard_condition_is_shown_on_the_sharded_set_until_the_shard_recovers(ConditionType type) {
        boolean bad = BAD_IF_TRUE.contains(type);
        report(0, type, !bad, "Fine", "fine");
        report(1, type, bad, "Broken", "it broke");

        assertThat(shown(type).status()).isEqualTo(ConditionStatus.of(bad));
        assertThat(shown(type).message()).containsOnlyOnce("catalog-s1: it broke");
        set.statusWrites = 0;
        set.run(SlotLinks.RESYNC_INTERVAL.multipliedBy(2));
        assertThat(set.statusWrites).isZero();

        report(1, type, !bad, "Fine", "fine");

        assertThat(shown(type).status()).isEqualTo(ConditionStatus.of(!bad));
        assertThat(shown(type).message()).doesNotContain("it broke");
    }

    @Test
    void shards_with_the_same_problem_share_one_message() {
        for (int index = 0; index < 3; index++) {
            report(index, ConditionType.STORAGE_READY, false, "DiskFilling", index == 1 ? "90 %" : "85 %");
        }

        assertThat(shown(ConditionType.STORAGE_READY))
                .returns("DiskFilling", SetCondition::reason)
                .returns("catalog-s0, catalog-s2: 85 %; catalog-s1: 90 %", SetCondition::message);
    }

    @Test
    void an_expiring_shard_certificate_is_shown_on_the_sharded_set_although_tls_ready_is_true() {
        report(0, ConditionType.TLS_READY, true, "CertificateInForce", "next year");
        report(1, ConditionType.TLS_READY, true, "CertificateExpiring", "tomorrow");

        assertThat(shown(ConditionType.TLS_READY))
                .returns(ConditionStatus.TRUE, SetCondition::status)
                .returns("catalog-s1: tomorrow", SetCondition::message);
    }

    @Test
    void a_condition_is_removed_when_the_only_shard_that_reports_it_is_scaled_away() {
        report(2, ConditionType.STORAGE_READY, false, "DiskFilling", "85 %");
        set.apply("shards: 2");
        set.runUntil(Phase.RUNNING);

        assertThat(set.status.conditions()).map(SetCondition::type).doesNotContain(ConditionType.STORAGE_READY);
    }

    @Test
    void master_available_stays_true_if_only_a_shard_without_slots_has_no_master() {
        set.masters.stallsCopies = true;
        set.apply("shards: 4");
        report(3, ConditionType.MASTER_AVAILABLE, false, "NoMaster", "starting");
        set.run(Duration.ofSeconds(10));

        assertThat(set.trueConditions()).contains(ConditionType.MASTER_AVAILABLE);
    }

    @Test
    void a_shard_rejected_by_a_quota_sets_obstructed_and_stalled_to_quota_exceeded() {
        set.refusesCreation = true;
        set.apply("shards: 4");

        assertThat(shown(ConditionType.OBSTRUCTED).reason()).isEqualTo("QuotaExceeded");
        assertThat(shown(ConditionType.STALLED).reason()).isEqualTo("QuotaExceeded");
    }

    @Test
    void a_quota_does_not_hide_why_another_shard_is_blocked() {
        set.refusesCreation = true;
        set.apply("shards: 4");

        set.shard(1).report(Phase.BLOCKED);
        set.signalChange();

        assertThat(set.status.phaseReason()).contains("ResourceQuota", "; catalog-s1: ");
    }

    private void report(int index, ConditionType type, boolean holds, String reason, String message) {
        RedisReplicaSet shard = set.shard(index).resource;
        shard.setStatus(shard.getStatus().toBuilder()
                .condition(new SetCondition(type, ConditionStatus.of(holds), reason, message, Instant.EPOCH, 1))
                .build());
        set.signalChange();
    }

    private SetCondition shown(ConditionType type) {
        return set.status.conditions().stream()
                .filter(each -> each.type() == type)
                .findFirst()
                .orElseThrow();
    }
}
