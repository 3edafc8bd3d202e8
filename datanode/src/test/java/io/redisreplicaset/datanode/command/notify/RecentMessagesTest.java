package io.redisreplicaset.datanode.command.notify;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RecentMessagesTest {
    private final RecentMessages recent = new RecentMessages();

    @Test
    void are_incomplete_for_a_subscriber_that_left_before_this_mastership() {
        assertThat(recent.areAllSince(100)).isFalse();

        recent.keepFrom(100, 0);

        assertThat(recent.areAllSince(100)).isTrue();
        assertThat(recent.areAllSince(99)).isFalse();
    }

    @Test
    void are_forgotten_after_a_while() {
        recent.keepFrom(100, 0);
        recent.add(false, new byte[1], new byte[1]);
        recent.expire(RecentMessages.KEPT_NANOS - 1);
        assertThat(recent.all()).hasSize(1);

        recent.expire(RecentMessages.KEPT_NANOS);

        assertThat(recent.areAllSince(100)).isFalse();
    }

    @Test
    void are_all_dropped_when_one_exceeds_the_limit() {
        recent.keepFrom(100, 0);

        recent.add(false, new byte[1], new byte[(int) RecentMessages.MAX_BYTES]);
        recent.add(false, new byte[1], new byte[1]);

        assertThat(recent.areAllSince(100)).isFalse();
        assertThat(recent.all()).isEmpty();
    }
}
