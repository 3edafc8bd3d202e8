package io.redisreplicaset.datanode.engine.limits;

import static io.redisreplicaset.datanode.engine.limits.DefragBackoff.BACKOFF_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DefragBackoffTest {
    private static final long FULL_BYTES = 100 << 20;

    private final DefragBackoff backoff = new DefragBackoff(0);

    @Test
    void a_pass_that_frees_nothing_delays_the_next_one() {
        backoff.passBegan(FULL_BYTES);
        backoff.observe(FULL_BYTES - 65_536); // such as an expired key

        assertThat(backoff.allowsPass(FULL_BYTES, 0)).isFalse();
        assertThat(backoff.allowsPass(FULL_BYTES, BACKOFF_NANOS - 1)).isFalse();
        assertThat(backoff.allowsPass(FULL_BYTES, BACKOFF_NANOS)).isTrue();
    }

    @Test
    void a_pass_that_frees_a_little_is_repeated_at_once() {
        backoff.passBegan(FULL_BYTES);

        assertThat(backoff.allowsPass(FULL_BYTES - 65_536, 0)).isTrue();
    }

    @Test
    void a_successful_pass_delays_nothing_although_writes_have_filled_the_store_again() {
        backoff.passBegan(FULL_BYTES);
        backoff.observe(FULL_BYTES / 2);
        backoff.observe(FULL_BYTES);

        assertThat(backoff.allowsPass(FULL_BYTES, 0)).isTrue();
    }
}
