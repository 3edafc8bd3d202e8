package io.redisreplicaset.datanode.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.LatencyAllowance;
import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.source.Cutover.Stage;
import io.redisreplicaset.datanode.source.Cutover.Step;
import io.redisreplicaset.datanode.source.SourceInfo.Scripts;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CutoverTest {
    private static final ReplicationId ID = new ReplicationId("a".repeat(40));
    private static final Step WAIT = new Step.Wait();
    private static final Step OPEN = new Step.Open();
    private static final Step PROBE = new Step.Ask(SourceInfo.SURVEY);
    private static final Step PAUSE = new Step.Ask(List.of(List.of("CLIENT", "PAUSE", "2000", "WRITE")));
    private static final Step FENCE = new Step.Ask(Cutover.FENCE);
    private static final Step REWRITE = new Step.Ask(List.of(Cutover.REWRITE));

    private Cutover cutover = new Cutover(true, LatencyAllowance.NONE, 0);
    private long now;
    private boolean isMaster = true;
    private boolean isSet;
    private boolean hasYielded;
    private boolean isClosed;
    private Scripts scripts = Scripts.OBEY_FENCE;

    private Step holding(long offset) {
        return holding(offset, offset);
    }

    private Step holding(long offset, long committed) {
        return cutover.next(
                new Cutover.Progress(Optional.of(new SourcePosition(ID, offset)), offset, committed), true, now);
    }

    private void sourceEndsAt(long offset) {
        cutover.answered(Optional.empty(), info(ID, offset), now);
    }

    private SourceInfo info(ReplicationId id, long offset) {
        return new SourceInfo(
                isMaster,
                new SourcePosition(id, offset),
                Optional.empty(),
                isSet,
                hasYielded,
                isClosed,
                scripts,
                Optional.empty());
    }

    private void untilPaused() {
        assertThat(holding(10)).isEqualTo(PROBE);
        sourceEndsAt(10);
        assertThat(holding(10)).isEqualTo(PAUSE);
    }

    private Step untilFenced() {
        untilPaused();
        sourceEndsAt(20);
        return holding(20);
    }

    private void fencedAt(long offset) {
        sourceEndsAt(offset);
        assertThat(holding(20)).isEqualTo(REWRITE);
        sourceEndsAt(offset);
    }

    @Test
    void a_source_that_restarts_before_config_rewrite_is_fenced_again() {
        untilFenced();
        sourceEndsAt(20);
        assertThat(holding(20)).isEqualTo(REWRITE);

        cutover.lost("it has restarted", now);
        now += Cutover.RETRY_NANOS;

        assertThat(holding(20)).isEqualTo(FENCE);
    }

    @Test
    void a_diverged_source_is_not_fenced_again_after_a_restart() {
        untilFenced();
        cutover.lost("it has restarted", now);
        cutover.answered(Optional.empty(), info(new ReplicationId("b".repeat(40)), 0), now);
        now += Cutover.RETRY_NANOS;

        assertThat(cutover.next(new Cutover.Progress(Optional.empty(), 20, 20), true, now))
                .isEqualTo(WAIT);
        assertThat(cutover.note()).contains("has diverged");

        sourceEndsAt(10);
        assertThat(holding(20)).isEqualTo(FENCE);
    }

    @Test
    void a_failed_config_rewrite_warns_that_the_fence_will_not_survive_a_restart() {
        untilFenced();
        sourceEndsAt(20);
        holding(20);
        cutover.answered(Optional.of("ERR Read-only file system"), info(ID, 20), now);

        assertThat(holding(20)).isEqualTo(OPEN);
        assertThat(cutover.outcome(now)).contains("accept writes again if it restarts", "Read-only file system");
    }

    @Test
    void waits_for_writes_that_the_source_accepted_during_the_pause() {
        assertThat(untilFenced()).isEqualTo(FENCE);
        fencedAt(30);

        assertThat(holding(20)).isEqualTo(WAIT);
        assertThat(holding(30)).isEqualTo(OPEN);
        assertThat(cutover.cleanupCommands()).containsExactly(Cutover.UNPAUSE);
    }

    @Test
    void waits_until_the_final_source_offset_is_committed() {
        untilFenced();
        fencedAt(30);

        assertThat(holding(30, 29)).isEqualTo(WAIT);
        assertThat(holding(44, 30)).isEqualTo(OPEN);
    }

    @Test
    void a_matching_offset_with_another_replication_id_does_not_complete_the_cutover() {
        untilFenced();
        sourceEndsAt(20);
        assertThat(holding(20)).isEqualTo(REWRITE);
        cutover.answered(Optional.empty(), info(new ReplicationId("b".repeat(40)), 0), now);

        assertThat(holding(20)).isEqualTo(WAIT);
    }

    @Test
    void does_not_pause_the_source_while_catching_up_is_slow() {
        holding(10);
        sourceEndsAt(20);
        now += Cutover.REHEARSAL_NANOS + 1;

        assertThat(holding(20)).isEqualTo(PROBE);
        assertThat(cutover.cleanupCommands()).isEmpty();
    }

    @Test
    void fails_and_unpauses_the_source_if_the_last_writes_time_out() {
        untilPaused();
        sourceEndsAt(20);
        now += Cutover.HOLD_NANOS + 1;

        assertThat(holding(19)).isEqualTo(WAIT);
        assertThat(cutover.stage()).isEqualTo(Stage.FAILED);
        assertThat(cutover.cleanupCommands()).containsExactly(Cutover.UNPAUSE);
    }

    @Test
    void cutover_continues_if_pausing_the_source_fails_but_aborts_if_fencing_the_source_fails() {
        untilPaused();
        cutover.answered(Optional.of("ERR syntax error"), info(ID, 20), now);
        assertThat(holding(20)).isEqualTo(FENCE);

        cutover.answered(Optional.of("ERR unknown command"), info(ID, 20), now);
        assertThat(holding(20)).isEqualTo(WAIT);
        assertThat(cutover.stage()).isEqualTo(Stage.FAILED);
    }

    @Test
    void fencing_the_source_is_retried_for_as_long_as_the_source_does_not_answer() {
        untilFenced();
        cutover.lost("the link is cut", now);
        now += 100 * Cutover.HOLD_NANOS;

        assertThat(holding(20)).isEqualTo(FENCE);
        fencedAt(20);
        assertThat(holding(20)).isEqualTo(OPEN);
    }

    @Test
    void an_info_reply_after_reconnecting_does_not_confirm_the_fence() {
        untilFenced();
        cutover.lost("the link is cut", now);
        sourceEndsAt(20);

        assertThat(holding(20)).isEqualTo(WAIT);
    }

    @Test
    void cutover_keeps_retrying_after_errors_if_an_earlier_attempt_already_fenced_the_source() {
        isClosed = true;
        holding(10);
        sourceEndsAt(20);
        assertThat(holding(10)).isEqualTo(FENCE);

        cutover.answered(Optional.of("NOPERM"), info(ID, 20), now);
        cutover.lost("the link is cut", now);
        now += 100 * Cutover.HOLD_NANOS;

        assertThat(holding(20)).isEqualTo(FENCE);
        assertThat(cutover.outcome(now)).contains("blocked before this attempt").doesNotContain("held for");
    }

    @Test
    void cutover_fails_without_changing_the_source_if_scripts_could_bypass_its_write_block() {
        scripts = Scripts.PASS_FENCE;
        holding(10);
        sourceEndsAt(10);

        assertThat(cutover.stage()).isEqualTo(Stage.FAILED);
        assertThat(cutover.note()).contains("before Redis 7.0", "unfenced");
        assertThat(cutover.cleanupCommands()).isEmpty();
    }

    @Test
    void the_outcome_warns_if_scripts_can_bypass_the_write_block_on_the_source() {
        scripts = Scripts.WOULD_PASS_FENCE;
        untilPaused();
        scripts = Scripts.OBEY_FENCE;
        sourceEndsAt(20);

        assertThat(holding(20)).isEqualTo(FENCE);
        assertThat(cutover.outcome(now)).endsWith("A script could still write there");
    }

    @Test
    void fails_if_the_source_is_a_replica() {
        isMaster = false;
        holding(10);
        sourceEndsAt(10);

        assertThat(cutover.stage()).isEqualTo(Stage.FAILED);
    }

    @Test
    void cutover_from_another_replica_set_completes_only_once_that_set_confirms_it_stopped_writes() {
        isSet = true;
        assertThat(untilFenced()).isEqualTo(new Step.Ask(Cutover.FENCE_OF_A_SET));
        sourceEndsAt(20);
        now += Cutover.RETRY_NANOS;
        assertThat(holding(20)).isEqualTo(new Step.Ask(Cutover.FENCE_OF_A_SET));

        hasYielded = true;
        sourceEndsAt(20);
        assertThat(holding(20)).isEqualTo(OPEN);
    }

    @Test
    void an_unfenced_cutover_catches_up_without_modifying_the_source() {
        cutover = new Cutover(false, LatencyAllowance.NONE, 0);
        assertThat(holding(10)).isEqualTo(new Step.Ask(List.of()));
        sourceEndsAt(20);

        assertThat(holding(10)).isEqualTo(WAIT);
        assertThat(holding(20)).isEqualTo(OPEN);
        assertThat(cutover.cleanupCommands()).isEmpty();
    }

    @Test
    void a_long_detection_timeout_lets_a_set_with_distant_replicas_cut_over() {
        cutover = new Cutover(true, LatencyAllowance.ofDetectionMillis(5000), 0);
        holding(10, 0);
        sourceEndsAt(10);

        now += 250_000_000;
        assertThat(holding(10)).isEqualTo(new Step.Ask(List.of(List.of("CLIENT", "PAUSE", "3800", "WRITE"))));
        sourceEndsAt(20);

        now += 1_500_000_000;
        assertThat(holding(20)).isEqualTo(FENCE);
    }
}
