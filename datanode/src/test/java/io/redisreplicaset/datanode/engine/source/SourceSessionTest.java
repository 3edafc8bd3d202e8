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

    private final ImportUnderTest source;
    private final WiredNode node;
    private final String fence;

    SourceSessionTest(@TempDir Path directory) {
        source = new ImportUnderTest(directory, VOTER);
        node = source.node;
        source.follow();
        fence = "CONFIG SET min-replicas-to-write " + node.status("sourceFence");
        node.coordinatorCommand("PEERS set-1 cache-1 10.0.0.1 6379");
        voterCatchesUp();
    }

    private void voterCatchesUp() {
        node.heartbeatFrom("cache-1", VOTER, 1);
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
        assertThat(source.answer()).endsWith(fence);
        assertThat(source.answer()).containsExactly("CONFIG REWRITE");
    }

    @Test
    void cutover_enables_local_writes_only_after_writes_on_the_source_are_blocked() {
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
    void cutover_waits_for_a_quorum_to_replicate_a_write_made_just_before_fencing() {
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
    void cutover_does_not_pause_the_source_while_the_import_lags() {
        source.offset += 500;
        source.sourceCommand("CUTOVER safe");

        for (int i = 0; i < 3; i++) {
            assertThat(source.answer()).containsExactly(SURVEY);
            node.advance(500);
        }

        assertThat(node.status("cutoverNote")).isEqualTo("the set is behind the source");
    }

    @Test
    void cutover_fails_and_unpauses_the_source_if_catching_up_takes_over_a_second() {
        reachHolding();

        node.advance(1000);
        assertThat(source.line().takeRequests()).isEmpty();
        node.advance(100);

        assertThat(source.answer()).containsExactly(UNPAUSE);
        assertThat(node.status("cutover")).isEqualTo("failed");
        assertIsClosed();
    }

    @Test
    void cancelling_a_cutover_unpauses_the_source_and_continues_the_import() {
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
    void a_repeated_cutover_command_does_not_restart_a_running_cutover() {
        reachHolding();

        source.sourceCommand("CUTOVER safe");

        assertThat(source.line().takeRequests()).isEmpty();
        assertThat(node.status("cutover")).isEqualTo("holding");
    }

    @Test
    void a_lost_control_connection_fails_the_cutover_and_unpauses_the_source_on_reconnect() {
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
    void fencing_the_source_is_retried_after_a_lost_reply() {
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
    void cutover_fails_and_unpauses_the_source_if_fencing_is_rejected() {
        reachFencing();
        source.answers.put(fence, "-NOPERM no");

        source.answer();

        assertThat(source.answer()).containsExactly(UNPAUSE);
        assertThat(node.status("cutoverNote")).isEqualTo("can't block writes on the source: NOPERM no");
        assertIsClosed();
    }

    @Test
    void an_idle_set_whose_replica_is_down_does_not_close_the_source() {
        node.advance(2100);
        source.answer();

        source.sourceCommand("CUTOVER safe");
        for (int i = 0; i < 65; i++) {
            assertThat(source.answer()).isSubsetOf(SURVEY);
            source.write("PING");
            node.advance(1000);
        }

        assertThat(node.status("cutover")).isEqualTo("failed");
        assertThat(node.status("cutoverNote")).contains("it needs 2 data nodes and reaches 1");
    }

    @Test
    void cutover_does_not_pause_an_already_fenced_source() {
        source.answers.put(
                SURVEY,
                RequestText.wire("min-replicas-to-write " + node.status("sourceFence"))
                        .strip());

        source.sourceCommand("CUTOVER safe");
        source.answer();
        answerFence();

        assertIsOpen();
        assertThat(source.line().takeRequests()).isEmpty();
    }

    @Test
    void a_master_deposed_during_cutover_unpauses_the_source_without_fencing_it() {
        reachHolding();

        node.coordinatorCommand("FENCE set-1 2 me");

        assertThat(source.stream().isOver()).isTrue();
        assertThat(source.answer()).containsExactly(UNPAUSE);
        assertThat(source.line().isOver()).isTrue();
    }

    @Test
    void an_unfenced_cutover_waits_to_catch_up_without_pausing_or_fencing_the_source() {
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
    void a_forced_cutover_works_without_the_source_but_requires_the_replication_id() {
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
    void the_first_write_after_cutover_is_propagated_with_select() {
        FakeReplica replica = FakeReplica.online(node, 7002);
        source.write("SELECT 2", "SET n 1");
        source.sourceCommand("FORCE " + node.replicationId().substring(0, 8));

        assertIsOpen();

        assertThat(replica.stream())
                .filteredOn(command -> !command.contains("replicaset-import"))
                .endsWith("SELECT 0", "SET own 1");
    }
}
