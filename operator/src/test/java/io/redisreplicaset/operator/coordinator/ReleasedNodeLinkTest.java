package io.redisreplicaset.operator.coordinator;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The link to a data node whose status has no `busyMs`, and which is therefore also sent `PING`.
final class ReleasedNodeLinkTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final AtomicInteger pings = new AtomicInteger();
    private final FakeRuntime runtime = new FakeRuntime() {
        @Override
        public List<String> passwords() {
            return List.of();
        }
    };

    /// Empty if a PING ends the connection.
    private volatile Optional<String> pingReply = Optional.empty();

    private ServerSocket node;
    private NodeLink link;

    @BeforeEach
    void start() throws IOException {
        node = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::serve);
        Address address = new Address(node.getInetAddress().getHostAddress(), node.getLocalPort());
        link = new NodeLink("cache-1", address, runtime, TIMEOUT, TIMEOUT, new MonotonicClock(), () -> {});
    }

    @AfterEach
    void end() throws IOException {
        link.close();
        node.close();
    }

    /// `CLIENT PAUSE` holds PING, but not STATUS.
    @Test
    void a_status_reply_is_used_even_if_the_following_ping_fails() {
        link.pollStatus();

        assertThat(pings).hasValue(1);
        assertThat(work()).contains(Activity.Work.NONE);
    }

    /// A master that is shutting down saves and exits as soon as it has sent its promise.
    @Test
    void a_fence_command_is_not_followed_by_a_ping() {
        fence();

        assertThat(link.status().known()).isPresent();
        assertThat(pings).hasValue(0);
    }

    @Test
    void a_running_script_detected_by_a_poll_is_still_reported_after_a_fence_command() {
        pingReply = Optional.of("-BUSY Redis is busy running a script.\r\n");
        link.pollStatus();

        fence();

        assertThat(work()).contains(Activity.Work.UNREPORTED_SCRIPT);
    }

    private void fence() {
        link.run(NodeCommand.fence(runtime.setId(), "me", new Action.Fence("cache-1", 3)));
    }

    private Optional<Activity.Work> work() {
        return link.status().known().map(status -> status.activity().work());
    }

    private void serve() {
        try (Socket connection = node.accept()) {
            var in = new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.equals("STATUS") || line.equals("FENCE")) {
                    connection.getOutputStream().write(RecordedStatusTest.recorded("0.2"));
                } else if (line.equals("PING")) {
                    pings.incrementAndGet();
                    if (pingReply.isEmpty()) {
                        return;
                    }
                    connection.getOutputStream().write(pingReply.orElseThrow().getBytes(US_ASCII));
                }
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }
}
