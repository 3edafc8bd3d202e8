package io.redisreplicaset.datanode.slots;

import static io.redisreplicaset.datanode.slots.UnannouncedMaster.WAIT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class UnannouncedMasterTest {
    private static final ElectedMaster WINNER = new ElectedMaster(0, 3, "winner", false);

    private final UnannouncedMaster master = new UnannouncedMaster();

    @Test
    void a_winner_is_announced_after_a_wait_and_while_it_answers() {
        master.heard(WINNER, 0);
        assertThat(master.due(0)).isEmpty();

        master.heard(WINNER, WAIT_NANOS);
        assertThat(master.due(WAIT_NANOS)).contains(WINNER);

        master.heard(new ElectedMaster(0, 2, "predecessor", false), 2 * WAIT_NANOS);
        assertThat(master.due(2 * WAIT_NANOS)).isEmpty();
    }

    @Test
    void only_an_announcement_of_its_own_shard_and_epoch_stops_the_replica() {
        master.heard(WINNER, 0);
        master.heard(WINNER, WAIT_NANOS);

        master.received(new ElectedMaster(1, 3, "other", false), WAIT_NANOS);
        master.received(new ElectedMaster(0, 2, "predecessor", false), WAIT_NANOS);
        assertThat(master.due(WAIT_NANOS)).contains(WINNER);

        master.received(new ElectedMaster(0, 3, "winner", true), WAIT_NANOS);
        assertThat(master.due(WAIT_NANOS)).isEmpty();
    }
}
