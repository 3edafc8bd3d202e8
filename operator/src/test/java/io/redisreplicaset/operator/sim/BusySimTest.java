package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.model.Activity.Work;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Busy members, stalled replicas and priorities. The busy timeout is 10 s, and the [Rules] check every write.
final class BusySimTest {
    private static final SimSettings QUORUM = SimSettings.of(3, Durability.QUORUM);

    private static Schedule begun(SimSettings settings) {
        return new Schedule(settings, Mutation.NONE).started();
    }

    private static void occupy(Schedule at, String node, Work work, long seconds) {
        at.node(node).mainThread().occupy(work, seconds * VirtualTime.SECOND);
    }

    private static String master(Schedule at) {
        return at.sim().store().record().master().orElseThrow().node().name();
    }

    private static void write(Schedule at) {
        at.writeWithout(master(at));
    }

    /// The busy master's probe fails, and its replication links time out and cannot reconnect.
    @ParameterizedTest
    @EnumSource(names = {"KILLABLE_SCRIPT", "WRITING_SCRIPT", "COMMAND"})
    void a_busy_master_keeps_its_role_until_the_busy_timeout(Work work) {
        Schedule at = begun(QUORUM.withLinkTimeout(2_000));
        at.advance(5_000);

        occupy(at, "n-0", work, 9);
        at.advance(20_000);

        assertThat(at.isMasterOf("n-0", 1)).as(at.sim().trace().tail()).isTrue();
        write(at);
    }

    @ParameterizedTest
    @EnumSource(names = {"KILLABLE_SCRIPT", "WRITING_SCRIPT", "COMMAND"})
    void a_switchover_waits_for_a_long_command_on_the_master(Work work) {
        Schedule at = begun(QUORUM);
        occupy(at, "n-0", work, 8);
        at.advance(500);

        at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.of("n-2")));
        at.advance(7_000);

        assertThat(at.node("n-0").mainThread().isOccupied()).isTrue();
        assertThat(at.sim().store().record().epoch()).isEqualTo(1);
        at.until(() -> at.isMasterOf("n-2", 2));
    }

    @Test
    void a_script_that_has_not_written_is_killed_before_any_failover() {
        Schedule at = begun(QUORUM);

        at.node("n-0").mainThread().occupy(Work.KILLABLE_SCRIPT, MainThread.ENDLESS);
        at.advance(30_000);

        assertThat(at.isMasterOf("n-0", 1)).isTrue();
    }

    /// The client repeats its script on every new master.
    @Test
    void endless_scripts_on_one_master_after_another_never_block_the_set() {
        Schedule at = begun(QUORUM);

        for (int round = 0; round < 4; round++) {
            write(at);
            failOverWith(at, Work.WRITING_SCRIPT, MainThread.ENDLESS);
        }

        at.awaitConvergence();
        write(at);
        assertThat(at.sim().events()).doesNotContainKey(Reason.DATA_LOSS_RISK);
    }

    /// While two data nodes are busy, an election gets too few promises, until the first command ends.
    @Test
    void repeated_failovers_of_busy_masters_always_leave_a_majority_of_nodes_with_the_data() {
        Schedule at = begun(QUORUM);
        failIfNoMajorityIsIntact(at);

        for (int round = 0; round < 4; round++) {
            write(at);
            failOverWith(at, Work.COMMAND, 15 * VirtualTime.SECOND);
        }

        at.awaitConvergence();
        write(at);
    }

    @Test
    void a_master_that_is_stuck_for_good_is_replaced_and_restarted() {
        Schedule at = begun(QUORUM);
        write(at);

        failOverWith(at, Work.COMMAND, MainThread.ENDLESS);

        at.awaitConvergence();
        write(at);
        assertThat(at.sim().events()).containsKey(Reason.BUSY_NODE_RESTARTED);
    }

    private static void failOverWith(Schedule at, Work work, long nanos) {
        String stuck = master(at);
        at.node(stuck).mainThread().occupy(work, nanos);
        at.until(() -> !master(at).equals(stuck));
    }

    private static void failIfNoMajorityIsIntact(Schedule at) {
        at.sim().when(() -> intactProcesses(at) < 2, () -> {
            throw new AssertionError(
                    "no majority is intact\n" + at.sim().trace().tail());
        });
    }

    @Test
    void two_stuck_replicas_are_restarted_one_after_the_other() {
        Schedule at = begun(QUORUM);
        write(at);
        failIfNoMajorityIsIntact(at);

        at.node("n-1").mainThread().occupy(Work.COMMAND, MainThread.ENDLESS);
        at.node("n-2").mainThread().occupy(Work.COMMAND, MainThread.ENDLESS);

        at.until(() -> at.sim().cluster().processes().stream()
                .noneMatch(node -> node.mainThread().isOccupied()));
        at.awaitConvergence();
        write(at);
    }

    private static long intactProcesses(Schedule at) {
        return at.sim().cluster().processes().stream()
                .filter(node -> node.membership().status(node.now()).intact())
                .count();
    }

    @Test
    void a_busy_replica_is_not_promoted() {
        Schedule at = begun(QUORUM);
        at.sim().pingsAreOff();
        at.advance(100);
        at.node("n-1").mainThread().occupy(Work.WRITING_SCRIPT, MainThread.ENDLESS);
        at.advance(3_000);

        at.loseDisk("n-0");
        at.advance(3_000);

        assertThat(master(at)).isEqualTo("n-2");
        assertThat(at.sim().events()).doesNotContainKey(Reason.FAILOVER_ABORTED);
    }

    @Test
    void a_stalled_replica_leaves_the_replication_chain_and_the_read_service_until_it_resumes() {
        Schedule at = begun(QUORUM.with(TopologyType.CHAIN));
        at.advance(3_000);

        at.node("n-1").mainThread().stall();
        at.advance(4_000);

        assertThat(at.pod("n-1").label()).contains(NodeRole.JOINING);
        write(at);
        at.node("n-1").mainThread().resume();
        at.until(() -> at.pod("n-1").label().equals(Optional.of(NodeRole.REPLICA)));
    }

    @Test
    void a_priority_0_replica_with_the_highest_offset_is_promoted_and_then_switched_over() {
        Schedule at = begun(QUORUM);
        at.pod("n-1").priority(0);
        at.writeWithout("n-0", "n-2");

        at.immediatelyWhen(() -> at.isMasterOf("n-1", 2), () -> {}, () -> at.loseDisk("n-0"));

        at.until(() -> !master(at).equals("n-1") && at.sim().store().record().epoch() > 2);
        at.awaitConvergence();
        assertThat(at.sim().events()).containsKey(Reason.SWITCHOVER_COMPLETED);
    }

    @Test
    void the_replica_with_the_best_priority_becomes_master_once_it_has_caught_up() {
        Schedule at = begun(QUORUM);
        at.pod("n-2").priority(10);
        at.writeWithout("n-0", "n-2");

        at.immediatelyWhen(() -> at.isMasterOf("n-1", 2), () -> {}, () -> at.loseDisk("n-0"));

        at.until(() -> master(at).equals("n-2"));
    }
}
