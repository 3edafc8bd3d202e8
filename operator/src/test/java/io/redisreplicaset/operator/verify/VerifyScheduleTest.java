package io.redisreplicaset.operator.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.VerificationSpec;
import io.redisreplicaset.operator.api.VerificationStatus;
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
        VerificationStatus last =
                Comparison.record(null, Optional.empty(), Measurement.Failed.lasting("no replica"), finished);

        assertThat(daily.isDue(set, last, finished.plusSeconds(1))).isFalse();
        assertThat(daily.isDue(set, last, Instant.parse("2026-05-10T04:00:00Z")))
                .isTrue();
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
