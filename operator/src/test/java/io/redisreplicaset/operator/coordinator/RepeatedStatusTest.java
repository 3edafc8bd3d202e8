package io.redisreplicaset.operator.coordinator;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.node.TestNodeClient;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.MasterSign;
import io.redisreplicaset.operator.topology.model.Observation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which keep-alive pushes a link accepts without parsing them. RESP is written with spaces in place of CRLF.
final class RepeatedStatusTest {
    private static final String ALIVE = "*3 $10 replicaset $5 alive ";

    private final ScriptedClock clock = ScriptedClock.at(Instant.parse("2026-01-01T00:00:00Z"));
    private final AtomicInteger requests = new AtomicInteger();
    private final FakeRuntime runtime = new FakeRuntime() {
        @Override
        public List<String> passwords() {
            return List.of();
        }
    };

    private volatile String status = "";
    private ServerSocket node;
    private NodeLink link;

    @BeforeEach
    void start() throws IOException {
        node = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::serve);
        Address address = new Address(node.getInetAddress().getHostAddress(), node.getLocalPort());
        Duration poll = Duration.ofMillis(500);
        link = new NodeLink("cache-1", address, runtime, poll, Duration.ofMinutes(1), clock, () -> {});
        becomeQuiet(new String(RecordedStatusTest.recorded("0.3"), US_ASCII).replace("\r\n", " "));
    }

    @AfterEach
    void end() throws IOException {
        link.close();
        node.close();
    }

    @Test
    void a_keep_alive_with_new_counters_updates_the_cached_status() throws IOException {
        String next = status.replace(":1234567890", ":99")
                .replace(":12 ", ":500 ")
                .replace("usedMemory :1000", "usedMemory :0");

        assertThat(accepts(ALIVE + next, 1000)).isTrue();

        var expected = NodeStatusReader.reread(TestNodeClient.reply(wire(next)));
        assertThat(link.status()).isEqualTo(new Observation.Known<>(expected, clock.instant()));
    }

    @ParameterizedTest
    @CsvSource({
        "$5 alive, $4 role",
        "promisedEpoch :4, promisedEpoch :5",
        "synced :1, synced :0",
        "busyMs :0, busyMs :7",
        "servingMs :-1, servingMs :1",
        "cache-1, cache-2",
        ":1 :12 :4, :0 :12 :4",
        ":1 :12 :4, :1 :501 :4",
        ":1 :12 :4, :1 :-1 :4",
        ":1 :12 :4, :1 : :4",
        ":1 :12 :4, :1 :18446744073709551617 :4",
        ":1 :12 :4, :1 :12 :5"
    })
    void a_keep_alive_that_differs_in_more_than_counters_is_fully_parsed(String before, String after) {
        var cached = link.status();

        assertThat(accepts((ALIVE + status).replace(before, after), 1000)).isFalse();
        assertThat(link.status()).isEqualTo(cached);
    }

    @Test
    void the_fast_path_rejects_a_truncated_keep_alive_and_trailing_bytes() {
        String push = ALIVE + status;
        for (int length = 0; length < push.length(); length++) {
            assertThat(accepts(push.substring(0, length), 0)).isFalse();
        }
        assertThat(accepts(push + "*", 0)).isFalse();
        assertThat(accepts(push, 0)).isTrue();
    }

    @Test
    void the_fast_path_rejects_a_late_keep_alive() {
        assertThat(accepts(ALIVE + status, 1399)).isTrue();
        assertThat(accepts(ALIVE + status, 1400)).isFalse();
    }

    @Test
    void the_fast_path_rejects_a_keep_alive_that_may_predate_the_last_poll() {
        link.pollStatus();

        assertThat(accepts(ALIVE + status, 50)).isFalse();
        assertThat(accepts(ALIVE + status, 1000)).isTrue();
    }

    @Test
    void sending_a_command_disables_the_keep_alive_fast_path() {
        link.run(NodeCommand.fence(runtime.setId(), "me", new Action.Fence("cache-1", 4)));

        assertThat(accepts(ALIVE + status, 1000)).isFalse();
    }

    @Test
    void a_poll_that_finds_a_silent_peer_disables_the_keep_alive_fast_path() {
        String healthy = status;
        status = healthy.replace(":12 ", ":900 ");
        link.pollStatus();

        assertThat(accepts(ALIVE + healthy, 1000)).isFalse();
    }

    @Test
    void a_keep_alive_triggers_the_periodic_poll_when_it_is_due() throws IOException {
        int before = requests.get();
        for (int second = 2; second < 29; second++) {
            assertThat(accepts(ALIVE + status, 1000)).isTrue();
        }
        assertThat(accepts(ALIVE + status, 1000)).isFalse();

        link.onKeepAlive(TestNodeClient.reply(wire(status)));

        assertThat(requests).hasValue(before + 1);
        assertThat(accepts(ALIVE + status, 1000)).isTrue();
    }

    @Test
    void a_keep_alive_updates_when_the_master_was_last_seen() throws IOException {
        becomeQuiet(asMaster());
        assertThat(accepts(ALIVE + status, 1000)).isTrue();
        Instant lastSign = clock.instant();

        status = "-LOADING ";
        clock.advance(Duration.ofSeconds(1));
        link.pollStatus();

        assertThat(link.masterSign()).contains(new MasterSign(3, lastSign));
    }

    @Test
    void keep_alives_of_a_master_at_maxmemory_are_fully_parsed() throws IOException {
        becomeQuiet(asMaster().replace("memoryFull :0", "memoryFull :1"));

        assertThat(link.expectsRepeats()).isFalse();
    }

    private String asMaster() {
        return status.replace("$7 replica ", "$6 master ").replace("writesOpen :0", "writesOpen :1");
    }

    private void becomeQuiet(String reported) throws IOException {
        status = reported;
        link.pollStatus();
        clock.advance(PollSchedule.QUIET_AFTER);
        link.pollStatus();
        clock.advance(Duration.ofSeconds(1));
        link.onKeepAlive(TestNodeClient.reply(wire(reported)));
    }

    private boolean accepts(String push, long afterMillis) {
        clock.advance(Duration.ofMillis(afterMillis));
        byte[] bytes = wire(push);
        return link.onRepeat(bytes, 0, bytes.length, clock.instant());
    }

    private static byte[] wire(String text) {
        return text.replace(" ", "\r\n").getBytes(US_ASCII);
    }

    private void serve() {
        try (Socket connection = node.accept()) {
            var in = new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.equals("REPLICASET")) {
                    requests.incrementAndGet();
                    connection.getOutputStream().write(wire(status));
                }
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }
}
