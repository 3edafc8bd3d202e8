package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.SetFixture;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RequestedSwitchoverTest {
    private final SetFixture set = SetFixture.running(3);

    private Optional<String> obstacle() {
        return RequestedSwitchover.obstacle(set.view(), "cache-1");
    }

    /// Each step adds a cause that takes precedence over the earlier ones.
    @Test
    void the_obstacle_is_the_one_cause_that_the_user_must_remove_first() {
        assertThat(obstacle()).isEmpty();

        set.revision = "r2";
        assertThat(obstacle()).contains("the rolling update has yet to replace its pod");

        set.node(1).priority = 0;
        assertThat(obstacle()).contains("it has replica-priority 0");

        set.node(1).diskError = "No space left on device";
        assertThat(obstacle()).contains("its disk fails: No space left on device");

        set.mismatched = Set.of("cache-1");
        assertThat(obstacle()).contains("it has mismatched data");

        set.fenced = Set.of("cache-1");
        assertThat(obstacle()).contains("it is fenced or scaled away");

        set.node(1).silent();
        assertThat(obstacle()).contains("it does not answer");
    }
}
