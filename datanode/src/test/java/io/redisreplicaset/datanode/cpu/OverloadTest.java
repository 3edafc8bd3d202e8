package io.redisreplicaset.datanode.cpu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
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
    void two_fully_throttled_seconds_suspend_pacing_for_one_second() {
        assertThat(statesAfter(1, 1, 1, 0, 0)).isEqualTo("-S---");
    }

    @Test
    void a_calm_second_ends_a_suspension_and_makes_the_next_one_short_again() {
        assertThat(statesAfter(1, 1, 1, 1, 1, 0.1, 1, 1, 1)).isEqualTo("-S--S--S-");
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
    void suspensions_double_up_to_five_seconds_while_the_overload_lasts() {
        double[] throttled = DoubleStream.generate(() -> 1).limit(28).toArray();

        assertThat(statesAfter(throttled)).isEqualTo("-S--SS--SSSS--SSSSS--SSSSS--");
    }
}
