package io.redisreplicaset.operator.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class LossBoundTest {
    private static final long ISOLATION_MILLIS = 1_000;

    @Test
    void no_write_loss_is_tolerated_during_a_switchover() {
        LossBound bound = bound(strike(5_000, "5000 switch-over replica", "cache-1"));

        assertThat(bound.allows(answeredAt(5_000))).isFalse();
    }

    @Test
    void a_killed_master_may_lose_unreplicated_writes() {
        LossBound bound = bound(strike(10_000, "10000 kill master", "cache-0"));

        assertThat(bound.allows(answeredAt(9_900))).isTrue();
        assertThat(bound.allows(answeredAt(8_000))).isFalse();
        assertThat(bound.allows(answeredAt(13_000))).isFalse();
    }

    @Test
    void a_simultaneous_failure_of_a_majority_may_lose_any_write() {
        LossBound bound =
                bound(strike(10_000, "10000 kill master", "cache-0"), strike(10_500, "10500 kill replica", "cache-1"));

        assertThat(bound.allows(answeredAt(1))).isTrue();
        assertThat(bound.describe(List.of())).isEqualTo("a majority was hit at once: no bound");
    }

    private static LossBound bound(InjectedFault... strikes) {
        return LossBound.of(List.of(strikes), 3, ISOLATION_MILLIS);
    }

    private static InjectedFault strike(long atMillis, String event, String node) {
        long at = TimeUnit.MILLISECONDS.toNanos(atMillis);
        return new InjectedFault(Event.of(event), List.of(node), at, at);
    }

    private static Operation answeredAt(long millis) {
        long at = TimeUnit.MILLISECONDS.toNanos(millis);
        return new Operation(
                Verb.ADD, "set", 1, 0, Outcome.OK, at - 1, at, new ConnectionInfo(0, "cache-0", 1, true, true));
    }
}
