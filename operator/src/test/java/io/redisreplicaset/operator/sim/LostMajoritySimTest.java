package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.topology.model.SetRecord;
import org.junit.jupiter.api.Test;

/// Two of four voters are cut off for good under a permit. The other two are enough for the operator's
/// election, but not for their own.
final class LostMajoritySimTest {
    private final Schedule at = new Schedule(SimSettings.of(4, Durability.QUORUM), Mutation.NONE).started();

    private SetRecord record() {
        return at.sim().store().record();
    }

    private void loseUnderPermit(String... names) {
        at.sim().changeIntent(intent -> IntentChange.selfElection(intent, true));
        at.until(() -> record().hasOpenPermit());
        at.advance(5_000);
        for (String name : names) {
            at.cut(name, "alpha", "n-0", "n-1", "n-2", "n-3");
        }
    }

    @Test
    void a_scale_down_gives_the_master_a_quorum_again() {
        loseUnderPermit("n-2", "n-3");
        at.advance(10_000);

        at.sim().changeIntent(intent -> IntentChange.replicas(intent, 2));
        at.advance(60_000);

        assertThat(record().config().size()).isEqualTo(2);
        at.writeWithout("n-0");
    }

    @Test
    void the_operator_elects_a_master_once_the_voters_have_had_their_time() {
        loseUnderPermit("n-0", "n-3");

        at.advance(20_000);
        assertThat(record().isMaster("n-0")).isTrue();

        at.advance(40_000);
        assertThat(record().isMaster("n-1")).isTrue();
    }
}
