package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.NodeStatus.HeldPermit;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PermitRenewalTest {
    private static final long LIMIT = 101;

    private static SetFixture permittedWithoutMaster() {
        SetFixture set = SetFixture.running(3);
        set.selfElection = true;
        set.record(record -> record.withPermit(LIMIT));
        for (int ordinal = 0; ordinal < set.replicas; ordinal++) {
            set.node(ordinal).durability = Optional.of(Durability.QUORUM);
            set.node(ordinal).permit = Optional.of(new HeldPermit(LIMIT, false, true));
        }
        set.node(0).role = NodeRole.JOINING;
        set.node(0).intact = false;
        return set;
    }

    @Test
    void a_voter_of_an_older_release_that_returns_during_a_renewal_is_fenced_without_the_permit() {
        SetFixture set = permittedWithoutMaster();
        set.record = StepUnderTest.of(set).requireSaved();
        set.node(2).permit = Optional.of(new HeldPermit(LIMIT, false, false));

        assertThat(StepUnderTest.of(set).all(Action.Fence.class))
                .anyMatch(fence -> fence.node().equals("cache-2"))
                .filteredOn(fence -> fence.nextPermit().isPresent())
                .map(Action.Fence::node)
                .containsExactly("cache-0", "cache-1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_election_of_a_blocked_set_keeps_the_countdown_and_the_advertised_approval_valid(boolean countsDown) {
        SetFixture blocked = permittedWithoutMaster().with(2, NodeFixture::silent);
        SetFixture returned = permittedWithoutMaster();
        blocked.acceptDataLossAfter = countsDown ? Optional.of(Duration.ofMinutes(5)) : Optional.empty();
        returned.acceptDataLossAfter = blocked.acceptDataLossAfter;
        FailoverStep step = StepUnderTest.of(blocked).step();
        assertThat(step.phase()).isEqualTo(Phase.BLOCKED);

        SetRecord begun = StepUnderTest.of(returned, step.memory()).requireSaved();

        assertThat(begun.attempt()).isPresent();
        assertThat(begun.targetedEpoch()).isEqualTo(LIMIT);
    }
}
