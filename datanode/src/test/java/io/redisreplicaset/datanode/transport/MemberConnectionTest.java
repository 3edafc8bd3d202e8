package io.redisreplicaset.datanode.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.VirtualClock;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.login.LoginCall;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class MemberConnectionTest {
    private static final String ADDRESS = "127.0.0.1:6379";
    private static final int LOGIN_SECONDS = 3;
    private static final int REPLY_SECONDS = 5;

    private final VirtualClock clock = new VirtualClock();
    private final MainEventLoop loop =
            new MainEventLoop(TransportKind.NIO, clock, new TlsPolicy(new Settings(), (_, _) -> {}));
    private final InternalPassword password = new InternalPassword("secret", new SecureRandom());
    private final LoginCall login = password.call(ADDRESS);
    private final List<String> events = new ArrayList<>();
    private final MemberConnection.Timeouts timeouts = new MemberConnection.Timeouts(
            ofSeconds(1), ofSeconds(LOGIN_SECONDS), ofSeconds(REPLY_SECONDS), ofSeconds(1));
    private final MemberConnection connection = new MemberConnection(loop, timeouts, _ -> login) {
        @Override
        protected void onReply(RespValue reply) {
            events.add(reply.asText());
        }

        @Override
        protected void onClosed(String why) {
            events.add("closed: " + why);
        }
    };
    private final EmbeddedChannel socket = new EmbeddedChannel(connection);

    @AfterEach
    void close() {
        socket.finishAndReleaseAll();
        loop.close();
    }

    @Test
    void each_login_step_and_the_first_reply_get_a_separate_timeout() {
        connection.expectReply();
        pass(LOGIN_SECONDS);
        receiveChallenge(password);
        pass(LOGIN_SECONDS);
        receive("+OK");
        pass(REPLY_SECONDS);
        receive("+PONG");

        assertThat(events).containsExactly("PONG");
    }

    @Test
    void an_unanswered_login_times_out() {
        pass(LOGIN_SECONDS + 1);

        assertThat(events).containsExactly("closed: no reply to the login for 3 s");
        assertThat(socket.isOpen()).isFalse();
    }

    @Test
    void the_reply_timeout_runs_only_while_a_request_is_unanswered() {
        receiveChallenge(password);
        receive("+OK");
        pass(10 * REPLY_SECONDS);
        connection.expectReply();
        pass(REPLY_SECONDS);
        assertThat(events).isEmpty();

        pass(1);
        assertThat(events).containsExactly("closed: no reply for 5 s");
    }

    @Test
    void no_login_proof_is_sent_to_a_node_with_a_different_password() {
        socket.releaseOutbound();
        receiveChallenge(new InternalPassword("other", new SecureRandom()));

        assertThat(events).singleElement().asString().contains("failed to authenticate");
        assertThat(socket.outboundMessages()).isEmpty();
    }

    @Test
    void no_reply_is_delivered_after_an_error() {
        connection.expectReply();
        connection.expectReply();
        receiveChallenge(password);
        receive("+OK\r\n-LOADING\r\n+PONG");

        assertThat(events).containsExactly("closed: LOADING");
    }

    @Test
    void all_replies_are_delivered_when_small_replies_fill_a_whole_socket_read() {
        int count = MainEventLoop.READ_BYTES / "+OK\r\n".length();
        receiveChallenge(password);
        receive("+OK");
        IntStream.range(0, count).forEach(_ -> connection.expectReply());

        receive("+OK\r\n".repeat(count).strip());

        assertThat(events).hasSize(count).containsOnly("OK");
    }

    private void receiveChallenge(InternalPassword peer) {
        receive("+"
                + peer.challenge(InternalUser.NODE, ADDRESS, login.hello().getLast())
                        .reply());
    }

    private void receive(String line) {
        socket.writeInbound(Unpooled.copiedBuffer(line + "\r\n", US_ASCII));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advanceMillis(1000);
            connection.checkDeadline(clock.nanos());
        }
    }
}
