package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.CommitNotice;
import io.redisreplicaset.datanode.replication.master.SendPacer.Occasion;
import org.junit.jupiter.api.Test;

final class SendPacerTest {
    private static final long ASYNC = CommitNotice.UNTRACKED;

    private final SendPacer pacer = new SendPacer(0);

    private int sendUntilDeferred(long nowNanos) {
        int sends = 0;
        while (sends < 1000 && isDue(ASYNC, nowNanos)) {
            pacer.sent(nowNanos);
            sends++;
        }
        return sends;
    }

    private boolean isDue(long commitOffset, long nowNanos) {
        return pacer.isDue(Occasion.END_OF_ITERATION, 1, commitOffset, nowNanos);
    }

    @Test
    void only_sustained_load_is_batched() {
        assertThat(sendUntilDeferred(0)).isEqualTo(SendPacer.BURST_SENDS + 1);
        assertThat(sendUntilDeferred(SendPacer.INTERVAL_NANOS)).isEqualTo(1);
        assertThat(sendUntilDeferred(1000 * SendPacer.INTERVAL_NANOS)).isEqualTo(SendPacer.BURST_SENDS + 1);
    }

    @Test
    void no_number_of_sends_delays_the_next_beyond_one_interval() {
        for (int i = 0; i < 1000; i++) {
            pacer.sent(0);
        }
        assertThat(pacer.nanosUntilDue(0)).isEqualTo(SendPacer.INTERVAL_NANOS);
        assertThat(isDue(100, SendPacer.INTERVAL_NANOS)).isTrue();
    }

    @Test
    void an_asynchronous_replica_gets_all_writes_before_the_master_sleeps() {
        sendUntilDeferred(0);
        assertThat(pacer.isDue(Occasion.MID_ITERATION, 1, ASYNC, 0)).isFalse();
        assertThat(pacer.isDue(Occasion.BEFORE_SLEEP, 1, ASYNC, 0)).isTrue();
    }

    @Test
    void no_replica_is_deferred_while_only_a_few_replies_wait_for_the_quorum() {
        assertThat(SendPacer.endOfIteration(0)).isEqualTo(Occasion.END_OF_ITERATION);
        assertThat(SendPacer.endOfIteration(1)).isEqualTo(Occasion.URGENT);
        assertThat(SendPacer.endOfIteration(SendPacer.FEW_HELD_REPLIES + 1)).isEqualTo(Occasion.END_OF_ITERATION);
    }

    @Test
    void urgent_writes_and_full_batches_are_never_deferred() {
        sendUntilDeferred(0);
        assertThat(isDue(100, 0)).isFalse();
        assertThat(pacer.isDue(Occasion.URGENT, 1, 100, 0)).isTrue();
        assertThat(pacer.isDue(Occasion.MID_ITERATION, SendPacer.MAX_BATCH_BYTES, 100, 0))
                .isTrue();
    }

    @Test
    void a_replica_gets_writes_at_once_while_its_acks_complete_the_quorum() {
        sendUntilDeferred(0);
        pacer.acked(100, 50);
        assertThat(isDue(100, 0)).isTrue();
        pacer.acked(200, 200);
        assertThat(isDue(200, 0)).isFalse();
        pacer.acked(300, 200);
        assertThat(isDue(300, 0)).isTrue();
    }

    @Test
    void a_late_ack_that_a_replica_relays_does_not_cost_it_its_place_in_the_quorum() {
        sendUntilDeferred(0);
        pacer.acked(100, 50);
        pacer.acked(80, 100);
        assertThat(isDue(100, 0)).isTrue();
    }
}
