package io.redisreplicaset.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CpuReportTest {
    private static final RedisReplicaSetStatus EMPTY = RedisReplicaSetStatus.empty();

    @Test
    void the_condition_is_absent_without_a_cpu_limit_and_is_removed_with_it() {
        for (RedisReplicaSetStatus before : List.of(EMPTY, report(EMPTY, throttled()))) {
            assertThat(report(before, ObservedNodeBuilder.master(0)).conditions())
                    .extracting(SetCondition::type)
                    .doesNotContain(ConditionType.CPU_LIMIT_FITS);
        }
    }

    @Test
    void a_limit_that_rarely_throttles_fits_and_causes_no_event() {
        RedisReplicaSetStatus status =
                report(EMPTY, ObservedNodeBuilder.master(0).withCpuLimit(250, false));

        assertThat(condition(status, ConditionType.CPU_LIMIT_FITS).status()).isEqualTo(ConditionStatus.TRUE);
        assertThat(SizeEvents.between(EMPTY, status)).isEmpty();
    }

    @Test
    void a_limit_that_is_too_low_is_reported_with_a_higher_one_to_try() {
        assertThat(condition(report(EMPTY, throttled()), ConditionType.CPU_LIMIT_FITS))
                .returns(ConditionStatus.FALSE, SetCondition::status)
                .returns("CpuThrottled", SetCondition::reason)
                .returns(
                        "The CPU limit of 250m throttles the master, which delays requests by tens of milliseconds."
                                + " Raise spec.resources.limits.cpu, for example to 500m, or remove it",
                        SetCondition::message);
    }

    @Test
    void a_throttled_replica_is_reported_unless_the_master_is_throttled_too() {
        ObservedNodeBuilder replica = ObservedNodeBuilder.replica(1).withCpuLimit(100, true);
        RedisReplicaSetStatus onlyReplica = report(EMPTY, ObservedNodeBuilder.master(0), replica);
        RedisReplicaSetStatus both = report(EMPTY, throttled(), replica);

        assertThat(condition(onlyReplica, ConditionType.CPU_LIMIT_FITS).message())
                .contains("100m throttles the replica cache-1");
        assertThat(condition(both, ConditionType.CPU_LIMIT_FITS).message()).contains("250m throttles the master");
    }

    @Test
    void lasting_throttling_causes_one_event_and_no_further_status_write() {
        RedisReplicaSetStatus first = report(EMPTY, throttled());
        RedisReplicaSetStatus second = report(first, throttled());

        assertThat(SizeEvents.between(EMPTY, first))
                .extracting(Action.Emit::reason)
                .containsExactly(Reason.CPU_THROTTLED);
        assertThat(second).isEqualTo(first);
        assertThat(SizeEvents.between(first, second)).isEmpty();
    }

    @Test
    void the_event_is_not_repeated_after_the_set_briefly_had_no_master() {
        RedisReplicaSetStatus fenced =
                report(report(EMPTY, throttled()), ObservedNodeBuilder.master(0).fenced(2));

        assertThat(SizeEvents.between(fenced, report(fenced, throttled()))).isEmpty();
    }

    @Test
    void a_throttled_set_is_running_and_ready() {
        RedisReplicaSetStatus status = HealthReport.describe(report(EMPTY, throttled()), List.of(), ViewFixture.NOW);

        assertThat(status.phase()).isEqualTo(Phase.RUNNING);
        assertThat(condition(status, ConditionType.READY).status()).isEqualTo(ConditionStatus.TRUE);
        assertThat(condition(status, ConditionType.STALLED).status()).isEqualTo(ConditionStatus.FALSE);
    }

    private static ObservedNodeBuilder throttled() {
        return ObservedNodeBuilder.master(0).withCpuLimit(250, true);
    }

    private static RedisReplicaSetStatus report(RedisReplicaSetStatus before, ObservedNodeBuilder master) {
        return report(before, master, ObservedNodeBuilder.replica(1));
    }

    private static RedisReplicaSetStatus report(
            RedisReplicaSetStatus before, ObservedNodeBuilder master, ObservedNodeBuilder replica) {
        ViewFixture scene = ViewFixture.of(master, replica, ObservedNodeBuilder.replica(2));
        return StatusReport.of(before, scene.view(), scene.step(), 1, "");
    }

    private static SetCondition condition(RedisReplicaSetStatus status, ConditionType type) {
        return status.conditions().stream()
                .filter(condition -> condition.type() == type)
                .findFirst()
                .orElseThrow();
    }
}
