package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A client without the password must not be able to fill the node's memory with error replies.
final class UnauthenticatedOutputIT {
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    /// Few enough two-byte requests to arrive in one read. Their errors take about 27 KiB.
    private static final int REQUESTS = 500;

    private static final String PIPELINE = "x\n".repeat(REQUESTS);

    @Test
    void the_small_output_limit_applies_only_to_clients_that_never_authenticated(@TempDir Path directory)
            throws IOException {
        try (Server node = Program.NODE.start(directory, "node");
                Wire admin = new Wire(node.port())) {
            admin.callText("CONFIG", "SET", "requirepass", "secret");
            try (Wire stranger = new Wire(node.port())) {
                assertThat(stranger.callText("PING")).startsWith("-NOAUTH");
                assertThat(stranger.sendText(PIPELINE).isClosedWithin(MAX_WAIT)).isTrue();
            }
            assertThat(admin.callText("INFO", "stats")).contains("client_output_buffer_limit_disconnections:1");

            assertThat(admin.callText("DEBUG", "CLIENT-ENFORCE-REPLY-LIST", "1"))
                    .isEqualTo("OK");
            try (Wire stranger = new Wire(node.port())) {
                assertThat(stranger.send("PING").isClosedWithin(MAX_WAIT)).isTrue();
            }

            admin.callText("RESET");
            admin.sendText(PIPELINE);
            for (int i = 0; i < REQUESTS; i++) {
                assertThat(admin.readText()).startsWith("-ERR unknown command");
            }
        }
    }
}
