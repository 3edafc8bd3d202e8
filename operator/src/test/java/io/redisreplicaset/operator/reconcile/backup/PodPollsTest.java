package io.redisreplicaset.operator.reconcile.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.node.MockPeer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PodPollsTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final Duration LONG = Duration.ofMinutes(1);

    private static String get(MockPeer pod, Duration timeout) throws IOException {
        try (pod) {
            return PodPolls.get(URI.create("http://" + pod.host() + ":" + pod.port() + "/archive"), timeout);
        }
    }

    @Test
    void the_body_of_a_response_is_returned() throws IOException {
        MockPeer pod = new MockPeer(connection -> MockPeer.write(connection, OK + "Content-Length: 2\r\n\r\n42"));

        assertThat(get(pod, LONG)).isEqualTo("42");
    }

    @Test
    void an_endless_body_or_header_is_refused() {
        String line = "Name: " + "x".repeat(1000) + "\r\n";
        for (String start : List.of(OK, OK + "\r\n")) {
            assertThatIOException()
                    .isThrownBy(() -> get(MockPeer.endless(start, line, Duration.ZERO), LONG))
                    .withMessageNotContaining("within");
        }
    }

    @Test
    void a_trickled_response_ends() {
        assertThatIOException()
                .isThrownBy(
                        () -> get(MockPeer.endless(OK + "\r\n", "x", Duration.ofMillis(10)), Duration.ofMillis(300)))
                .withMessage("no complete response within 300 ms");
    }

    @Test
    void a_report_is_cut_to_what_a_status_holds_and_a_malformed_one_is_refused() throws IOException {
        String window = "{\"fromMillis\":1,\"toMillis\":2}";
        ArchiveReport report = ArchiveReport.parse("{\"windows\":[%s],\"flushes\":[],\"error\":\"%s\"}"
                .formatted((window + ",").repeat(999) + window, "x".repeat(100_000)));

        assertThat(report.windows()).hasSize(ArchiveStatus.MAX_WINDOWS);
        assertThat(report.trouble()).hasSize(2048);
        for (String malformed :
                List.of("null", "{}", "{\"windows\":[null],\"flushes\":[]}", "{\"windows\":[],\"flushes\":[{}]}")) {
            assertThatIOException().isThrownBy(() -> ArchiveReport.parse(malformed));
        }
    }
}
