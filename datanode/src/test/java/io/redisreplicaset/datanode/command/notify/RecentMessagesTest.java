package io.redisreplicaset.datanode.command.notify;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RecentMessagesTest {
    private final RecentMessages recent = new RecentMessages();

    @Test
    void the_pubsub_history_is_reported_incomplete_for_offsets_before_recording_began() {
        assertThat(recent.areAllSince(100)).isFalse();

        recent.keepFrom(100, 0);

        assertThat(recent.areAllSince(100)).isTrue();
        assertThat(recent.areAllSince(99)).isFalse();
    }

    @Test
    void messages_expire_after_the_retention_time() {
        recent.keepFrom(100, 0);
        recent.add(false, new byte[1], new byte[1]);
        recent.expire(RecentMessages.KEPT_NANOS - 1);
        assertThat(recent.all()).hasSize(1);

        recent.expire(RecentMessages.KEPT_NANOS);

        assertThat(recent.areAllSince(100)).isFalse();
    }

    @Test
    void an_oversized_message_clears_the_history() {
        recent.keepFrom(100, 0);

        recent.add(false, new byte[1], new byte[(int) RecentMessages.MAX_BYTES]);
        recent.add(false, new byte[1], new byte[1]);

        assertThat(recent.areAllSince(100)).isFalse();
        assertThat(recent.all()).isEmpty();
    }
}
