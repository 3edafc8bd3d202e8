package io.redisreplicaset.operator.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.VerificationSpec;
import io.redisreplicaset.operator.api.VerificationStatus;
import io.redisreplicaset.operator.topology.SetFixture;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VerifyScheduleTest {
    private final VerifySchedule daily = VerifySchedule.NONE.updated(new VerificationSpec("0 4 * * *"));
    private final RedisReplicaSet set = new RedisReplicaSet();

    VerifyScheduleTest() {
        set.setMetadata(new ObjectMetaBuilder()
                .withCreationTimestamp("2026-05-01T12:00:00Z")
                .build());
    }

    @Test
    void the_first_verification_is_due_at_the_first_scheduled_time() {
        assertThat(daily.isDue(set, null, Instant.parse("2026-05-02T03:59:59Z")))
                .isFalse();
        assertThat(daily.isDue(set, null, Instant.parse("2026-05-02T04:00:00Z")))
                .isTrue();
    }

    @Test
    void a_scheduled_time_is_used_once_even_if_the_result_was_inconclusive() {
        Instant finished = Instant.parse("2026-05-09T04:00:00.200Z");
        VerificationStatus last = Comparison.record(
                RedisReplicaSetStatus.empty(), Optional.empty(), Measurement.Failed.lasting("no replica"), finished);

        assertThat(daily.isDue(set, last, finished.plusSeconds(1))).isFalse();
        assertThat(daily.isDue(set, last, Instant.parse("2026-05-10T04:00:00Z")))
                .isTrue();
    }

    private boolean startsAfter(long seconds, SetFixture members) {
        return daily.startsNow(
                set, null, members.view(), Instant.parse("2026-05-02T04:00:00Z").plusSeconds(seconds));
    }

    @Test
    void a_due_verification_waits_ten_minutes_for_a_replica() {
        SetFixture syncing = SetFixture.running(3).with(2, node -> node.synced = false);

        assertThat(startsAfter(0, SetFixture.running(3))).isTrue();
        assertThat(startsAfter(3600, syncing)).as("the master has just started").isFalse();

        syncing.with(0, node -> node.readySince = Optional.of(SetFixture.NOW.minusSeconds(600)));
        assertThat(startsAfter(599, syncing)).isFalse();
        assertThat(startsAfter(600, syncing)).isTrue();
    }

    @Test
    void an_invalid_schedule_is_reported_and_never_due() {
        VerifySchedule invalid = daily.updated(new VerificationSpec("0 25 * * *"));

        assertThat(invalid.problem()).get().asString().contains("spec.verification.schedule", "0 25 * * *");
        assertThat(invalid.isDue(set, null, Instant.parse("2030-01-01T00:00:00Z")))
                .isFalse();
        assertThat(invalid.updated(null).problem()).isEmpty();
    }
}
