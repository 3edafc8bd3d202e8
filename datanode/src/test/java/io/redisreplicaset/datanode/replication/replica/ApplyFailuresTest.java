package io.redisreplicaset.datanode.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ApplyFailuresTest {
    private static final long SECOND = 1_000_000_000L;

    private final ApplyFailures failures = new ApplyFailures();

    @Test
    void the_backoff_starts_after_the_first_failure_and_doubles_up_to_five_minutes() {
        assertThat(failures.failed("could not")).isZero();
        assertThat(failures.failed("could not")).isEqualTo(SECOND);
        assertThat(failures.failed("could not")).isEqualTo(2 * SECOND);
        assertThat(failures.failed("could not")).isEqualTo(4 * SECOND);
        for (int i = 0; i < 10; i++) {
            failures.failed("could not");
        }
        assertThat(failures.failed("could not")).isEqualTo(300 * SECOND);
    }

    @Test
    void a_replication_error_is_reported_until_replication_has_worked_for_ten_minutes() {
        failures.failed("could not apply 'hset'");
        failures.tick(false, 3600 * SECOND);
        failures.tick(true, 4199 * SECOND);
        assertThat(failures.last()).isEqualTo("could not apply 'hset'");

        failures.tick(true, 4200 * SECOND);
        assertThat(failures.last()).isEmpty();
        assertThat(failures.failed("could not apply 'hset'")).isZero();
    }

    @Test
    void a_disconnect_restarts_the_ten_minute_timer_that_clears_a_replication_error() {
        failures.failed("could not apply 'hset'");
        failures.tick(true, 500 * SECOND);
        failures.tick(false, 501 * SECOND);
        failures.tick(true, 1000 * SECOND);
        assertThat(failures.last()).isEqualTo("could not apply 'hset'");
    }

    @Test
    void a_replication_error_is_cleared_by_following_a_new_master_but_not_the_same_master() {
        failures.follows("10.0.0.1:6379");
        failures.failed("could not");
        failures.follows("10.0.0.1:6379");
        assertThat(failures.last()).isEqualTo("could not");
        failures.follows("10.0.0.2:6379");
        assertThat(failures.last()).isEmpty();
    }
}
