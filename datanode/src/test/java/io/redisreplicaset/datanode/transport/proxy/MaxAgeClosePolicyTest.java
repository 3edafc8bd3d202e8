package io.redisreplicaset.datanode.transport.proxy;

import static io.redisreplicaset.datanode.transport.proxy.MaxAgeClosePolicy.DRAIN_AGE_NANOS;
import static io.redisreplicaset.datanode.transport.proxy.MaxAgeClosePolicy.IDLE_CLOSE_AGE_NANOS;
import static io.redisreplicaset.datanode.transport.proxy.MaxAgeClosePolicy.MAX_AGE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.transport.proxy.ProxyClosePolicy.Stage;
import org.junit.jupiter.api.Test;

final class MaxAgeClosePolicyTest {
    private final MaxAgeClosePolicy policy = new MaxAgeClosePolicy(0);

    @Test
    void an_idle_proxied_connection_starts_draining_at_the_age_limit_for_idle_connections() {
        policy.onRequest();
        policy.onReply();
        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS - 1, false, false)).isEqualTo(Stage.FORWARDING);
        assertThat(policy.isForwarding()).isTrue();

        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS, false, false)).isEqualTo(Stage.DRAINING);
        assertThat(policy.isForwarding()).isFalse();
    }

    @Test
    void a_proxied_connection_with_a_request_in_flight_stays_open_past_the_idle_age_limit() {
        policy.onRequest();

        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS, false, false)).isEqualTo(Stage.FORWARDING);
        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS, true, false)).isEqualTo(Stage.FORWARDING);
    }

    @Test
    void a_busy_proxied_connection_starts_draining_at_the_age_limit_for_busy_connections() {
        policy.onRequest();

        assertThat(policy.at(DRAIN_AGE_NANOS - 1, false, false)).isEqualTo(Stage.FORWARDING);
        assertThat(policy.at(DRAIN_AGE_NANOS, false, false)).isEqualTo(Stage.DRAINING);
    }

    @Test
    void a_draining_connection_keeps_draining_when_a_new_request_arrives() {
        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS, false, false)).isEqualTo(Stage.DRAINING);

        policy.onRequest();

        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS + 1, false, false)).isEqualTo(Stage.DRAINING);
    }

    @Test
    void shutdown_stops_forwarding_at_any_connection_age() {
        assertThat(policy.at(1, true, false)).isEqualTo(Stage.DRAINING);
    }

    @Test
    void a_client_that_does_not_read_its_replies_is_closed_at_the_max_age() {
        assertThat(policy.at(MAX_AGE_NANOS - 1, false, false)).isEqualTo(Stage.DRAINING);
        assertThat(policy.at(MAX_AGE_NANOS, false, false)).isEqualTo(Stage.CLOSING);
    }

    @Test
    void a_connection_to_a_replaced_master_closes_before_the_max_age() {
        policy.onRequest();

        assertThat(policy.at(1, false, false)).isEqualTo(Stage.FORWARDING);
        assertThat(policy.at(DrainClosePolicy.SUPERSEDED_NANOS, false, true)).isEqualTo(Stage.FORWARDING);
        assertThat(policy.at(DrainClosePolicy.SUPERSEDED_NANOS + 1, false, true))
                .isEqualTo(Stage.CLOSING);
    }
}
