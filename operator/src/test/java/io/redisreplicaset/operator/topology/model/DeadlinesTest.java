package io.redisreplicaset.operator.topology.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Checks the relations that must hold between the timeouts, whatever their values.
final class DeadlinesTest {
    @Test
    void the_command_timeout_is_shorter_than_the_retry_interval() {
        assertThat(Deadlines.COMMAND).isLessThan(Deadlines.COMMAND_RETRY);
    }

    @Test
    void the_election_timeout_allows_several_command_retries() {
        assertThat(Deadlines.COMMAND_RETRY.multipliedBy(4)).isLessThan(Deadlines.ATTEMPT);
    }

    @Test
    void the_switchover_write_pause_ends_before_the_election_timeout() {
        assertThat(Deadlines.LATE_SWITCHOVER).isBetween(Deadlines.SWITCHOVER, Deadlines.ATTEMPT.minusSeconds(2));
        assertThat(Deadlines.SWITCHOVER_POLL).isLessThan(Deadlines.COMMAND);
    }

    @Test
    void the_failure_backoff_is_bounded() {
        assertThat(Deadlines.BACKOFF).isLessThan(Deadlines.BACKOFF_MAX);
        assertThat(Deadlines.BACKOFF_MAX).isLessThanOrEqualTo(Deadlines.ATTEMPT);
    }
}
