package io.redisreplicaset.operator.topology.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class HistoryPositionTest {
    @Test
    void a_later_epoch_outranks_any_offset() {
        assertThat(new HistoryPosition(3, 10)).isGreaterThan(new HistoryPosition(2, 1_000_000));
    }

    @Test
    void within_an_epoch_the_higher_offset_ranks_higher() {
        assertThat(new HistoryPosition(2, 11)).isGreaterThan(new HistoryPosition(2, 10));
        assertThat(new HistoryPosition(2, 11)).isEqualByComparingTo(new HistoryPosition(2, 11));
    }

    @Test
    void a_position_is_printed_as_epoch_and_offset() {
        assertThat(new HistoryPosition(2, 11)).hasToString("2:11");
    }
}
