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
    void never_grows_too_old() {
        assertThat(clock.at(Duration.ofDays(100).toNanos(), false, false)).isEqualTo(Stage.PASSES);
        assertThat(clock.stopsBefore(ping)).isFalse();
    }

    @Test
    void where_the_node_is_to_end_it_stops_at_the_test_of_a_pool() {
        clock.at(1, true, false);

        assertThat(clock.stopsBefore(ping.slice(0, 4))).isFalse();
        assertThat(clock.stopsBefore(ping)).isTrue();
        assertThat(clock.isForwarding()).isFalse();
    }

    @Test
    void or_when_it_is_quiet() {
        assertThat(clock.at(IDLE_NANOS - 1, true, false)).isEqualTo(Stage.PASSES);
        assertThat(clock.at(IDLE_NANOS, true, false)).isEqualTo(Stage.STOPS);
    }

    @Test
    void or_when_the_time_is_up() {
        clock.onRequest();
        assertThat(clock.at(DRAIN_NANOS - 1, true, false)).isEqualTo(Stage.PASSES);
        clock.onReply();
        assertThat(clock.at(DRAIN_NANOS, true, false)).isEqualTo(Stage.STOPS);
        assertThat(clock.at(DRAIN_NANOS + MaxAgeClosePolicy.MAX_AGE_NANOS, false, false))
                .isEqualTo(Stage.ENDS);
    }

    @Test
    void ends_where_a_master_has_a_successor_and_does_not_give_it_back() {
        assertThat(clock.at(SUPERSEDED_NANOS - 1, false, true)).isEqualTo(Stage.PASSES);
        assertThat(clock.at(SUPERSEDED_NANOS, false, true)).isEqualTo(Stage.ENDS);
    }
}
