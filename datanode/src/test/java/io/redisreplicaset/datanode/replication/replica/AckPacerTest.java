package io.redisreplicaset.datanode.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class AckPacerTest {
    private final AckPacer pacer = new AckPacer();

    @Test
    void the_first_write_after_a_silence_is_acknowledged_at_once() {
        assertThat(pacer.nanosUntilDue(0)).isEqualTo(Long.MAX_VALUE);
        pacer.applied();
        assertThat(pacer.nanosUntilDue(0)).isZero();

        pacer.acked(0, 100);
        pacer.applied();
        assertThat(pacer.nanosUntilDue(500)).isZero();
    }

    @Test
    void writes_within_the_interval_share_one_ack_at_its_end() {
        pacer.acked(0, 100);
        pacer.applied();
        pacer.applied();
        assertThat(pacer.nanosUntilDue(30)).isEqualTo(70);
        assertThat(pacer.nanosUntilDue(100)).isZero();

        pacer.acked(100, 100);
        assertThat(pacer.nanosUntilDue(900)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void without_an_interval_every_write_is_acknowledged_at_once() {
        pacer.acked(7, 0);
        pacer.applied();
        assertThat(pacer.nanosUntilDue(7)).isZero();
    }
}
