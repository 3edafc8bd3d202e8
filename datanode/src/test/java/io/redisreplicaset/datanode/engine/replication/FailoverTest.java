package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.replica.FakeUpstream;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests FAILOVER between standalone nodes: first the master's side, then the target's.
final class FailoverTest {
    private static final String OTHER_ID = "a".repeat(40);

    private final WiredNode node;
    private final FakeReplica replica;
    private final ClientUnderTest writer;

    /// A master with one write that its replica has not acked.
    FailoverTest(@TempDir Path directory) {
        node = WiredNode.standalone(directory);
        replica = FakeReplica.online(node, 7002);
        writer = node.client();
        writer.send("SET k v");
        replica.stream();
    }

    private void holdWrite() {
        assertThat(writer.send("SET k held")).isEmpty();
    }

    /// Runs FAILOVER up to PSYNC FAILOVER, with one client write paused.
    ///
    /// @return the connection to the target, which was asked to take over
    private FakeUpstream handOver() {
        node.ask("FAILOVER");
        holdWrite();
        replica.acksAll();
        FakeUpstream target = node.upstreams.last();
        assertThat(target.completesHandshake()).isEqualTo(takeOver());
        return target;
    }

    private String takeOver() {
        return "PSYNC " + node.replicationId() + " " + (node.offset() + 1) + " FAILOVER";
    }

    private void assertIsMasterAgain() {
        assertThat(writer.received()).isEqualTo("+OK");
        assertThat(node.info("role")).isEqualTo("master");
        assertThat(node.info("master_failover_state")).isEqualTo("no-failover");
    }

    @Test
    void failover_pauses_writes_but_serves_reads_while_no_replica_has_caught_up() {
        assertThat(node.ask("FAILOVER")).isEqualTo("+OK");
        assertThat(replica.stream()).containsExactly("REPLCONF GETACK *");
        holdWrite();

        replica.sendWithoutReply("REPLCONF ACK " + (node.offset() - 1));
        node.ask("WAIT 2 1");
        node.advance(15_000);

        assertThat(replica.stream()).isEmpty();
        assertThat(writer.received()).isEmpty();
        assertThat(node.ask("GET k")).isEqualTo("\"v\"");
        assertThat(node.info("master_failover_state")).isEqualTo("waiting-for-sync");
        assertThat(node.upstreams.attempts()).isEmpty();
    }

    @Test
    void a_paused_write_gets_readonly_after_the_failover_completes() {
        FakeUpstream target = handOver();
        assertThat(target.remoteAddress()).isEqualTo("10.0.0.1:7002");
        assertThat(node.info("master_failover_state")).isEqualTo("failover-in-progress");

        target.sendsLines("+CONTINUE " + OTHER_ID);
        target.streams("APPEND k +");

        assertThat(writer.received()).startsWith("-READONLY ");
        assertThat(node.ask("GET k")).isEqualTo("\"v+\"");
        assertThat(node.info("master_failover_state")).isEqualTo("no-failover");
    }

    @Test
    void failover_with_a_named_target_waits_for_that_replica_even_if_another_is_caught_up() {
        FakeReplica named = FakeReplica.online(node, 7003);
        node.ask("SET k w");
        node.ask("FAILOVER TO 10.0.0.1 7003");

        replica.acksAll();
        assertThat(node.upstreams.attempts()).isEmpty();
        named.acksAll();

        assertThat(node.upstreams.last().remoteAddress()).isEqualTo("10.0.0.1:7003");
    }

    @Test
    void a_timeout_aborts_the_failover_and_runs_the_paused_writes() {
        node.ask("FAILOVER TIMEOUT 250");
        holdWrite();

        node.advance(249);
        assertThat(writer.received()).isEmpty();
        assertThat(node.engine.scheduler.maySleepNanos()).isLessThanOrEqualTo(1_000_000);
        node.advance(1);

        assertIsMasterAgain();
    }

    @Test
    void force_promotes_a_lagging_target_at_the_timeout_and_loses_unreplicated_writes() {
        node.ask("FAILOVER TO 10.0.0.1 7002 TIMEOUT 250 FORCE");

        node.advance(250);
        FakeUpstream target = node.upstreams.last();
        assertThat(target.completesHandshake()).isEqualTo(takeOver());
        target.sendsFullSync(OTHER_ID, 0, "other");

        assertThat(node.ask("MGET k other")).isEqualTo("[nil, \"copied\"]");
        assertThat(node.info("master_failover_state")).isEqualTo("no-failover");
    }

    @Test
    void the_node_stays_master_if_the_target_rejects_psync_failover() {
        FakeUpstream target = handOver();

        target.sendsLines("-ERR PSYNC FAILOVER replid must match my replid.");

        assertIsMasterAgain();
    }

    /// The target may already be master, so aborting automatically could leave two masters.
    @Test
    void psync_is_retried_after_a_lost_reply_and_writes_stay_paused_until_abort() {
        FakeUpstream target = handOver();

        target.closes();
        node.advance(100);
        assertThat(node.upstreams.last().completesHandshake()).isEqualTo(takeOver());
        assertThat(writer.received()).isEmpty();
        node.ask("FAILOVER ABORT");

        assertIsMasterAgain();
        assertThat(node.upstreams.last().isOver()).isTrue();
    }

    @Test
    void replicaof_after_an_aborted_failover_sends_a_plain_psync() {
        handOver();
        node.ask("FAILOVER ABORT");

        node.ask("REPLICAOF 10.0.0.2 6379");

        assertThat(node.upstreams.last().completesHandshake())
                .startsWith("PSYNC ")
                .doesNotContain("FAILOVER");
    }

    @Test
    void role_changes_and_syncs_are_rejected_during_a_failover() {
        node.ask("FAILOVER");

        assertThat(node.ask("FAILOVER")).isEqualTo("-ERR FAILOVER already in progress.");
        assertThat(node.ask("REPLICAOF 10.0.0.2 6379")).isEqualTo("-ERR REPLICAOF not allowed while failing over.");
        assertThat(node.ask("PSYNC ? -1")).isEqualTo("-NOMASTERLINK Can't SYNC while failing over");
    }

    @ParameterizedTest
    @CsvSource({
        "ABORT, -ERR No failover in progress.",
        "TIMEOUT 0, -ERR FAILOVER timeout must be greater than 0",
        "TIMEOUT 5 TIMEOUT 6, -ERR syntax error",
        "TO 10.0.0.1 7002 FORCE, -ERR FAILOVER with force option requires both a timeout and target HOST and IP.",
        "TO 10.0.0.1 7009, -ERR FAILOVER target HOST and PORT is not a replica."
    })
    void a_rejected_failover_command_does_not_pause_writes(String words, String answer) {
        assertThat(node.ask("FAILOVER " + words)).isEqualTo(answer);
        assertThat(node.ask("SET k w")).isEqualTo("+OK");
    }

    // ------------------------------------------------------------------ the target's side

    /// Makes the node a replica that holds [#OTHER_ID] up to offset 100.
    private void follow() {
        node.ask("REPLICAOF 10.0.0.2 6379");
        node.upstreams.last().completesHandshake();
        node.upstreams.last().sendsFullSync(OTHER_ID, 100, "k");
    }

    private String askToTakeOver(String id, long from) {
        return new FakeReplica(node, 6379).sendAndReceive("PSYNC " + id + " " + from + " FAILOVER");
    }

    @Test
    void psync_failover_promotes_a_replica_only_if_the_replication_id_matches() {
        follow();

        assertThat(askToTakeOver("b".repeat(40), 101)).startsWith("-ERR PSYNC FAILOVER replid must match");
        assertThat(node.info("role")).isEqualTo("slave");
        assertThat(askToTakeOver(OTHER_ID, 101)).isEqualTo("+CONTINUE " + node.replicationId() + "\r\n");

        assertThat(node.upstreams.last().isOver()).isTrue();
        assertThat(node.ask("SET k w")).isEqualTo("+OK");
    }

    /// After FORCE the old master is ahead of the target.
    @ParameterizedTest
    @CsvSource({"101, +CONTINUE", "150, +FULLRESYNC"})
    void a_promoted_target_accepts_only_an_identical_retry_of_psync_failover(long from, String answer) {
        follow();
        askToTakeOver(OTHER_ID, from);
        String id = node.replicationId();

        assertThat(askToTakeOver(OTHER_ID, from)).startsWith(answer + " " + id);
        assertThat(askToTakeOver(OTHER_ID, from + 1)).startsWith("-ERR PSYNC FAILOVER can't be sent to a master.");
    }
}
