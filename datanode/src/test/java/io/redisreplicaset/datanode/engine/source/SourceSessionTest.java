package io.redisreplicaset.datanode.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.engine.replica.FakeUpstream;
import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the cut-over: which commands the source receives, and when the set starts to accept writes. The set has two
/// voters and a write quorum of two.
final class SourceSessionTest {
    private static final String VOTER = "c".repeat(40);
    private static final String SURVEY = "CONFIG GET min-replicas-to-write";
    private static final String PAUSE = "CLIENT PAUSE 2000 WRITE";
    private static final String UNPAUSE = "CLIENT UNPAUSE";
    private static final String FENCE = "CONFIG SET min-replicas-to-write 1000000";

    private final ImportUnderTest source;
    private final WiredNode node;

    SourceSessionTest(@TempDir Path directory) {
        source = new ImportUnderTest(directory, VOTER);
        node = source.node;
        source.follow();
        voterCatchesUp();
    }

    private void voterCatchesUp() {
        node.ackedBy(VOTER, 1);
    }

    private void assertIsClosed() {
        assertThat(node.ask("SET own 1")).startsWith("-READONLY ");
    }

    private void assertIsOpen() {
        ClientUnderTest writer = node.client();
        writer.send("SET own 1");
        voterCatchesUp();
        assertThat(writer.received()).isEqualTo("+OK");
    }

    /// Runs the cut-over until writes on the source are paused. The last write has not reached the other voter.
    private void reachHolding() {
        source.sourceCommand("CUTOVER safe");
        assertThat(source.answer()).containsExactly(SURVEY);
        source.write("SET last 1");
        assertThat(source.answer()).containsExactly(PAUSE);
    }

    /// Runs the cut-over until the command that blocks writes on the source is sent but not yet answered.
    private void reachFencing() {
        reachHolding();
        voterCatchesUp();
    }

    private void answerFence() {
        assertThat(source.answer()).endsWith(FENCE);
        assertThat(source.answer()).containsExactly("CONFIG REWRITE");
    }

    @Test
    void the_source_is_paused_then_fenced_and_let_go_when_the_set_is_open() {
        reachFencing();
        assertIsClosed();

        answerFence();

        assertIsOpen();
        assertThat(source.stream().isOver()).isTrue();
        assertThat(source.answer()).containsExactly(UNPAUSE);
        assertThat(source.line().isOver()).isTrue();
        assertThat(node.status("cutoverNote")).startsWith("no write was lost");
    }

    @Test
    void a_write_that_slips_in_before_the_fence_is_with_a_quorum_before_the_set_opens() {
        reachFencing();
        source.offset += RequestText.wire("SET slipped 1").length();

        answerFence();
        assertIsClosed();
        source.stream().streams("SET slipped 1");
        assertIsClosed();
        voterCatchesUp();

        assertIsOpen();
        assertThat(node.ask("GET slipped")).isEqualTo("\"1\"");
    }

    @Test
    void a_source_is_not_paused_for_a_set_that_is_behind() {
        source.offset += 500;
        source.sourceCommand("CUTOVER safe");

        for (int i = 0; i < 3; i++) {
            assertThat(source.answer()).containsExactly(SURVEY);
            node.advance(500);
        }

        assertThat(node.status("cutoverNote")).isEqualTo("the set is behind the source");
    }

    @Test
    void a_set_that_does_not_catch_up_in_a_second_gives_the_source_its_writes_back() {
        reachHolding();

        node.advance(1000);
        assertThat(source.line().takeRequests()).isEmpty();
        node.advance(100);

        assertThat(source.answer()).containsExactly(UNPAUSE);
        assertThat(node.status("cutover")).isEqualTo("failed");
        assertIsClosed();
    }

    @Test
    void cancel_ends_the_pause_and_the_set_follows_on() {
        reachHolding();

        source.sourceCommand("CUTOVER cancel");
        assertThat(source.answer()).containsExactly(UNPAUSE);
        source.write("SET later 1");
        voterCatchesUp();

        assertThat(source.line().takeRequests()).isEmpty();
        assertThat(node.ask("GET later")).isEqualTo("\"1\"");
        assertIsClosed();
    }

    @Test
    void a_repeated_command_does_not_restart_the_cut_over() {
        reachHolding();

        source.sourceCommand("CUTOVER safe");

        assertThat(source.line().takeRequests()).isEmpty();
        assertThat(node.status("cutover")).isEqualTo("holding");
    }

    @Test
    void losing_the_control_connection_in_the_pause_fails_the_attempt_and_the_next_unpauses() {
        reachHolding();

        source.line().closes();
        node.advance(500);
        source.acceptControlConnection();
        source.answer();

        assertThat(source.answer()).containsExactly(UNPAUSE);
        assertThat(node.status("cutover")).isEqualTo("failed");
    }

    /// The source may already reject writes, so aborting could leave neither side writable.
    @Test
    void a_fence_whose_answer_is_lost_is_set_again() {
        reachFencing();

        source.line().closes();
        node.advance(500);
        assertIsClosed();
        source.acceptControlConnection();
        source.answer();
        answerFence();

        assertIsOpen();
    }

    @Test
    void a_source_that_refuses_the_fence_keeps_the_writes() {
        reachFencing();
        source.answers.put(FENCE, "-NOPERM no");

        source.answer();

        assertThat(source.answer()).containsExactly(UNPAUSE);
        assertThat(node.status("cutoverNote")).isEqualTo("can't block writes on the source: NOPERM no");
        assertIsClosed();
    }

    @Test
    void a_source_that_is_found_closed_is_not_paused() {
        source.answers.put(
                SURVEY, RequestText.wire("min-replicas-to-write 1000000").strip());

        source.sourceCommand("CUTOVER safe");
        source.answer();
        answerFence();

        assertIsOpen();
        assertThat(source.line().takeRequests()).isEmpty();
    }

    @Test
    void a_master_that_is_deposed_in_the_pause_ends_it_and_sets_no_fence() {
        reachHolding();

        node.coordinatorCommand("FENCE set-1 2 me");

        assertThat(source.stream().isOver()).isTrue();
        assertThat(source.answer()).containsExactly(UNPAUSE);
        assertThat(source.line().isOver()).isTrue();
    }

    @Test
    void an_unfenced_cut_over_waits_for_all_that_the_source_holds_and_sends_it_nothing() {
        source.write("SET last 1");

        source.sourceCommand("CUTOVER unfenced");
        assertThat(source.answer()).isEmpty();
        assertIsClosed();
        voterCatchesUp();

        assertIsOpen();
        assertThat(source.line().takeRequests()).isEmpty();
        assertThat(node.upstreams.attempts()).allMatch(FakeUpstream::isOver);
    }

    @Test
    void force_opens_the_set_without_the_source_but_only_for_the_data_that_were_named() {
        source.stream().closes();
        source.line().closes();

        assertThat(source.sourceCommand("FORCE 00000000")).startsWith("-OTHERDATA ");
        assertIsClosed();
        source.sourceCommand("FORCE " + node.replicationId().substring(0, 8));

        assertIsOpen();
        assertThat(node.status("cutoverNote")).startsWith("forced");
        assertThat(node.upstreams.attempts()).allMatch(FakeUpstream::isOver);
    }

    @Test
    void the_first_own_write_selects_its_database_wherever_the_source_left_the_stream() {
        FakeReplica replica = FakeReplica.online(node, 7002);
        source.write("SELECT 2", "SET n 1");
        source.sourceCommand("FORCE " + node.replicationId().substring(0, 8));

        assertIsOpen();

        assertThat(replica.stream()).endsWith("SELECT 0", "SET own 1");
    }
}
