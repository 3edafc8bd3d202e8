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
    void only_a_few_links_hold_much_and_small_replies_pass_meanwhile() {
        exhaustBudget();

        assertThatThrownBy(() -> read(100, UNFINISHED_MEGABYTE)).isInstanceOf(RespProtocolException.class);
        assertThat(read(101, "+PO")).isEmpty();
        assertThat(read(101, "NG\r\n")).containsExactly(new RespValue.Simple("PONG"));
    }

    @Test
    void a_whole_reply_and_a_closed_link_release_their_budget() {
        exhaustBudget();

        assertThat(read(0, "\r\n")).hasSize(1);
        replies.forget(1);

        assertThat(read(100, UNFINISHED_MEGABYTE)).isEmpty();
        assertThat(read(101, UNFINISHED_MEGABYTE)).isEmpty();
    }

    @Test
    void many_replies_are_taken_but_not_one_of_many_values() {
        String values = "+\r\n".repeat(100);

        assertThat(read(1, values)).hasSize(100);
        assertThatThrownBy(() -> read(1, "*1000000\r\n" + values)).isInstanceOf(RespProtocolException.class);
    }
}
