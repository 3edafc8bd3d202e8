package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class HaltedScaleDownTest {
    @Test
    void a_voter_that_a_mismatch_keeps_in_the_set_gets_its_pod_back() {
        SetFixture set = SetFixture.running(3).without(2);
        set.mismatched = Set.of("cache-0");
        set.replicas = 1;

        assertThat(StepUnderTest.of(set).all(Action.CreateNode.class))
                .containsExactly(new Action.CreateNode("cache-2", SetFixture.REVISION));
    }
}
