package io.redisreplicaset.datanode.cpu;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class OverloadTest {
    /// Returns the state of pacing after each second: `S` if it is suspended, and `-` if it applies.
    private static String statesAfter(double... throttledShares) {
        Overload overload = new Overload();
        StringBuilder states = new StringBuilder();
        for (double share : throttledShares) {
            overload.addSecond(share);
            states.append(overload.suspendsPacing() ? 'S' : '-');
        }
        return states.toString();
    }

    @Test
    void two_fully_throttled_seconds_suspend_pacing_for_five_seconds() {
        assertThat(statesAfter(1, 1, 0.5, 0.5, 0.5, 0.5, 0.5, 0)).isEqualTo("-SSSSS--");
    }

    @Test
    void a_calm_second_ends_the_suspension_so_that_later_compiling_is_paced() {
        assertThat(statesAfter(1, 1, 1, 0.1, 0.5, 0)).isEqualTo("-SS---");
    }

    @Test
    void partly_throttled_seconds_take_longer_to_suspend_pacing() {
        assertThat(statesAfter(0.4, 0.4, 0.4, 0.4)).isEqualTo("---S");
    }

    @Test
    void short_bursts_and_light_throttling_do_not_suspend_pacing() {
        assertThat(statesAfter(1, 0, 1, 0.1, 1, 0.1, 0.1, 0.1)).isEqualTo("--------");
    }

    @Test
    void throttling_during_a_suspension_does_not_extend_it() {
        assertThat(statesAfter(1, 1, 1, 1, 1, 1, 1, 1, 1)).isEqualTo("-SSSSS--S");
    }
}
