package io.redisreplicaset.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

final class EventRateLimiterTest {
    private static final Instant NOON = Instant.parse("2026-11-25T12:00:00Z");
    private static final SetReference CACHE = new SetReference("shop", "cache", "uid-1", "RedisReplicaSet");
    private static final SetReference ORDERS = new SetReference("shop", "orders", "uid-2", "RedisReplicaSet");

    private final EventRateLimiter budget = new EventRateLimiter();

    @Test
    void allows_a_burst_and_then_one_event_per_refill() {
        assertThat(spend(CACHE, NOON)).isEqualTo(EventRateLimiter.BURST);
        assertThat(spend(CACHE, NOON)).isZero();
        assertThat(spend(CACHE, NOON.plus(EventRateLimiter.REFILL.multipliedBy(3))))
                .isEqualTo(3);
    }

    @Test
    void each_set_has_its_own_rate_limit() {
        spend(CACHE, NOON);

        assertThat(budget.allows(ORDERS, NOON)).isTrue();
    }

    @Test
    void unused_tokens_are_capped_at_the_burst_size() {
        budget.allows(CACHE, NOON);

        assertThat(spend(CACHE, NOON.plusSeconds(86_400))).isEqualTo(EventRateLimiter.BURST);
    }

    private int spend(SetReference set, Instant now) {
        int allowed = 0;
        while (budget.allows(set, now)) {
            allowed++;
        }
        return allowed;
    }
}
