package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpecBuilder;
import io.redisreplicaset.operator.reconcile.Takeover;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;

final class LeaseRuleTest {
    private final LeaseRule rule = new LeaseRule("me");

    @Test
    void a_lease_that_is_released_or_held_by_the_same_pod_is_acquired_immediately() {
        assertThat(rule.claim(lease("", 0), Takeover.AT_EXPIRY, at(0))).isPresent();
        assertThat(rule.claim(lease("me", 0), Takeover.AT_EXPIRY, at(0))).isPresent();
    }

    @Test
    void an_unrenewed_lease_is_taken_over_after_2_seconds_if_urgent_and_otherwise_at_expiry() {
        assertThat(rule.claim(lease("other", 0), Takeover.IF_SILENT, at(0))).isEmpty();
        assertThat(rule.claim(lease("other", 0), Takeover.IF_SILENT, at(1_999))).isEmpty();
        assertThat(rule.claim(lease("other", 0), Takeover.IF_SILENT, at(2_000))).isPresent();
        assertThat(rule.claim(lease("other", 0), Takeover.AT_EXPIRY, at(7_999))).isEmpty();
        assertThat(rule.claim(lease("other", 0), Takeover.AT_EXPIRY, at(8_000))).isPresent();
    }

    @Test
    void a_renewed_lease_is_respected_despite_clock_skew_unless_a_failover_is_overdue() {
        for (int second = 0; second < 20; second++) {
            assertThat(rule.claim(lease("other", -second), Takeover.IF_SILENT, at(second * 1_000L)))
                    .isEmpty();
        }
        assertThat(rule.claim(lease("other", 1), Takeover.NOW, at(20_000))).isPresent();
    }

    @Test
    void a_deposed_leader_does_not_take_the_lease_straight_back() {
        rule.wrote(lease("me", 0));

        assertThat(rule.claim(lease("other", 1), Takeover.NOW, at(0))).isEmpty();
        assertThat(rule.claim(lease("other", 2), Takeover.NOW, at(9_999))).isEmpty();
        assertThat(rule.claim(lease("other", 3), Takeover.NOW, at(10_000))).isPresent();
    }

    private static LeaseSpec lease(String holder, long renewedAtSecond) {
        return new LeaseSpecBuilder()
                .withHolderIdentity(holder)
                .withLeaseDurationSeconds(8)
                .withRenewTime(ZonedDateTime.ofInstant(Instant.ofEpochSecond(renewedAtSecond), ZoneOffset.UTC))
                .build();
    }

    private static Instant at(long millis) {
        return Instant.EPOCH.plus(Duration.ofDays(400)).plusMillis(millis);
    }
}
