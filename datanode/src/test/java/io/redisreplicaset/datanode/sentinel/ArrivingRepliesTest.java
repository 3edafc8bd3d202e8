package io.redisreplicaset.datanode.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ArrivingRepliesTest {
    private static final String UNFINISHED_MEGABYTE = "$1000000\r\n" + "x".repeat(1_000_000);

    private final ArrivingReplies replies = new ArrivingReplies();

    private List<RespValue> read(long connection, String text) {
        return replies.read(connection, text.getBytes(StandardCharsets.US_ASCII));
    }

    private void exhaustBudget() {
        for (int connection = 0; connection < ArrivingReplies.MAX_LARGE_REPLIES; connection++) {
            assertThat(read(connection, UNFINISHED_MEGABYTE)).isEmpty();
        }
    }

    @Test
    void an_exhausted_buffer_budget_rejects_large_replies_but_not_small_ones() {
        exhaustBudget();

        assertThatThrownBy(() -> read(100, UNFINISHED_MEGABYTE)).isInstanceOf(RespProtocolException.class);
        assertThat(read(101, "+PO")).isEmpty();
        assertThat(read(101, "NG\r\n")).containsExactly(new RespValue.Simple("PONG"));
    }

    @Test
    void completing_a_reply_or_closing_a_link_releases_its_budget() {
        exhaustBudget();

        assertThat(read(0, "\r\n")).hasSize(1);
        replies.forget(1);

        assertThat(read(100, UNFINISHED_MEGABYTE)).isEmpty();
        assertThat(read(101, UNFINISHED_MEGABYTE)).isEmpty();
    }

    @Test
    void accepts_many_small_replies_but_rejects_one_with_too_many_elements() {
        String values = "+\r\n".repeat(100);

        assertThat(read(1, values)).hasSize(100);
        assertThatThrownBy(() -> read(1, "*1000000\r\n" + values)).isInstanceOf(RespProtocolException.class);
    }
}
