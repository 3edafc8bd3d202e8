package io.redisreplicaset.datanode.engine.propagation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.FakeConnection;
import io.redisreplicaset.datanode.engine.ReplyText;
import io.redisreplicaset.datanode.resp.RespWriter;
import org.junit.jupiter.api.Test;

final class ReplyGateTest {
    private static final long MILLI = 1_000_000;

    private final ReplyGate gate = new ReplyGate();
    private final FakeConnection connection = new FakeConnection("10.0.0.1:1");
    private final Client client = new Client(1, connection, 0);
    private final FakeConnection otherConnection = new FakeConnection("10.0.0.1:2");
    private final Client other = new Client(2, otherConnection, 0);

    private void pass(Client whose, String text, boolean touchedData, long offset, long nowNanos) {
        RespWriter replies = new RespWriter();
        replies.simple(text);
        gate.pass(whose, replies, touchedData, offset, nowNanos);
    }

    private static void deliver(Client whose, String text) {
        RespWriter message = new RespWriter();
        message.simple(text);
        whose.pushes().deliver(message.buffer(), 0, message.length());
    }

    private static String sent(FakeConnection to) {
        return ReplyText.of(to.takeSent());
    }

    private void on() {
        gate.on(true);
        gate.timeoutMillis(1000);
    }

    @Test
    void lets_everything_pass_while_it_is_off() {
        pass(client, "a", true, 100, 0);

        assertThat(sent(connection)).isEqualTo("+a");
        assertThat(gate.heldReplies()).isZero();
    }

    @Test
    void does_not_hold_an_empty_reply() {
        on();
        gate.pass(client, new RespWriter(), true, 100, 0);

        assertThat(gate.heldReplies()).isZero();
    }

    @Test
    void holds_a_reply_that_depends_on_data_until_a_quorum_has_it() {
        on();
        pass(client, "a", true, 100, 0);
        assertThat(sent(connection)).isEmpty();

        gate.committed(99, 99);
        assertThat(sent(connection)).isEmpty();
        gate.committed(100, 100);

        assertThat(sent(connection)).isEqualTo("+a");
        assertThat(client.heldBytes()).isZero();
    }

    @Test
    void lets_pass_what_a_quorum_has_already() {
        on();
        gate.committed(100, 100);

        pass(client, "a", true, 100, 0);

        assertThat(sent(connection)).isEqualTo("+a");
    }

    @Test
    void sends_a_reply_that_depends_on_no_data() {
        on();

        pass(client, "PONG", false, 100, 0);

        assertThat(sent(connection)).isEqualTo("+PONG");
    }

    @Test
    void keeps_the_order_of_one_clients_replies() {
        on();
        pass(client, "a", true, 100, 0);

        pass(client, "PONG", false, 120, 0);
        pass(other, "PONG", false, 120, 0);

        assertThat(sent(connection)).isEmpty();
        assertThat(sent(otherConnection)).isEqualTo("+PONG");
        gate.committed(100, 100);
        assertThat(sent(connection)).isEqualTo("+a");
        gate.committed(120, 120);
        assertThat(sent(connection)).isEqualTo("+PONG");
    }

    @Test
    void a_message_does_not_overtake_what_was_answered_before() {
        on();
        client.pushes().deliversThrough(gate::deliver, gate::drop);
        other.pushes().deliversThrough(gate::deliver, gate::drop);
        pass(client, "subscribed", true, 100, 0);

        deliver(client, "message");
        deliver(other, "message");

        assertThat(sent(connection)).isEmpty();
        assertThat(sent(otherConnection)).isEqualTo("+message");
        gate.committed(100, 100);
        assertThat(sent(connection)).isEqualTo("+subscribed\n+message");
        deliver(client, "next");
        assertThat(sent(connection)).isEqualTo("+next");
    }

    @Test
    void an_announcement_is_not_released_before_it_has_its_offset() {
        on();
        gate.committed(100, 100);
        gate.announce(client, "+message\r\n".getBytes(US_ASCII), 0, 10);

        gate.committed(110, 110);
        gate.expire(60_000 * MILLI);
        gate.stamp(120, 60_000 * MILLI);
        assertThat(sent(connection)).isEmpty();
        gate.committed(120, 120);

        assertThat(sent(connection)).isEqualTo("+message");
        assertThat(connection.closesAfterFlush).isFalse();
    }

    @Test
    void an_announcement_among_replies_holds_them_although_they_touch_no_data() {
        on();
        RespWriter replies = new RespWriter();
        client.pushes().running(replies);
        client.pushes().announce("+evicted\r\n".getBytes(US_ASCII), 0, 10);
        replies.simple("PONG");
        client.pushes().stopped();

        gate.pass(client, replies, false, 100, 0);
        gate.stamp(100, 0);
        assertThat(sent(connection)).isEmpty();
        gate.committed(100, 100);

        assertThat(sent(connection)).isEqualTo("+evicted\n+PONG");
    }

    @Test
    void releases_in_offset_order() {
        on();
        pass(client, "a", true, 100, 0);
        pass(other, "b", true, 110, 0);
        pass(client, "c", true, 120, 0);

        gate.committed(115, 115);

        assertThat(sent(connection)).isEqualTo("+a");
        assertThat(sent(otherConnection)).isEqualTo("+b");
        assertThat(gate.heldReplies()).isEqualTo(1);
    }

    @Test
    void keeps_bytes_of_its_own() {
        on();
        RespWriter replies = new RespWriter();
        replies.simple("first");
        gate.pass(client, replies, true, 100, 0);
        replies.clear();
        replies.simple("other");

        gate.committed(100, 100);

        assertThat(sent(connection)).isEqualTo("+first");
    }

    @Test
    void lets_everything_go_when_it_is_switched_off() {
        on();
        pass(client, "a", true, 100, 0);

        gate.on(false);

        assertThat(sent(connection)).isEqualTo("+a");
        assertThat(gate.isOn()).isFalse();
    }

    @Test
    void reads_no_more_of_a_client_that_has_too_much_held() {
        on();
        String large = "x".repeat(600 * 1024);
        pass(client, large, true, 100, 0);
        assertThat(connection.isRead()).isTrue();

        pass(client, large, true, 110, 0);
        assertThat(connection.isRead()).isFalse();
        gate.committed(100, 100);

        assertThat(connection.isRead()).isTrue();
    }

    @Test
    void reports_an_unknown_outcome_after_the_timeout() {
        on();
        pass(client, "a", true, 100, 0);
        pass(client, "b", true, 110, 500 * MILLI);
        pass(other, "c", true, 120, 900 * MILLI);

        gate.expire(1000 * MILLI);
        assertThat(sent(connection)).isEmpty();
        gate.expire(1001 * MILLI);

        assertThat(sent(connection))
                .isEqualTo("-NOQUORUM not enough voters acked in time; the outcome of what was sent on this connection"
                        + " and not answered is unknown");
        assertThat(connection.closesAfterFlush).isTrue();
        assertThat(client.heldBytes()).isZero();
        assertThat(sent(otherConnection)).isEmpty();
        gate.committed(200, 200);
        assertThat(sent(connection)).isEmpty();
        assertThat(sent(otherConnection)).isEqualTo("+c");
    }

    @Test
    void measures_time_across_the_end_of_the_clock() {
        on();
        long now = Long.MAX_VALUE - 10;
        pass(client, "a", true, 100, now);

        gate.expire(now + 10);
        assertThat(connection.closesAfterFlush).isFalse();
        gate.expire(now + 1001 * MILLI);
        assertThat(connection.closesAfterFlush).isTrue();
    }

    @Test
    void forgets_a_client_that_is_gone() {
        on();
        pass(client, "a", true, 100, 0);
        pass(other, "b", true, 100, 0);

        gate.forget(client);

        assertThat(gate.heldReplies()).isEqualTo(1);
        gate.committed(100, 100);
        assertThat(sent(connection)).isEmpty();
        assertThat(sent(otherConnection)).isEqualTo("+b");
    }

    @Test
    void dropping_all_held_replies_closes_their_connections() {
        on();
        pass(client, "a", true, 100, 0);
        pass(other, "b", true, 110, 0);
        pass(client, "c", true, 120, 0);

        gate.dropAll();

        assertThat(connection.isClosed).isTrue();
        assertThat(otherConnection.isClosed).isTrue();
        assertThat(gate.heldReplies()).isZero();
        assertThat(client.heldBytes()).isZero();
        assertThat(sent(connection)).isEmpty();
    }
}
