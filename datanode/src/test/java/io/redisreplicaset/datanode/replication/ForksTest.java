package io.redisreplicaset.datanode.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.ReplicationHistory.Fork;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ForksTest {
    private static Fork fork(int id, long offset) {
        return new Fork(new ReplicationId("%040x".formatted(id)), offset);
    }

    @Test
    void merging_puts_the_later_forks_first_and_keeps_the_highest_offset_of_an_id() {
        Forks merged = new Forks(List.of(fork(2, 50), fork(1, 10))).with(new Forks(List.of(fork(3, 70), fork(2, 40))));

        assertThat(merged.all()).containsExactly(fork(3, 70), fork(2, 50), fork(1, 10));
    }

    @Test
    void the_oldest_fork_is_dropped_at_the_limit() {
        Forks forks = Forks.NONE;
        for (int id = 0; id <= ReplicationHistory.MAX_FORKS; id++) {
            forks = forks.with(new Forks(List.of(fork(id, 1))));
        }

        assertThat(forks.all()).hasSize(ReplicationHistory.MAX_FORKS).doesNotContain(fork(0, 1));
    }

    @Test
    void parsing_leaves_out_malformed_entries() {
        Forks forks = new Forks(List.of(fork(2, 50), fork(1, 10)));

        assertThat(Forks.parse("x=1," + forks.text() + "," + "a".repeat(40) + "=0,"))
                .isEqualTo(forks);
    }
}
