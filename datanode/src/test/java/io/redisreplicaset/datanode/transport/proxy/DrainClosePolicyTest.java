package io.redisreplicaset.datanode.transport.proxy;

import static io.redisreplicaset.datanode.transport.proxy.DrainClosePolicy.DRAIN_NANOS;
import static io.redisreplicaset.datanode.transport.proxy.DrainClosePolicy.IDLE_NANOS;
import static io.redisreplicaset.datanode.transport.proxy.DrainClosePolicy.SUPERSEDED_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.transport.proxy.ProxyClosePolicy.Stage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class DrainClosePolicyTest {
    private final DrainClosePolicy clock = new DrainClosePolicy(0);
    private final ByteBuf ping = Unpooled.copiedBuffer("*1\r\n$4\r\nPING\r\n", StandardCharsets.US_ASCII);

    @Test
    void a_persistent_proxied_connection_has_no_maximum_age() {
        assertThat(clock.at(Duration.ofDays(100).toNanos(), false, false)).isEqualTo(Stage.FORWARDING);
        assertThat(clock.stopsBefore(ping)).isFalse();
    }

    @Test
    void during_shutdown_the_proxy_stops_forwarding_when_the_next_request_is_a_ping() {
        clock.at(1, true, false);

        assertThat(clock.stopsBefore(ping.slice(0, 4))).isFalse();
        assertThat(clock.stopsBefore(ping)).isTrue();
        assertThat(clock.isForwarding()).isFalse();
    }

    @Test
    void during_shutdown_forwarding_stops_when_the_connection_is_idle() {
        assertThat(clock.at(IDLE_NANOS - 1, true, false)).isEqualTo(Stage.FORWARDING);
        assertThat(clock.at(IDLE_NANOS, true, false)).isEqualTo(Stage.DRAINING);
    }

    @Test
    void during_shutdown_forwarding_stops_at_the_drain_timeout() {
        clock.onRequest();
        assertThat(clock.at(DRAIN_NANOS - 1, true, false)).isEqualTo(Stage.FORWARDING);
        clock.onReply();
        assertThat(clock.at(DRAIN_NANOS, true, false)).isEqualTo(Stage.DRAINING);
        assertThat(clock.at(DRAIN_NANOS + MaxAgeClosePolicy.MAX_AGE_NANOS, false, false))
                .isEqualTo(Stage.CLOSING);
    }

    @Test
    void a_connection_to_a_replaced_master_is_closed_after_a_timeout() {
        assertThat(clock.at(SUPERSEDED_NANOS - 1, false, true)).isEqualTo(Stage.FORWARDING);
        assertThat(clock.at(SUPERSEDED_NANOS, false, true)).isEqualTo(Stage.CLOSING);
    }
}
