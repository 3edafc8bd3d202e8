package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ReplyDeadlineTest {
    private final ReplyDeadline deadline = new ReplyDeadline(10);

    @Test
    void is_exceeded_after_the_timeout_and_begins_again_with_a_reply() {
        assertThat(deadline.isExceeded(10, 20)).isFalse();
        assertThat(deadline.isExceeded(20, 20)).isFalse();
        assertThat(deadline.isExceeded(21, 20)).isTrue();

        deadline.restart(21);

        assertThat(deadline.isExceeded(31, 20)).isFalse();
    }

    @Test
    void a_pause_of_this_process_is_not_the_silence_of_the_peer() {
        assertThat(deadline.isExceeded(1_000_000, 20)).isFalse();
    }
}
