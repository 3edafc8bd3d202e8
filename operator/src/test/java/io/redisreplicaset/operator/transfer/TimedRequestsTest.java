package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class TimedRequestsTest {
    private static final int FOR_EVER = 0;

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_part_that_the_server_does_not_take_is_given_up() throws IOException {
        try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            URL url = URI.create("http://127.0.0.1:" + deaf.getLocalPort() + "/part")
                    .toURL();
            TimedRequests requests = new TimedRequests(Duration.ofMillis(50));

            assertThatThrownBy(() ->
                            requests.request(url, "PUT", Map.of(), new byte[S3Store.PART_BYTES], FOR_EVER, FOR_EVER))
                    .isInstanceOf(SocketTimeoutException.class)
                    .hasMessageContaining("has not taken");
        }
    }
}
