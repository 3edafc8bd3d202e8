package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Real nodes that the coordinator, and so each other, know only by an IPv6 address.
final class Ipv6SetIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String HOST = "::1";

    @Test
    void an_ipv6_set_starts_replicates_and_fails_over(@TempDir Path directory)
            throws IOException, InterruptedException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.ofLiteral(HOST)) != null, "this machine has no IPv6");
        RealSet set = RealSet.start(directory, HOST);
        CrashableCoordinator coordinator = new CrashableCoordinator("one", set).start();
        try {
            await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                int master = set.node(set.master()).port();
                assertThat(set.store.record().config().size()).isEqualTo(3);
                assertThat(TestNodeClient.ask(master, "SET", "key", "kept")).isEqualTo("OK");
                assertThat(TestNodeClient.ask(master, "INFO", "replication"))
                        .contains("slave0:ip=0:0:0:0:0:0:0:1,", "slave1:ip=0:0:0:0:0:0:0:1,");
                for (int port : set.ports()) {
                    assertThat(TestNodeClient.ask(port, "GET", "key")).isEqualTo("kept");
                }
            });
            set.awaitHealthy();

            String killed = set.master();
            set.node(killed).kill();

            await().atMost(TIMEOUT).until(() -> !set.master().equals(killed));
            assertThat(TestNodeClient.ask(set.node(set.master()).port(), "GET", "key"))
                    .isEqualTo("kept");
        } finally {
            coordinator.die();
            set.end();
        }
    }
}
