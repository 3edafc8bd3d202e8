package io.redisreplicaset.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.FailoverStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.resource.SwitchoverCommand.Verdict;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SwitchoverCommandTest {
    private static final Instant START = Instant.EPOCH;

    private final SwitchoverCommand command = SwitchoverCommand.NONE.seen(Optional.of("cache-1"), START);

    @Test
    void no_switchover_result_is_reported_without_the_annotation() {
        assertThat(SwitchoverCommand.NONE.judge(masterIs("cache-0"), START)).isEqualTo(new Verdict.Open());
    }

    @Test
    void the_request_is_pending_while_the_target_is_not_master() {
        assertThat(command.judge(masterIs("cache-0"), START.plusSeconds(59))).isEqualTo(new Verdict.Open());
    }

    @Test
    void the_request_is_done_when_the_target_is_master() {
        assertThat(command.judge(masterIs("cache-1"), START)).isEqualTo(new Verdict.Done());
    }

    @Test
    void the_request_stays_pending_during_an_election() {
        RedisReplicaSetStatus under = masterIs("cache-1").toBuilder()
                .failover(new FailoverStatus(
                        7,
                        "operator",
                        FailoverKind.SWITCHOVER,
                        FailoverStage.PAUSING,
                        null,
                        null,
                        null,
                        "asked for",
                        0,
                        START))
                .build();

        assertThat(command.judge(under, START)).isEqualTo(new Verdict.Open());
    }

    @Test
    void a_failed_request_is_not_retried() {
        assertThat(command.failed().judge(masterIs("cache-0"), START)).isEqualTo(new Verdict.FailureReported());
    }

    @Test
    void the_request_times_out_if_the_target_cannot_be_promoted() {
        Verdict verdict = command.judge(masterIs("cache-0"), START.plus(SwitchoverCommand.TIMEOUT));

        assertThat(verdict).isInstanceOf(Verdict.TimedOut.class);
        assertThat(((Verdict.TimedOut) verdict).message(Optional.of("it does not answer")))
                .isEqualTo("cache-1 could not be promoted within 60 s: it does not answer");
    }

    @Test
    void a_different_target_starts_a_new_request() {
        SwitchoverCommand next = command.failed().seen(Optional.of("cache-2"), START.plusSeconds(300));

        assertThat(next.judge(masterIs("cache-0"), START.plusSeconds(300))).isEqualTo(new Verdict.Open());
    }

    @Test
    void rereading_the_same_annotation_does_not_restart_the_switchover_timeout() {
        assertThat(command.seen(Optional.of("cache-1"), START.plusSeconds(30)).since())
                .isEqualTo(START);
    }

    @Test
    void a_failed_switchover_is_ignored_if_none_was_requested() {
        assertThat(SwitchoverCommand.NONE.failed().hasFailed()).isFalse();
    }

    private static RedisReplicaSetStatus masterIs(String name) {
        return RedisReplicaSetStatus.empty().toBuilder().master(name).build();
    }
}
