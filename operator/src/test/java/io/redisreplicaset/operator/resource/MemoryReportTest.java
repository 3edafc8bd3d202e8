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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemoryReportTest {
    private static final RedisReplicaSetStatus EMPTY = RedisReplicaSetStatus.empty();

    @Test
    void a_capped_maxmemory_is_reported_with_both_values_and_the_memory_limit_that_it_needs() {
        assertThat(condition(report(EMPTY, capped()), ConditionType.MAX_MEMORY_FITS))
                .returns(ConditionStatus.FALSE, SetCondition::status)
                .returns(
                        "maxmemory is configured as 200 MiB, but the memory limit of 256 MiB caps it at 80 MiB. Raise"
                                + " spec.resources.limits.memory to 400Mi to hold 200 MiB, or lower or remove maxmemory"
                                + " in spec.config",
                        SetCondition::message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            720 | 0   | 1024 | Raise spec.resources.limits.memory to 1456Mi to hold 1080 MiB.
            770 | 0   | 1024 | Raise spec.resources.limits.memory to 1486Mi to hold 1155 MiB.
            112 | 0   | 256  | Raise spec.resources.limits.memory to 317Mi to hold 168 MiB.
            112 | 201 | 256  | Raise spec.resources.limits.memory to 354Mi to hold 201 MiB.
            80  | 201 | 256  | Raise spec.resources.limits.memory to 402Mi to hold 201 MiB.
            100 | 100 | 1024 | Raise maxmemory in spec.config, for example to 150mb.
            256 | 256 | 0    | Raise maxmemory in spec.config, for example to 384mb.
            80  | 80  | 256  | for example to 120mb, and spec.resources.limits.memory to 304Mi.
            720 | 0   | 0    | Use machines with 1456 MiB for each data node to hold 1080 MiB.
            40000 | 0 | 48100 | Raise spec.resources.limits.memory to 59083Mi to hold 49152 MiB.
            49152 | 0 | 65536 | No data node holds more: spread the keys over more shards
            """)
    void a_set_at_maxmemory_reports_which_setting_limits_its_memory(
            long maxMib, long configuredMib, long limitMib, String remedy) {
        ObservedNodeBuilder master = ObservedNodeBuilder.master(0)
                .withMemory(maxMib, configuredMib, limitMib)
                .full();

        assertThat(condition(report(EMPTY, master), ConditionType.MEMORY_AVAILABLE)
                        .message())
                .contains(remedy, "delete keys", "maxmemory-policy");
    }

    @Test
    void a_set_at_a_capped_maxmemory_is_healthy_for_gitops_tools() {
        RedisReplicaSetStatus status =
                HealthReport.describe(report(EMPTY, capped().full()), List.of(), ViewFixture.NOW);

        assertThat(status.phase()).isEqualTo(Phase.DEGRADED);
        assertThat(status.phaseReason()).isEqualTo("3 of 3 nodes serve; memory is full");
        assertThat(condition(status, ConditionType.READY).status()).isEqualTo(ConditionStatus.TRUE);
        assertThat(condition(status, ConditionType.STALLED).status()).isEqualTo(ConditionStatus.FALSE);
        assertThat(condition(status, ConditionType.RECONCILING).status()).isEqualTo(ConditionStatus.FALSE);
    }

    @Test
    void a_set_that_stays_at_maxmemory_causes_no_further_status_write_or_event() {
        RedisReplicaSetStatus first = report(EMPTY, capped().using(80).full());
        RedisReplicaSetStatus second = report(first, capped().using(81).full());

        assertThat(SizeEvents.between(EMPTY, first))
                .extracting(Action.Emit::reason)
                .containsExactly(Reason.MAX_MEMORY_CAPPED, Reason.MEMORY_FULL);
        assertThat(second).isEqualTo(first);
        assertThat(SizeEvents.between(first, second)).isEmpty();
    }

    @Test
    void the_suggested_memory_limit_clears_the_full_and_capped_conditions() {
        RedisReplicaSetStatus status = report(
                report(EMPTY, capped().full()), ObservedNodeBuilder.master(0).withMemory(200, 200, 400));

        assertThat(condition(status, ConditionType.MAX_MEMORY_FITS).status()).isEqualTo(ConditionStatus.TRUE);
        assertThat(condition(status, ConditionType.MEMORY_AVAILABLE).status()).isEqualTo(ConditionStatus.TRUE);
    }

    @Test
    void memory_events_are_not_repeated_after_the_set_briefly_had_no_master() {
        RedisReplicaSetStatus fenced = report(report(EMPTY, capped().full()), capped().fenced(2));

        assertThat(SizeEvents.between(fenced, report(fenced, capped().full()))).isEmpty();
    }

    @Test
    void a_master_of_an_earlier_release_gets_no_memory_conditions() {
        assertThat(report(report(EMPTY, capped()), ObservedNodeBuilder.master(0))
                        .conditions())
                .extracting(SetCondition::type)
                .doesNotContain(ConditionType.MEMORY_AVAILABLE, ConditionType.MAX_MEMORY_FITS);
    }

    @Test
    void the_error_of_a_full_sync_that_exceeds_memory_is_reported() {
        String error = "could not load the full sync from its master: the data needs about 286.1 MB";
        ViewFixture scene = ViewFixture.of(
                capped(),
                ObservedNodeBuilder.replica(1),
                ObservedNodeBuilder.replica(2).inFullSync().failing(error));

        RedisReplicaSetStatus status = StatusReport.of(EMPTY, scene.view(), scene.step(), 1, "");

        assertThat(status.phaseReason()).contains("cache-2 " + error);
        assertThat(condition(status, ConditionType.REPLICATION_HEALTHY).message())
                .contains(error);
    }

    private static ObservedNodeBuilder capped() {
        return ObservedNodeBuilder.master(0).withMemory(80, 200, 256);
    }

    private static RedisReplicaSetStatus report(RedisReplicaSetStatus before, ObservedNodeBuilder master) {
        ViewFixture scene = ViewFixture.of(master, ObservedNodeBuilder.replica(1), ObservedNodeBuilder.replica(2));
        return StatusReport.of(before, scene.view(), scene.step(), 1, "");
    }

    private static SetCondition condition(RedisReplicaSetStatus status, ConditionType type) {
        return status.conditions().stream()
                .filter(condition -> condition.type() == type)
                .findFirst()
                .orElseThrow();
    }
}
