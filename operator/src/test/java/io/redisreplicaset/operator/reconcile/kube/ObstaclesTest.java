package io.redisreplicaset.operator.reconcile.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.failure.Obstacle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ObstaclesTest {
    private final List<String> emitted = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private int wakes;
    private final Obstacles obstacles = new Obstacles(() -> now, emitted::add, () -> wakes++);
    private final Obstacles.Source pods = obstacles.source("updating pods");

    @Test
    void a_repeated_failure_triggers_one_reconcile_and_is_reported_until_that_operation_succeeds() {
        pods.end(List.of(Obstacle.of("denied")));
        pods.end(List.of(Obstacle.of("denied")));
        obstacles.source("updating PVCs").end(List.of());
        assertThat(obstacles.current()).containsExactly(Obstacle.of("denied"));
        assertThat(wakes).isEqualTo(1);

        pods.end(List.of());

        assertThat(obstacles.current()).isEmpty();
        assertThat(wakes).isEqualTo(2);
    }

    @Test
    void a_hanging_operation_is_reported_until_it_ends() {
        pods.begin();
        assertThat(obstacles.current()).isEmpty();
        assertThat(obstacles.nextReconcileAt(Instant.MAX)).isEqualTo(now.plus(Obstacles.SLOW));

        now = now.plus(Obstacles.SLOW);
        assertThat(obstacles.current()).hasSize(1);
        assertThat(emitted)
                .containsExactly(
                        "updating pods: no answer from the API server. Check the API server and its admission webhooks");
        assertThat(obstacles.nextReconcileAt(Instant.MAX)).isEqualTo(Instant.MAX);

        pods.end(List.of());
        assertThat(obstacles.current()).isEmpty();
        assertThat(wakes).isEqualTo(1);
    }

    @Test
    void the_previous_error_stays_reported_while_its_retry_hangs() {
        pods.end(List.of(Obstacle.of("failed calling webhook")));
        pods.begin();
        now = now.plus(Obstacles.SLOW);

        assertThat(obstacles.current()).containsExactly(Obstacle.of("failed calling webhook"));
    }
}
