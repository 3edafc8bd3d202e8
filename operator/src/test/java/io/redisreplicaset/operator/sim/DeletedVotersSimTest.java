package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Deletes both replicas' pods of a set without volumes, while they hold a permit for self-election.
final class DeletedVotersSimTest {
    private static final List<String> REPLICAS = List.of("n-1", "n-2");

    private static Schedule permitted(Durability durability) {
        Schedule at = new Schedule(SimSettings.of(3, durability).withoutVolumes(), Mutation.NONE).started();
        at.sim().changeIntent(intent -> IntentChange.selfElection(intent, true));
        at.until(() -> at.sim().store().record().hasOpenPermit());
        at.advance(10_000);
        return at;
    }

    /// Deletes them just after the kubelet's sync. The simulated operator finds an exit only by polling, which it then
    /// does before the next sync removes the pods.
    private static void deleteReplicas(Schedule at) {
        at.sim().runFor(VirtualTime.SECOND - (at.sim().time().now() % VirtualTime.SECOND) + 50 * VirtualTime.MS);
        REPLICAS.forEach(at.sim().cluster()::delete);
        at.advance(1_000);
    }

    private static void assertLossIsReported(Schedule at) {
        at.awaitConvergence();
        assertThat(at.sim().events()).containsKey(Reason.REPLICATED_DATA_LOST);
    }

    @Test
    void the_report_is_only_a_warning_if_the_operator_saw_them_follow_the_master_until_they_stopped() {
        for (Durability durability : List.of(Durability.QUORUM, Durability.ASYNC)) {
            Schedule at = permitted(durability);

            deleteReplicas(at);
            at.awaitConvergence();

            assertThat(at.sim().store().record().isMaster("n-0")).isTrue();
            assertThat(at.sim().store().record().lastDataLoss()).isPresent();
            assertThat(at.sim().events()).containsKey(Reason.DATA_LOST).doesNotContainKey(Reason.REPLICATED_DATA_LOST);
        }
    }

    @Test
    void a_loss_is_reported_if_they_elected_a_successor_while_the_operator_saw_only_the_master() {
        Schedule at = permitted(Durability.QUORUM);
        at.cut("alpha", "n-1", "n-2");
        at.cut("n-0", "n-1", "n-2");
        at.until(() -> REPLICAS.stream().anyMatch(name -> at.node(name).isMaster()));

        deleteReplicas(at);
        at.advance(30_000);
        at.healAll();

        assertLossIsReported(at);
    }

    @Test
    void a_loss_is_reported_if_the_operator_was_away() {
        Schedule at = permitted(Durability.QUORUM);
        at.coordinator("alpha").crash();

        deleteReplicas(at);
        at.coordinator("alpha").begin();

        assertLossIsReported(at);
    }
}
