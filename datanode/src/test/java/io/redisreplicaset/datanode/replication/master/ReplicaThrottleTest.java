package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.master.ReplicaThrottle.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A streaming replica without a disk backlog, which reads 2 MB in each second.
final class ReplicaThrottleTest {
    private static final long MB = 1_000_000;
    private static final long SECOND = 1_000_000_000L;
    private static final long HARD_BYTES = 120 * MB;

    private final ReplicaThrottle throttle = new ReplicaThrottle(0);
    private ThrottleScope scope = ThrottleScope.AUTO;
    private long seconds;

    /// Returns how many more bytes may be written.
    private long afterOneSecond(Kind kind, long lagBytes) {
        seconds++;
        long sentBytes = seconds * 2 * MB;
        long offset = sentBytes + lagBytes;
        var limits = new OutputLimitWatch.Limits(HARD_BYTES, 0, 0, MB);
        var upstream = new FlowControl.Upstream(offset, MB, limits, HARD_BYTES, scope, 60 * SECOND, false, false);
        var state = new ReplicaThrottle.State(kind, ReplicaSession.resumed(0), lagBytes, lagBytes, 0, sentBytes, false);
        return throttle.update(upstream, state, seconds * SECOND) - offset;
    }

    @ParameterizedTest
    @CsvSource({
        "none, false, false, MEMBER, false",
        "members, false, false, MEMBER, true",
        "members, false, false, OUTSIDE, false",
        "auto, false, false, OUTSIDE, true",
        "auto, false, false, TOOL, false",
        "auto, true, false, OUTSIDE, false",
        "auto, false, true, OUTSIDE, false",
        "auto, true, true, MEMBER, true",
        "all, true, true, OUTSIDE, true",
        "all, false, false, TOOL, true"
    })
    void repl_throttle_selects_the_replicas_for_which_writers_wait(
            String replThrottle, boolean isLimitLowered, boolean isQuorumReplica, Kind kind, boolean holdsWriters) {
        scope = ThrottleScope.of(replThrottle, isLimitLowered, isQuorumReplica);

        afterOneSecond(kind, MB);

        assertThat(throttle.holdsWriters()).isEqualTo(holdsWriters);
    }

    @ParameterizedTest
    @CsvSource({"MEMBER, true", "OUTSIDE, false"})
    void only_a_member_is_forced_to_catch_up_while_the_backlog_has_space(Kind kind, boolean isThrottled) {
        while (seconds < 60) {
            afterOneSecond(kind, 10 * MB);
        }

        assertThat(afterOneSecond(kind, 10 * MB) <= 0).isEqualTo(isThrottled);
    }

    @Test
    void a_replica_that_has_caught_up_keeps_half_of_its_output_buffer_for_a_large_write() {
        afterOneSecond(Kind.MEMBER, 0);

        assertThat(afterOneSecond(Kind.MEMBER, HARD_BYTES / 3)).isZero();
    }

    @Test
    void writers_wait_again_for_an_outside_replica_that_used_up_its_time_once_it_has_caught_up() {
        afterOneSecond(Kind.OUTSIDE, 0);
        while (seconds < 310) {
            afterOneSecond(Kind.OUTSIDE, 50 * MB);
        }
        assertThat(throttle.holdsWriters()).isFalse();

        afterOneSecond(Kind.OUTSIDE, 0);
        afterOneSecond(Kind.OUTSIDE, MB);

        assertThat(throttle.holdsWriters()).isTrue();
    }
}
