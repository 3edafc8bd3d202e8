package io.redisreplicaset.operator.local;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeProcessTest {
    private static final Duration TIMEOUT = ofMinutes(1);

    @Test
    void a_crash_is_not_reported_again_when_the_restarted_process_becomes_unready(@TempDir Path directory)
            throws Exception {
        AtomicBoolean passesProbe = new AtomicBoolean();
        HttpServer admin =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", request -> {
                    request.sendResponseHeaders(passesProbe.get() ? 200 : 503, -1);
                    request.close();
                });
        var command = new NodeProcess.Command(
                "cache-0",
                List.of("cat"),
                directory,
                directory.resolve("log"),
                0,
                admin.getAddress().getPort(),
                "1");
        NodeProcess node = new NodeProcess(command, _ -> {}, () -> {});
        admin.start();
        node.start();
        try {
            await().atMost(TIMEOUT).until(() -> node.handle().isPresent());
            node.handle().orElseThrow().destroyForcibly();
            await().atMost(TIMEOUT).until(() -> node.lastFailure().isPresent());
            passesProbe.set(true);
            await().atMost(TIMEOUT).until(node::isReady);

            passesProbe.set(false);
            await().atMost(TIMEOUT).until(() -> !node.isReady());

            assertThat(node.lastFailure()).isEmpty();
        } finally {
            node.delete(Duration.ZERO);
            node.awaitEnd();
            admin.stop(0);
        }
    }
}
