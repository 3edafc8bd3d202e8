package io.redisreplicaset.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class RepeatLimitTest {
    private Instant now = Instant.EPOCH;
    private final RepeatLimit limit = new RepeatLimit(() -> now);

    @Test
    void a_repeated_message_of_a_set_is_allowed_once_per_interval() {
        assertThat(limit.allows(set("shop"), "denied")).isTrue();
        now = now.plus(RepeatLimit.INTERVAL).minusMillis(1);

        assertThat(limit.allows(set("shop"), "denied")).isFalse();
        assertThat(limit.allows(set("shop"), "timed out")).isTrue();
        assertThat(limit.allows(set("staging"), "denied")).isTrue();

        now = now.plusMillis(1);
        assertThat(limit.allows(set("shop"), "denied")).isTrue();
    }

    @Test
    void a_full_message_cache_evicts_its_oldest_entry_first() {
        for (int each = 0; each <= RepeatLimit.MAX_REMEMBERED; each++) {
            limit.allows(set("shop"), "failure " + each);
        }

        assertThat(limit.allows(set("shop"), "failure 1")).isFalse();
        assertThat(limit.allows(set("shop"), "failure 0")).isTrue();
    }

    private static SetReference set(String namespace) {
        RedisReplicaSet set = new RedisReplicaSet();
        set.getMetadata().setNamespace(namespace);
        set.getMetadata().setName("cache");
        set.getMetadata().setUid(namespace);
        return SetReference.of(set);
    }
}
