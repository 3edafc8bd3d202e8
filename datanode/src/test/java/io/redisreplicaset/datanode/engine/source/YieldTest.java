package io.redisreplicaset.datanode.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.replication.FakeReplica;
import io.redisreplicaset.datanode.engine.replication.WiredLinks;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a set that gives up its writes: to which successor, when it refuses, and how it is closed again.
final class YieldTest {
    private static final String TO_WEST = "REPLICASET YIELD west-id west";
    private static final String TO_NORTH = "REPLICASET YIELD north-id north";
    private static final String UNNAMED = "REPLICASET YIELD";
    private static final String HAS_YIELDED = "-YIELDED This set has already yielded to west";
    private static final String VOTER = "c".repeat(40);

    private final WiredNode master;
    private final WiredNode second;

    YieldTest(@TempDir Path directory) {
        master = WiredNode.member(directory, "cache-0", "save \"\"");
        second = WiredNode.member(directory, "cache-1", "save \"\"");
    }

    private FakeReplica promoteWithStandby(String... otherVoters) {
        master.promote(1, otherVoters);
        master.coordinatorCommand("PEERS set-1 cache-1 10.0.0.1 6379");
        return FakeReplica.online(master, 0);
    }

    private void promoteAs(String stage) {
        master.coordinatorCommand("FENCE set-1 2 me");
        assertThat(master.coordinatorCommand("PROMOTE set-1 2 me 1 " + master.status("nodeId") + " " + stage))
                .doesNotStartWith("-");
    }

    @Test
    void only_the_successor_may_repeat_its_yield() {
        promoteWithStandby();
        assertThat(master.ask(TO_WEST)).isEqualTo("+OK");

        assertThat(master.ask(TO_NORTH)).isEqualTo(HAS_YIELDED);
        assertThat(master.ask(UNNAMED)).isEqualTo(HAS_YIELDED);
        assertThat(master.ask(TO_WEST)).isEqualTo("+OK");
        assertThat(master.status("successorId")).isEqualTo("west-id");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_new_master_knows_the_successor_from_the_stream_or_from_a_full_sync(boolean followsFirst) {
        WiredLinks links = new WiredLinks();
        promoteWithStandby();
        if (followsFirst) {
            links.follow(second, master, 1);
        }
        master.ask(TO_WEST);
        if (!followsFirst) {
            links.follow(second, master, 1);
        }
        links.carryAll();

        second.promote(2);

        assertThat(second.ask(TO_NORTH)).isEqualTo(HAS_YIELDED);
        assertThat(second.ask(TO_WEST)).isEqualTo("+OK");
        assertThat(second.status("sourceMayFailBack")).isEqualTo("1");
    }

    @Test
    void the_successor_precedes_the_marker_and_does_not_prevent_a_failback() {
        FakeReplica standby = promoteWithStandby();

        master.ask(TO_WEST);

        assertThat(String.join("\n", standby.stream()))
                .containsSubsequence("replicaset-yield", "replicaset-successor", " yielded ");
        assertThat(master.status("sourceMayFailBack")).isEqualTo("1");
    }

    @Test
    void a_yield_without_a_name_forgets_the_successor_of_an_earlier_one() {
        promoteWithStandby();
        master.ask(TO_WEST);
        master.coordinatorCommand(
                "SOURCE set-1 1 FORCE " + master.replicationId().substring(0, 8));
        assertThat(master.coordinatorCommand("STATUS")).doesNotContain("successorId", "importedFrom");

        assertThat(master.ask(UNNAMED)).isEqualTo("+OK");

        assertThat(master.ask(UNNAMED)).isEqualTo("+OK");
        assertThat(master.ask(TO_WEST)).endsWith("a set that gave no name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "a,b west", "west-id west more"})
    void an_invalid_yield_changes_nothing(String arguments) {
        promoteWithStandby();

        assertThat(master.ask("REPLICASET YIELD " + arguments)).startsWith("-ERR ");
        assertThat(master.ask("SET k v")).isEqualTo("+OK");
    }

    @Test
    void a_pair_does_not_yield_while_its_replica_is_down() {
        promoteWithStandby(VOTER);
        master.heartbeatFrom("cache-1", VOTER, 1);
        master.ackedBy(VOTER, 1);
        master.advance(2100);

        assertThat(master.ask(TO_WEST)).startsWith("-NOQUORUM ").endsWith("it needs 2 data nodes and reaches 1");
        assertThat(master.status("writesOpen")).isEqualTo("1");

        master.heartbeatFrom("cache-1", VOTER, 1);
        master.ackedBy(VOTER, 1);
        assertThat(master.ask(TO_WEST)).isEqualTo("+OK");
    }

    @Test
    void a_set_does_not_yield_while_its_replica_answers_but_acknowledges_nothing() {
        promoteWithStandby(VOTER);
        master.advance(3000);
        master.heartbeatFrom("cache-1", VOTER, 1);

        assertThat(master.ask(TO_WEST)).startsWith("-NOQUORUM ").endsWith("have not reached a quorum");

        master.ackedBy(VOTER, 1);
        master.advance(100);
        assertThat(master.ask(TO_WEST)).isEqualTo("+OK");
    }

    @Test
    void a_set_that_lost_its_data_is_promoted_closed_and_gets_its_successor_back() {
        promoteAs("yielded unproven");
        assertThat(master.ask("SET k v")).isEqualTo("-READONLY This set was cut over to another one");

        master.coordinatorCommand("SOURCE set-1 2 CLOSE west-id west");
        master.coordinatorCommand("SOURCE set-1 2 CLOSE north-id north");

        assertThat(master.ask(TO_NORTH)).isEqualTo(HAS_YIELDED);
        assertThat(master.status("sourceMayFailBack")).isEqualTo("0");
    }

    @Test
    void a_closed_promotion_does_not_revive_a_yield_that_was_ended_by_force() {
        promoteWithStandby();
        master.ask(TO_WEST);
        master.coordinatorCommand(
                "SOURCE set-1 1 FORCE " + master.replicationId().substring(0, 8));

        promoteAs("yielded");

        assertThat(master.ask(TO_WEST)).startsWith("-YIELDED ");
    }

    @Test
    void close_needs_no_standby_but_refuses_a_set_that_follows() {
        master.promote(1);

        master.coordinatorCommand("SOURCE set-1 1 CLOSE - -");
        assertThat(master.status("sourceStage")).isEqualTo("yielded");

        master.coordinatorCommand(
                "SOURCE set-1 1 REPLACE " + master.replicationId().substring(0, 8));
        assertThat(master.coordinatorCommand("SOURCE set-1 1 CLOSE - -")).contains("follows a source");
        promoteAs("yielded");
        assertThat(master.status("sourceStage")).isEqualTo("awaiting");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_promotion_begins_an_import_only_without_data(boolean holdsData) {
        master.promote(1);
        master.ask(holdsData ? "SET k v" : "PING");

        promoteAs("awaiting");

        assertThat(master.ask("SET k w")).startsWith(holdsData ? "+OK" : "-READONLY ");
    }
}
