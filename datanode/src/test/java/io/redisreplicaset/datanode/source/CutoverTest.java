package io.redisreplicaset.datanode.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.LatencyAllowance;
import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.source.Cutover.Stage;
import io.redisreplicaset.datanode.source.Cutover.Step;
import io.redisreplicaset.datanode.source.SourceInfo.Scripts;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CutoverTest {
    private static final ReplicationId ID = new ReplicationId("a".repeat(40));
    private static final Step WAIT = new Step.Wait();
    private static final Step OPEN = new Step.Open();
    private static final Step PROBE = new Step.Ask(SourceInfo.SURVEY);
    private static final Step PAUSE = new Step.Ask(List.of(List.of("CLIENT", "PAUSE", "2000", "WRITE")));
    private static final Successor WEST = new Successor("west-id", "west");
    private static final Successor NORTH = new Successor("north-id", "north");
    private static final Step FENCE = new Step.Ask(
            List.of(SourceInfo.GET_FENCE, List.of("CONFIG", "SET", "min-replicas-max-lag", "10"), fenceOf(WEST)));
    private static final Step YIELD = new Step.Ask(List.of(List.of("REPLICASET", "YIELD", "west-id", "west")));
    private static final Step UNNAMED_YIELD = new Step.Ask(List.of(List.of("REPLICASET", "YIELD")));
    private static final Step REWRITE = new Step.Ask(List.of(Cutover.REWRITE));

    private ImportIdentity identity = new ImportIdentity(Optional.of(WEST), false);
    private Cutover cutover = new Cutover(true, () -> identity, LatencyAllowance.NONE, 0);
    private long now;
    private boolean isMaster = true;
    private boolean isSet;
    private boolean hasYielded;
    private Closure closure = new Closure.Open();
    private boolean namesSuccessors = true;
    private Optional<String> sourceObstacle = Optional.empty();
    private Optional<String> ownObstacle = Optional.empty();
    private Scripts scripts = Scripts.OBEY_FENCE;

    private static List<String> fenceOf(Successor successor) {
        return List.of("CONFIG", "SET", "min-replicas-to-write", Long.toString(successor.fenceValue()));
    }

    private Step holding(long offset) {
        return holding(offset, offset);
    }

    private Step holding(long offset, long committed) {
        return cutover.next(
                new Cutover.Progress(Optional.of(new SourcePosition(ID, offset)), offset, committed, ownObstacle),
                true,
                now);
    }

    private void sourceEndsAt(long offset) {
        cutover.answered(Optional.empty(), info(ID, offset), now);
    }

    private SourceInfo info(ReplicationId id, long offset) {
        return new SourceInfo(
                isMaster,
                new SourcePosition(id, offset),
                Forks.NONE,
                isSet,
                hasYielded,
                closure,
                namesSuccessors,
                sourceObstacle,
                scripts,
                Optional.empty(),
                Optional.empty(),
                SourceChain.EMPTY,
                false);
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

        assertThat(cutover.next(new Cutover.Progress(Optional.empty(), 20, 20, ownObstacle), true, now))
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
        closure = new Closure.Fenced(WEST.fenceValue());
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
        assertThat(untilFenced()).isEqualTo(YIELD);
        sourceEndsAt(20);
        now += Cutover.RETRY_NANOS;
        assertThat(holding(20)).isEqualTo(YIELD);

        hasYielded = true;
        sourceEndsAt(20);
        assertThat(holding(20)).isEqualTo(OPEN);
    }

    private void yielded(Closure to) {
        isSet = true;
        hasYielded = true;
        closure = to;
    }

    private Step afterSurvey() {
        holding(10);
        sourceEndsAt(10);
        return holding(10);
    }

    private void assertHasFailed(String note) {
        assertThat(cutover.stage()).isEqualTo(Stage.FAILED);
        assertThat(cutover.note()).contains(note);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_cutover_from_a_set_that_yielded_to_another_fails_by_name(boolean fences) {
        cutover = new Cutover(fences, () -> identity, LatencyAllowance.NONE, 0);
        yielded(new Closure.Yielded(NORTH));

        assertThat(afterSurvey()).isEqualTo(WAIT);
        assertHasFailed("already yielded to north,");
    }

    @Test
    void a_later_import_of_the_successor_cannot_use_the_yield_again() {
        yielded(new Closure.Yielded(new Successor("earlier-id", "west")));

        assertThat(afterSurvey()).isEqualTo(WAIT);
        assertHasFailed("west (an earlier import");
    }

    @Test
    void a_later_master_of_the_successor_finishes_the_cutover_despite_an_obstacle() {
        yielded(new Closure.Yielded(WEST));
        sourceObstacle = Optional.of("a replica is down");

        assertThat(afterSurvey()).isEqualTo(YIELD);
        sourceEndsAt(10);
        assertThat(holding(10)).isEqualTo(OPEN);
    }

    @Test
    void a_yield_that_a_failover_of_the_source_replaced_by_another_fails_the_cutover() {
        isSet = true;
        untilFenced();
        sourceEndsAt(20);
        now += Cutover.RETRY_NANOS;
        holding(20);

        yielded(new Closure.Yielded(NORTH));
        cutover.answered(Optional.of("YIELDED to north"), info(ID, 20), now);

        assertHasFailed("north");
    }

    @Test
    void a_set_of_an_older_release_gets_a_yield_without_arguments() {
        isSet = true;
        namesSuccessors = false;
        assertThat(untilFenced()).isEqualTo(UNNAMED_YIELD);

        yielded(new Closure.Unnamed());
        sourceEndsAt(20);

        assertThat(holding(20)).isEqualTo(OPEN);
    }

    @Test
    void a_yield_without_a_name_that_was_there_before_the_attempt_fails_it() {
        yielded(new Closure.Unnamed());

        assertThat(afterSurvey()).isEqualTo(WAIT);
        assertHasFailed("a set that it can't name");
    }

    @Test
    void a_yield_without_a_name_that_comes_first_fails_the_cutover() {
        isSet = true;
        untilFenced();

        yielded(new Closure.Unnamed());
        cutover.answered(Optional.of("YIELDED to another"), info(ID, 20), now);

        assertHasFailed("a set that it can't name");
    }

    @Test
    void a_shard_continues_from_the_unnamed_yield_of_its_operator() {
        identity = new ImportIdentity(Optional.empty(), true);
        yielded(new Closure.Unnamed());

        assertThat(afterSurvey()).isEqualTo(UNNAMED_YIELD);
        sourceEndsAt(10);
        assertThat(holding(10)).isEqualTo(OPEN);
    }

    @Test
    void a_shard_with_a_name_does_not_use_it_after_an_unnamed_yield() {
        identity = new ImportIdentity(Optional.of(WEST), true);
        yielded(new Closure.Unnamed());

        assertThat(afterSurvey()).isEqualTo(UNNAMED_YIELD);
    }

    @Test
    void a_redis_server_that_another_set_has_closed_is_left_alone() {
        closure = new Closure.Fenced(NORTH.fenceValue());

        assertThat(afterSurvey()).isEqualTo(WAIT);
        assertHasFailed("another cut-over has closed the source");
        assertThat(cutover.cleanupCommands()).isEmpty();
    }

    @Test
    void the_fence_of_a_set_that_came_first_is_put_back() {
        untilFenced();

        closure = new Closure.Fenced(NORTH.fenceValue());
        sourceEndsAt(20);

        assertHasFailed("another cut-over has closed the source");
        assertThat(cutover.cleanupCommands()).containsExactly(fenceOf(NORTH), Cutover.UNPAUSE);
    }

    @Test
    void a_source_that_cannot_commit_is_not_paused_and_fails_the_cutover_after_a_while() {
        sourceObstacle = Optional.of("a replica is down");
        assertThat(afterSurvey()).isEqualTo(WAIT);
        assertThat(cutover.stage()).isEqualTo(Stage.WAITING);

        now += Cutover.MAX_OBSTRUCTED_NANOS;
        afterSurvey();

        assertHasFailed("the source could not commit its yield, because a replica is down");
        assertThat(cutover.cleanupCommands()).isEmpty();
    }

    @Test
    void a_cutover_begins_once_the_set_has_its_quorum_again() {
        ownObstacle = Optional.of("a replica is down");
        assertThat(afterSurvey()).isEqualTo(WAIT);
        assertThat(cutover.note()).startsWith("the set could not commit");

        ownObstacle = Optional.empty();
        now += Cutover.RETRY_NANOS;

        assertThat(afterSurvey()).isEqualTo(PAUSE);
    }

    @Test
    void a_quorum_that_is_lost_during_the_pause_fails_the_cutover_before_the_fence() {
        untilPaused();
        sourceEndsAt(20);
        ownObstacle = Optional.of("a replica is down");

        assertThat(holding(20)).isEqualTo(WAIT);
        assertHasFailed("the set could not commit");
    }

    @Test
    void an_unfenced_cutover_catches_up_without_modifying_the_source() {
        cutover = new Cutover(false, () -> identity, LatencyAllowance.NONE, 0);
        assertThat(holding(10)).isEqualTo(new Step.Ask(List.of()));
        sourceEndsAt(20);

        assertThat(holding(10)).isEqualTo(WAIT);
        assertThat(holding(20)).isEqualTo(OPEN);
        assertThat(cutover.cleanupCommands()).isEmpty();
    }

    @Test
    void a_long_detection_timeout_lets_a_set_with_distant_replicas_cut_over() {
        cutover = new Cutover(true, () -> identity, LatencyAllowance.ofDetectionMillis(5000), 0);
        holding(10, 0);
        sourceEndsAt(10);

        now += 250_000_000;
        assertThat(holding(10)).isEqualTo(new Step.Ask(List.of(List.of("CLIENT", "PAUSE", "3800", "WRITE"))));
        sourceEndsAt(20);

        now += 1_500_000_000;
        assertThat(holding(20)).isEqualTo(FENCE);
    }
}
