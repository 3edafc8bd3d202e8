package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ReplyDeadlineTest {
    private final ReplyDeadline deadline = new ReplyDeadline(10);

    @Test
    void the_deadline_expires_after_the_timeout_unless_a_reply_restarts_it() {
        assertThat(deadline.isExceeded(10, 20)).isFalse();
        assertThat(deadline.isExceeded(20, 20)).isFalse();
        assertThat(deadline.isExceeded(21, 20)).isTrue();

        deadline.restart(21);

        assertThat(deadline.isExceeded(31, 20)).isFalse();
    }

    @Test
    void a_local_process_freeze_does_not_count_as_a_timeout() {
        assertThat(deadline.isExceeded(1_000_000, 20)).isFalse();
    }
}
