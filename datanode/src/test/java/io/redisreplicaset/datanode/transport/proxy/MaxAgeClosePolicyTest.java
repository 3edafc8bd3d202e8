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
    void stops_behind_a_reply_when_it_is_old_enough() {
        policy.onRequest();
        policy.onReply();
        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS - 1, false, false)).isEqualTo(Stage.PASSES);
        assertThat(policy.isForwarding()).isTrue();

        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS, false, false)).isEqualTo(Stage.STOPS);
        assertThat(policy.isForwarding()).isFalse();
    }

    @Test
    void a_request_that_is_being_sent_is_not_cut_off() {
        policy.onRequest();

        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS, false, false)).isEqualTo(Stage.PASSES);
        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS, true, false)).isEqualTo(Stage.PASSES);
    }

    @Test
    void a_client_that_always_has_a_request_under_way_is_stopped_all_the_same() {
        policy.onRequest();

        assertThat(policy.at(DRAIN_AGE_NANOS - 1, false, false)).isEqualTo(Stage.PASSES);
        assertThat(policy.at(DRAIN_AGE_NANOS, false, false)).isEqualTo(Stage.STOPS);
    }

    @Test
    void once_stopped_it_stays_so() {
        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS, false, false)).isEqualTo(Stage.STOPS);

        policy.onRequest();

        assertThat(policy.at(IDLE_CLOSE_AGE_NANOS + 1, false, false)).isEqualTo(Stage.STOPS);
    }

    @Test
    void stops_at_any_age_when_the_node_shuts_down() {
        assertThat(policy.at(1, true, false)).isEqualTo(Stage.STOPS);
    }

    @Test
    void a_client_that_does_not_read_its_replies_is_closed_at_the_max_age() {
        assertThat(policy.at(MAX_AGE_NANOS - 1, false, false)).isEqualTo(Stage.STOPS);
        assertThat(policy.at(MAX_AGE_NANOS, false, false)).isEqualTo(Stage.ENDS);
    }

    @Test
    void a_request_to_a_master_that_was_replaced_does_not_wait_for_the_longest_time() {
        policy.onRequest();

        assertThat(policy.at(1, false, false)).isEqualTo(Stage.PASSES);
        assertThat(policy.at(DrainClosePolicy.SUPERSEDED_NANOS, false, true)).isEqualTo(Stage.PASSES);
        assertThat(policy.at(DrainClosePolicy.SUPERSEDED_NANOS + 1, false, true))
                .isEqualTo(Stage.ENDS);
    }
}
