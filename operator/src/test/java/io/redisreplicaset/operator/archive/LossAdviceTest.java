package io.redisreplicaset.operator.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.ArchiveStatus.LossStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LossAdviceTest {
    private static final String BLOCKED = "No majority. To accept data loss, run: kubectl annotate allow-data-loss=3";
    private static final String ADVISED = "No majority. The archive can restore a new set with until.time"
            + " 2027-01-02T12:00:00Z. To accept data loss, run: kubectl annotate allow-data-loss=3";

    @Test
    void only_loss_reports_of_an_archived_set_name_a_time() {
        assertThat(LossAdvice.inEvent(Reason.DATA_LOST, "Writes may be lost", archived()))
                .isEqualTo(
                        "Writes may be lost. The archive can restore a new set with until.time 2027-01-02T12:00:00Z");
        assertThat(LossAdvice.inEvent(Reason.DATA_LOSS_RISK, BLOCKED, archived()))
                .isEqualTo(ADVISED);
        assertThat(LossAdvice.inEvent(Reason.DATA_LOSS_RISK, BLOCKED, RedisReplicaSetStatus.empty()))
                .isEqualTo(BLOCKED);
        assertThat(LossAdvice.inEvent(Reason.PAUSED, BLOCKED, archived())).isEqualTo(BLOCKED);
    }

    @Test
    void a_second_empty_restart_is_reported_with_the_time_before_the_first() {
        assertThat(LossAdvice.inEvent(Reason.DATA_LOST, "Lost", archived(reset("09:00"), reset("11:50"))))
                .endsWith("T11:50:00Z");
        assertThat(LossAdvice.inEvent(Reason.DATA_LOST, "Lost", archived(reset("09:00"), rollback("11:50"))))
                .endsWith("T12:00:00Z");
        assertThat(LossAdvice.toUndo(List.of(reset("09:00"), reset("11:50"), reset("11:55"))))
                .contains(reset("11:50"));
    }

    @Test
    void a_reset_that_a_cut_over_has_undone_does_not_move_the_time_for_the_next_loss() {
        var windows = List.of(
                new ArchiveStatus.WindowStatus(at("08:00"), at("11:20")),
                new ArchiveStatus.WindowStatus(at("11:29"), at("12:00")));
        RedisReplicaSetStatus undone = RedisReplicaSetStatus.empty().toBuilder()
                .archive(new ArchiveStatus("path", "location", 0L, windows, List.of(), List.of(reset("11:20"))))
                .origin(new OriginStatus(OriginKind.CUT_OVER, "restored:6379", "", at("11:30"), null, ""))
                .build();

        assertThat(LossAdvice.inEvent(Reason.DATA_LOST, "Lost", undone)).endsWith("T12:00:00Z");
    }

    @Test
    void a_blocked_set_names_the_time_once_in_its_phase_and_its_condition() {
        RedisReplicaSetStatus blocked = RedisReplicaSetStatus.empty().toBuilder()
                .phase(Phase.BLOCKED)
                .phaseReason(BLOCKED)
                .condition(SetCondition.of(ConditionType.DATA_LOSS_RISK, true, "Risk", BLOCKED, Instant.EPOCH, 1))
                .archive(archive())
                .build();

        RedisReplicaSetStatus advised = LossAdvice.inStatus(LossAdvice.inStatus(blocked));

        assertThat(advised.phaseReason()).isEqualTo(ADVISED);
        assertThat(advised.condition(ConditionType.DATA_LOSS_RISK).map(SetCondition::message))
                .contains(ADVISED);
    }

    @Test
    void a_blocked_sharded_set_names_the_time_only_if_slots_are_not_served() {
        assertThat(LossAdvice.inStatus(sharded(8_192)).phaseReason()).isEqualTo(ADVISED);
        assertThat(LossAdvice.inStatus(sharded(16_384)).phaseReason()).isEqualTo(BLOCKED);
    }

    @Test
    void a_later_rollback_does_not_hide_a_reset_from_a_restore() {
        assertThat(LossAdvice.warnings(List.of(reset("09:00"), rollback("10:30"), rollback("11:00")), Optional.empty()))
                .satisfiesExactly(
                        first -> assertThat(first).contains("restarted empty").endsWith("T09:00:00Z."),
                        second ->
                                assertThat(second).contains("dropped 100 bytes").endsWith("T11:00:00Z."));
    }

    @Test
    void a_restore_does_not_advise_going_back_if_a_cut_over_may_have_undone_the_loss() {
        Instant between = rollback("10:00").restoreTo();

        assertThat(LossAdvice.warnings(List.of(reset("09:00"), rollback("11:00")), Optional.of(between)))
                .satisfiesExactly(
                        first -> assertThat(first)
                                .endsWith("Ignore this if a cut-over before this point has undone the loss."),
                        second -> assertThat(second).doesNotContain("Ignore"));
    }

    @Test
    void a_listed_loss_is_announced_once() {
        ArchiveStatus both = archive(reset("09:00"), rollback("11:00"));

        assertThat(LossAdvice.newlyListed(archive(reset("09:00")), both).orElseThrow())
                .endsWith("restore to 2027-01-02T11:00:00Z");
        assertThat(LossAdvice.newlyListed(both, both)).isEmpty();
        assertThat(LossAdvice.newlyListed(both, archive(rollback("11:00")))).isEmpty();
    }

    @Test
    void losses_pass_through_the_archiver_s_report_which_may_be_of_an_earlier_release() throws IOException {
        String earlier = "{\"loaded\":true,\"windows\":[],\"flushes\":[],\"error\":\"\",\"warning\":\"\"";
        String loss = ",\"losses\":[{\"beforeMillis\":0,\"reset\":true,\"bytes\":7,\"shards\":[1]}]";

        assertThat(ArchiveReport.parse(earlier + "}").lossStatuses()).isEmpty();
        assertThat(ArchiveReport.parse(ArchiveReport.parse(earlier + loss + "}").json())
                        .lossStatuses())
                .containsExactly(new LossStatus(Instant.EPOCH, "Reset", 7, List.of(1)));
    }

    private static RedisShardedSetStatus sharded(int servedSlots) {
        var json = new KubernetesSerialization();
        return json.convertValue(
                Map.of("phase", "Blocked", "phaseReason", BLOCKED, "servedSlots", servedSlots, "archive", archive()),
                RedisShardedSetStatus.class);
    }

    private static RedisReplicaSetStatus archived(LossStatus... losses) {
        return RedisReplicaSetStatus.empty().toBuilder()
                .archive(archive(losses))
                .build();
    }

    private static ArchiveStatus archive(LossStatus... losses) {
        var window = new ArchiveStatus.WindowStatus(at("08:00"), at("12:00"));
        return new ArchiveStatus("path", "location", 0L, List.of(window), List.of(), List.of(losses));
    }

    private static LossStatus reset(String time) {
        return new LossStatus(at(time), LossStatus.RESET, 100, List.of());
    }

    private static LossStatus rollback(String time) {
        return new LossStatus(at(time), LossStatus.ROLLBACK, 100, List.of());
    }

    private static Instant at(String time) {
        return Instant.parse("2027-01-02T" + time + ":00Z");
    }
}
