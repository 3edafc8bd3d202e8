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
        whose.pushes().deliver(message);
    }

    private static String sent(FakeConnection to) {
        return ReplyText.of(to.takeSent());
    }

    private void on() {
        gate.on(true);
        gate.timeoutMillis(1000);
    }

    @Test
    void replies_are_sent_immediately_when_waiting_for_a_quorum_is_disabled() {
        pass(client, "a", true, 100, 0);

        assertThat(sent(connection)).isEqualTo("+a");
        assertThat(gate.heldReplies()).isZero();
    }

    @Test
    void an_empty_reply_does_not_wait_for_a_quorum() {
        on();
        gate.pass(client, new RespWriter(), true, 100, 0);

        assertThat(gate.heldReplies()).isZero();
    }

    @Test
    void a_reply_that_depends_on_data_waits_until_a_quorum_has_acked_its_offset() {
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
    void sends_a_reply_immediately_if_its_offset_is_already_committed() {
        on();
        gate.committed(100, 100);

        pass(client, "a", true, 100, 0);

        assertThat(sent(connection)).isEqualTo("+a");
    }

    @Test
    void a_reply_that_depends_on_no_data_does_not_wait_for_a_quorum() {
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
    void a_pubsub_message_does_not_overtake_a_held_reply() {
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
    void a_push_message_is_held_until_its_offset_is_assigned_and_committed() {
        on();
        gate.committed(100, 100);
        gate.announce(client, RespWriter.of("+message\r\n".getBytes(US_ASCII)));

        gate.committed(110, 110);
        gate.expire(60_000 * MILLI);
        gate.stamp(120, 60_000 * MILLI);
        assertThat(sent(connection)).isEmpty();
        gate.committed(120, 120);

        assertThat(sent(connection)).isEqualTo("+message");
        assertThat(connection.closesAfterFlush).isFalse();
    }

    @Test
    void replies_after_an_uncommitted_push_message_are_held_too() {
        on();
        RespWriter replies = new RespWriter();
        client.pushes().running(replies);
        client.pushes().announce(RespWriter.of("+evicted\r\n".getBytes(US_ASCII)));
        replies.simple("PONG");
        client.pushes().stopped();

        gate.pass(client, replies, false, 100, 0);
        gate.stamp(100, 0);
        assertThat(sent(connection)).isEmpty();
        gate.committed(100, 100);

        assertThat(sent(connection)).isEqualTo("+evicted\n+PONG");
    }

    @Test
    void a_commit_releases_only_the_replies_at_or_below_the_committed_offset() {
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
    void a_held_reply_is_unaffected_by_reuse_of_the_reply_buffer() {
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
    void waiting_replies_are_sent_when_waiting_for_a_quorum_is_disabled() {
        on();
        pass(client, "a", true, 100, 0);

        gate.on(false);

        assertThat(sent(connection)).isEqualTo("+a");
        assertThat(gate.isOn()).isFalse();
    }

    @Test
    void reading_from_a_client_stops_while_too_many_of_its_reply_bytes_await_a_quorum() {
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
    void a_client_whose_reply_times_out_waiting_for_a_quorum_gets_noquorum_and_is_closed() {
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
    void the_timeout_works_across_nanotime_overflow() {
        on();
        long now = Long.MAX_VALUE - 10;
        pass(client, "a", true, 100, now);

        gate.expire(now + 10);
        assertThat(connection.closesAfterFlush).isFalse();
        gate.expire(now + 1001 * MILLI);
        assertThat(connection.closesAfterFlush).isTrue();
    }

    @Test
    void drops_the_held_replies_of_a_disconnected_client() {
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
