package io.redisreplicaset.operator.archiver;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class HoldRoundTest {
    @Test
    void quick_masters_are_paused_in_one_round() {
        assertThat(HoldRound.plan(List.of(ofMillis(1), ofMillis(4))))
                .containsExactly(new HoldRound(List.of(0, 1), ofMillis(112)));
    }

    @Test
    void quick_masters_never_wait_for_a_busy_one() {
        assertThat(HoldRound.plan(List.of(ofMillis(1), ofMillis(700), ofMillis(2))))
                .containsExactly(
                        new HoldRound(List.of(1), ofMillis(2_200)), new HoldRound(List.of(0, 2), ofMillis(106)));
    }
}
