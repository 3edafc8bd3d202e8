package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Planned stops of a set whose disks are full, although no save has failed yet.
final class PlannedStopSimTest {
    private static Schedule waitsForFreeSpace(int nodes, CoordinatorOperation operation) {
        Schedule at = new Schedule(SimSettings.of(nodes, Durability.QUORUM), Mutation.NONE).started();
        List<Pod> pods = List.copyOf(at.sim().cluster().pods());
        pods.forEach(pod -> pod.disk().isFullUntil(Long.MAX_VALUE));

        operation.cause(at).run();
        at.advance(60_000);
        assertThat(pods).noneMatch(Pod::isDeleting);

        pods.forEach(pod -> pod.disk().repair());
        at.until(() -> pods.stream().allMatch(Pod::isGone));
        return at;
    }

    @Test
    void the_only_node_is_updated_once_it_can_save() {
        Schedule at = waitsForFreeSpace(1, CoordinatorOperation.ROLLING_UPDATE);
        at.awaitConvergence();

        assertThat(at.sim().store().record().lastDataLoss()).isEmpty();
    }

    @Test
    void a_set_hibernates_once_it_can_save() {
        Schedule at = waitsForFreeSpace(3, CoordinatorOperation.HIBERNATION);
        CoordinatorOperation.WAKING_UP.cause(at).run();
        at.awaitConvergence();

        assertThat(at.sim().store().record().lastDataLoss()).isEmpty();
    }
}
