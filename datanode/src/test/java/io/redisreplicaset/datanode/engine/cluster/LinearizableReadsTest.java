package io.redisreplicaset.datanode.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.server.WiredNode;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests `linearizable-reads` on data nodes that cannot confirm a read with a quorum, sharded and not.
final class LinearizableReadsTest {
    private static final String ON = "linearizable-reads yes";
    private static final String SHARD = "replicaset-shard 0";
    private static final String OLD = "\"old\"";
    private static final String OTHER_VOTER = "1".repeat(40);
    private static final String FOLLOW = "FOLLOW set-1 2 10.0.0.1 6379";
    private static final List<String> READS = List.of(
            "GET b",
            "DBSIZE",
            "SCAN 0",
            "XREAD BLOCK 0 STREAMS {b}s $",
            "EVAL_RO return(redis.call('GET','b')) 0",
            "FCALL_RO f 0",
            "FUNCTION LIST",
            "FUNCTION DUMP");

    /// The states of a data node that is neither master nor replica.
    enum Roleless {
        JOINING,
        FENCED_WHILE_JOINING,
        DEPOSED
    }

    @TempDir
    Path directory = Path.of("");

    /// A joining data node with the key `b`, as after a restart from a snapshot.
    private WiredNode restarted(String... configuration) {
        String[] lines = Stream.concat(
                        Stream.of("replicaset-id set-1", "replicaset-durability quorum"), Stream.of(configuration))
                .toArray(String[]::new);
        WiredNode node = WiredNode.member(directory, "cache-0", lines);
        ClusterState cluster = node.engine.core.cluster();
        if (cluster.isEnabled()) {
            cluster.nodeId("n0");
            cluster.map(ShardUnderTest.MAP);
            cluster.serve(ShardUnderTest.LOWER_HALF, SlotSet.EMPTY, SlotSet.EMPTY);
        }
        node.engine.fromUpstream("SET", "b", "old");
        return node;
    }

    private WiredNode nodeIn(Roleless state, String... configuration) {
        WiredNode node = restarted(configuration);
        if (state == Roleless.DEPOSED) {
            node.promote(1, OTHER_VOTER);
            node.ackedBy(OTHER_VOTER, 1);
        }
        if (state != Roleless.JOINING) {
            node.coordinatorCommand("FENCE set-1 2 me");
            node.advance(1100);
        }
        return node;
    }

    private WiredNode fencedReplica(String... configuration) {
        WiredNode node = restarted(configuration);
        node.coordinatorCommand(FOLLOW);
        node.coordinatorCommand("FENCE set-1 3 me");
        return node;
    }

    private WiredNode yielded(String... configuration) {
        WiredNode node = restarted(configuration);
        node.promote(1);
        FakeReplica.online(node, 0);
        assertThat(node.ask("GET b")).isEqualTo(OLD);
        assertThat(node.ask("REPLICASET YIELD")).isEqualTo("+OK");
        return node;
    }

    private static void assertRefusesReads(WiredNode node) {
        for (String read : READS) {
            assertThat(node.ask(read)).as(read).startsWith("-MASTERDOWN ");
        }
        assertThat(node.ask("EVAL", "#!lua flags=no-writes,allow-stale\nreturn redis.call('GET','b')", "0"))
                .startsWith("-MASTERDOWN ");
        assertThat(node.ask("EVAL return(redis.call('GET','b')) 0")).matches("-(MASTERDOWN|READONLY) .*");
        assertThat(node.client().sendPipeline("MULTI", "GET b", "EXEC"))
                .contains("-MASTERDOWN ", "-EXECABORT ")
                .doesNotContain(OLD);
        assertThat(node.client().sendPipeline("WATCH b", "MULTI", "EXEC")).contains("MASTERDOWN ");
    }

    @ParameterizedTest
    @EnumSource
    void a_data_node_without_a_role_refuses_reads_and_does_not_claim_to_be_master(Roleless state) {
        WiredNode node = nodeIn(state, ON);

        assertRefusesReads(node);
        assertThat(node.ask("HELLO")).contains("\"replica\"").doesNotContain("master");
        assertThat(node.ask("ROLE")).contains("slave");
        assertThat(node.info("role")).isEqualTo("slave");
    }

    @ParameterizedTest
    @EnumSource
    void a_data_node_of_a_shard_without_a_role_refuses_reads_and_does_not_claim_to_be_master(Roleless state) {
        WiredNode node = nodeIn(state, ON, SHARD);

        assertRefusesReads(node);
        assertThat(node.ask("CLUSTER GETKEYSINSLOT 3300 1")).startsWith("-MASTERDOWN ");
        assertThat(node.ask("CLUSTER COUNTKEYSINSLOT 3300")).startsWith("-MASTERDOWN ");
        assertThat(node.ask("CLUSTER NODES")).contains("myself,slave");
        assertThat(node.ask("GET a")).startsWith("-MOVED ");
    }

    @ParameterizedTest
    @EnumSource
    void without_linearizable_reads_a_data_node_without_a_role_serves_reads(Roleless state) {
        WiredNode node = nodeIn(state);

        assertThat(node.ask("GET b")).isEqualTo(OLD);
        assertThat(node.ask("HELLO")).contains("\"master\"");
    }

    @ParameterizedTest
    @EnumSource
    void a_data_node_without_a_role_serves_health_checks_and_the_operator(Roleless state) {
        WiredNode node = nodeIn(state, ON);

        assertThat(node.ask("PING")).isEqualTo("+PONG");
        assertThat(node.ask("INFO keyspace")).contains("keys=1");
        assertThat(node.status("role")).isIn("joining", "fenced");
    }

    @ParameterizedTest
    @EnumSource
    void reads_resume_when_the_data_node_becomes_a_replica(Roleless state) {
        WiredNode node = nodeIn(state, ON);

        node.coordinatorCommand(FOLLOW);

        assertThat(node.ask("GET b")).isEqualTo(OLD);
    }

    @Test
    void reads_resume_when_the_data_node_becomes_master() {
        WiredNode node = restarted(ON, SHARD);

        node.promote(1);

        assertThat(node.ask("GET b")).isEqualTo(OLD);
        assertThat(node.ask("HELLO")).contains("\"master\"");
        assertThat(node.ask("CLUSTER NODES")).contains("myself,master");
    }

    @Test
    void a_replica_serves_reads_as_a_replica_during_an_election() {
        WiredNode node = fencedReplica(ON);

        assertThat(node.ask("GET b")).isEqualTo(OLD);
        assertThat(node.ask("HELLO")).contains("\"replica\"");
    }

    @Test
    void a_replica_of_a_shard_redirects_clients_without_readonly_during_an_election() {
        WiredNode node = fencedReplica(ON, SHARD);

        assertThat(node.ask("GET b")).startsWith("-MOVED 3300 ");
        assertThat(node.ask("EVAL_RO return(redis.call('GET','b')) 0")).startsWith("-");
        assertThat(node.client().sendPipeline("READONLY", "GET b")).endsWith(OLD);
    }

    @Test
    void a_client_of_the_master_port_gets_no_read_from_a_replica_and_is_disconnected() {
        WiredNode node = restarted(ON);
        node.coordinatorCommand(FOLLOW);
        ClientUnderTest pooled = node.client();
        pooled.connection.asksForMaster = true;

        assertThat(pooled.send("GET b")).startsWith("-MASTERDOWN ");
        assertThat(pooled.isDisconnected()).isTrue();
    }

    @Test
    void the_master_of_a_set_that_has_yielded_refuses_reads() {
        WiredNode node = yielded(ON);

        assertRefusesReads(node);
        assertThat(node.ask("SET b new")).startsWith("-READONLY ");
        assertThat(node.ask("REPLICASET YIELD")).isEqualTo("+OK");
    }

    @Test
    void without_linearizable_reads_a_set_that_has_yielded_serves_reads() {
        assertThat(yielded().ask("GET b")).isEqualTo(OLD);
    }
}
