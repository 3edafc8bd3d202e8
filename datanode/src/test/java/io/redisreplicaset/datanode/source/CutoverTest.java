package io.redisreplicaset.datanode.source;

import static org.assertj.core.api.Assertions.assertThat;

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
    private static final Step PAUSE = new Step.Ask(List.of(Cutover.PAUSE));
    private static final Step FENCE = new Step.Ask(Cutover.FENCE);
    private static final Step REWRITE = new Step.Ask(List.of(Cutover.REWRITE));

    private Cutover cutover = new Cutover(true, 0);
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
                isMaster, new SourcePosition(id, offset), Optional.empty(), isSet, hasYielded, isClosed, scripts);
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
    void a_source_that_is_lost_before_the_fence_is_in_its_file_is_fenced_again() {
        untilFenced();
        sourceEndsAt(20);
        assertThat(holding(20)).isEqualTo(REWRITE);

        cutover.lost("it has restarted", now);
        now += Cutover.RETRY_NANOS;

        assertThat(holding(20)).isEqualTo(FENCE);
    }

    @Test
    void a_source_that_comes_back_diverged_is_not_closed_again() {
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
    void a_fence_that_a_restart_would_end_is_reported_as_such() {
        untilFenced();
        sourceEndsAt(20);
        holding(20);
        cutover.answered(Optional.of("ERR Read-only file system"), info(ID, 20), now);

        assertThat(holding(20)).isEqualTo(OPEN);
        assertThat(cutover.outcome(now)).contains("accept writes again if it restarts", "Read-only file system");
    }

    @Test
    void opens_only_with_what_the_source_took_although_it_was_paused() {
        assertThat(untilFenced()).isEqualTo(FENCE);
        fencedAt(30);

        assertThat(holding(20)).isEqualTo(WAIT);
        assertThat(holding(30)).isEqualTo(OPEN);
        assertThat(cutover.cleanupCommands()).containsExactly(Cutover.UNPAUSE);
    }

    @Test
    void what_the_master_holds_alone_is_not_enough() {
        untilFenced();
        fencedAt(30);

        assertThat(holding(30, 29)).isEqualTo(WAIT);
        assertThat(holding(44, 30)).isEqualTo(OPEN);
    }

    @Test
    void the_same_offset_of_another_replication_id_is_not_enough() {
        untilFenced();
        sourceEndsAt(20);
        assertThat(holding(20)).isEqualTo(REWRITE);
        cutover.answered(Optional.empty(), info(new ReplicationId("b".repeat(40)), 0), now);

        assertThat(holding(20)).isEqualTo(WAIT);
    }

    @Test
    void holds_no_write_while_the_set_is_slow_to_catch_up() {
        holding(10);
        sourceEndsAt(20);
        now += Cutover.REHEARSAL_NANOS + 1;

        assertThat(holding(20)).isEqualTo(PROBE);
        assertThat(cutover.cleanupCommands()).isEmpty();
    }

    @Test
    void lets_the_writes_go_on_where_the_last_ones_do_not_arrive() {
        untilPaused();
        sourceEndsAt(20);
        now += Cutover.HOLD_NANOS + 1;

        assertThat(holding(19)).isEqualTo(WAIT);
        assertThat(cutover.stage()).isEqualTo(Stage.FAILED);
        assertThat(cutover.cleanupCommands()).containsExactly(Cutover.UNPAUSE);
    }

    @Test
    void goes_on_without_a_pause_but_not_without_a_fence() {
        untilPaused();
        cutover.answered(Optional.of("ERR syntax error"), info(ID, 20), now);
        assertThat(holding(20)).isEqualTo(FENCE);

        cutover.answered(Optional.of("ERR unknown command"), info(ID, 20), now);
        assertThat(holding(20)).isEqualTo(WAIT);
        assertThat(cutover.stage()).isEqualTo(Stage.FAILED);
    }

    @Test
    void a_fence_without_an_answer_may_stand_and_is_sent_again_however_long_it_takes() {
        untilFenced();
        cutover.lost("the link is cut", now);
        now += 100 * Cutover.HOLD_NANOS;

        assertThat(holding(20)).isEqualTo(FENCE);
        fencedAt(20);
        assertThat(holding(20)).isEqualTo(OPEN);
    }

    @Test
    void the_answer_to_a_login_is_not_taken_for_that_to_the_fence() {
        untilFenced();
        cutover.lost("the link is cut", now);
        sourceEndsAt(20);

        assertThat(holding(20)).isEqualTo(WAIT);
    }

    @Test
    void an_attempt_that_finds_the_source_closed_is_never_given_up() {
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
    void a_source_whose_scripts_would_write_on_is_not_touched() {
        scripts = Scripts.PASS_FENCE;
        holding(10);
        sourceEndsAt(10);

        assertThat(cutover.stage()).isEqualTo(Stage.FAILED);
        assertThat(cutover.note()).contains("before Redis 7.0", "unfenced");
        assertThat(cutover.cleanupCommands()).isEmpty();
    }

    @Test
    void of_an_old_source_without_scripts_it_warns_that_one_could_write() {
        scripts = Scripts.WOULD_PASS_FENCE;
        untilPaused();
        scripts = Scripts.OBEY_FENCE;
        sourceEndsAt(20);

        assertThat(holding(20)).isEqualTo(FENCE);
        assertThat(cutover.outcome(now)).endsWith("A script could still write there");
    }

    @Test
    void nothing_is_taken_over_from_a_replica() {
        isMaster = false;
        holding(10);
        sourceEndsAt(10);

        assertThat(cutover.stage()).isEqualTo(Stage.FAILED);
    }

    @Test
    void another_set_is_closed_only_when_its_next_master_will_know_it() {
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
    void without_a_fence_it_catches_up_and_sends_the_source_nothing() {
        cutover = new Cutover(false, 0);
        assertThat(holding(10)).isEqualTo(new Step.Ask(List.of()));
        sourceEndsAt(20);

        assertThat(holding(10)).isEqualTo(WAIT);
        assertThat(holding(20)).isEqualTo(OPEN);
        assertThat(cutover.cleanupCommands()).isEmpty();
    }
}
