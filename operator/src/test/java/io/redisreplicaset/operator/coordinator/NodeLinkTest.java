package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests closing a link that is waiting for a reply. The fake data node accepts connections but never replies, and the
/// link's timeout is so long that any thread that waits for it fails the test.
final class NodeLinkTest {
    private static final Duration LINK_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration TOO_LONG = Duration.ofSeconds(60);

    private final FakeRuntime runtime = new FakeRuntime() {
        @Override
        public List<String> passwords() {
            return List.of();
        }
    };
    private ServerSocket muteNode;
    private Socket connection;
    private NodeLink link;
    private Thread poller;

    @BeforeEach
    void startPoll() throws IOException {
        muteNode = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        muteNode.setSoTimeout(Math.toIntExact(TOO_LONG.toMillis()));
        Address address = new Address(muteNode.getInetAddress().getHostAddress(), muteNode.getLocalPort());
        link = new NodeLink("cache-0", address, runtime, LINK_TIMEOUT, LINK_TIMEOUT, new MonotonicClock(), () -> {});
        poller = Thread.ofVirtual().start(link::pollStatus);
        connection = muteNode.accept();
        assertThat(connection.getInputStream().read())
                .as("the first byte of the question")
                .isEqualTo('*');
    }

    @AfterEach
    void end() throws IOException {
        connection.close();
        muteNode.close();
    }

    @Test
    void closing_does_not_wait_for_the_reply() throws InterruptedException {
        Thread closing = Thread.ofVirtual().start(link::close);

        assertThat(closing.join(TOO_LONG)).isTrue();
    }

    @Test
    void closing_wakes_the_thread_that_waits_for_the_reply() throws InterruptedException {
        Thread.ofVirtual().start(link::close);

        assertThat(poller.join(TOO_LONG)).isTrue();
    }

    @Test
    void a_closed_link_does_not_poll() throws InterruptedException {
        Thread.ofVirtual().start(link::close);
        assertThat(poller.join(TOO_LONG)).isTrue();
        Observation<NodeStatus> last = link.status();

        link.pollStatus();

        assertThat(link.status()).isSameAs(last);
    }
}
