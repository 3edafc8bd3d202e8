package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A switchover that is aborted, or loses its coordinator, does not reduce the set's ability to serve and recover.
final class SwitchoverSimTest {
    private static final SimSettings QUORUM =
            SimSettings.of(3, Durability.QUORUM).routingClients();

    /// Starts a switchover. Once the master pauses writes, the coordinator reaches the API server but no data node.
    private static Schedule cutOffWhilePaused() {
        Schedule at = new Schedule(QUORUM, Mutation.NONE).started();
        at.immediatelyWhen(
                () -> at.node("n-0").membership().status(at.node("n-0").now()).paused(),
                () -> Stream.of("n-0", "n-1", "n-2")
                        .forEach(node ->
                                at.sim().network().cut("alpha", at.pod(node).host())),
                () -> at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.of("n-2"))));
        at.until(() -> at.sim().store().record().epoch() == 2);
        at.until(() -> isPaused(at));
        return at;
    }

    private static void losesTwoDisks(Schedule at) {
        List<Voter> before = at.sim().store().record().config().voters();

        at.loseDisk("n-1");
        at.loseDisk("n-2");
        at.awaitConvergence();

        assertThat(at.sim().store().record().config().voters())
                .as("the master stays a voter, and two new disks replace the lost ones")
                .hasSize(3)
                .filteredOn(
                        voter -> before.stream().anyMatch(old -> old.nodeId().equals(voter.nodeId())))
                .extracting(Voter::nodeId)
                .containsExactly(at.node("n-0").membership().nodeId());
        ScriptedClient client = at.clientOf("n-0");
        int write = client.write();
        at.until(() -> client.isDone(write));
    }

    @Test
    void two_lost_disks_are_replaced_while_the_master_lives() {
        losesTwoDisks(new Schedule(QUORUM, Mutation.NONE).started());
    }

    @Test
    void two_lost_disks_are_replaced_after_an_aborted_switchover() {
        Schedule at = cutOffWhilePaused();
        at.coordinator("alpha").crash();
        at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.empty()));
        at.healAll();
        at.coordinator("alpha").begin();
        at.advance(10_000);
        at.awaitConvergence();

        losesTwoDisks(at);
    }

    /// The master has resumed writes by then, and the switchover target does not hold them.
    @Test
    void a_master_keeps_serving_after_a_switchover_timed_out_before_fencing_it() {
        Schedule at = cutOffWhilePaused();
        at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.empty()));
        at.advance(6_000);
        ScriptedClient client = at.clientOf("n-0");
        int write = client.write();
        at.until(() -> client.isDone(write));
        at.healAll();
        at.advance(10_000);

        assertThat(at.isMasterOf("n-0", 1)).as(at.sim().trace().tail()).isTrue();
        int another = client.write();
        at.until(() -> client.isDone(another));
    }

    private static boolean isPaused(Schedule at) {
        return at.node("n-0").membership().status(at.node("n-0").now()).paused();
    }

    @Test
    void a_paused_write_completes_after_the_same_master_is_reelected() {
        Schedule at = new Schedule(QUORUM, Mutation.NONE).started();
        at.sim().randomizeTiming();
        ScriptedClient client = at.clientOf("n-0");
        at.immediatelyWhen(
                () -> isPaused(at),
                () -> at.coordinator("alpha").crash(),
                () -> at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.of("n-2"))));
        int write = client.write();

        at.sim()
                .changeIntent(intent ->
                        IntentChange.writeQuorum(IntentChange.switchover(intent, Optional.empty()), OptionalInt.of(3)));
        at.coordinator("alpha").begin();
        at.advance(10_000);

        assertThat(client.isDone(write)).as(at.sim().trace().tail()).isTrue();
    }

    @Test
    void a_target_whose_promotion_reply_is_lost_stays_master() {
        Schedule at = new Schedule(SimSettings.of(3, Durability.ASYNC).routingClients(), Mutation.NONE).started();
        at.immediatelyWhen(
                () -> at.hasPromised("n-2", 2),
                () -> at.sim()
                        .time()
                        .after(
                                1_500_000,
                                () -> at.sim().network().cut(at.pod("n-2").host(), "alpha")),
                () -> at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.of("n-2"))));
        at.until(() -> at.isMasterOf("n-2", 2));
        ScriptedClient client = at.clientOf("n-2");
        int write = client.write();
        at.until(() -> client.isDone(write));
        at.advance(300);
        at.healAll();
        at.advance(10_000);

        assertThat(at.isMasterOf("n-2", 2)).as(at.sim().trace().tail()).isTrue();
    }

    @Test
    void an_async_switchover_reports_no_data_loss_if_the_fenced_master_is_briefly_unreachable() {
        Schedule at = new Schedule(SimSettings.of(3, Durability.ASYNC).routingClients(), Mutation.NONE).started();

        at.immediatelyWhen(
                () -> !at.node("n-0").isMaster(),
                () -> at.cut("alpha", "n-0"),
                () -> at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.of("n-2"))));
        at.advance(1_000);
        at.healAll();
        at.until(() -> at.isMasterOf("n-2", 2));

        assertThat(at.sim().store().record().lastDataLoss())
                .as(at.sim().trace().tail())
                .isEmpty();
    }

    @Test
    void a_switchover_aborted_during_an_api_server_outage_is_retried_without_extra_backoff() {
        Schedule at = cutOffWhilePaused();
        at.sim().network().cut("alpha", Sim.API);
        at.advance(12_000);
        at.healAll();
        at.advance(5_000);

        assertThat(at.node("n-2").isMaster()).as(at.sim().trace().tail()).isTrue();
    }
}
