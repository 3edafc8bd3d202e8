package io.redisreplicaset.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CreationQueueTest {
    @Test
    void sets_queued_for_creation_are_admitted_once_each_in_fifo_order() {
        CreationQueue queue = new CreationQueue();
        for (int i = 0; i < CreationQueue.MAX_CONCURRENT; i++) {
            assertThat(queue.tryEnter(new ResourceID("running" + i))).isTrue();
        }
        for (String name : List.of("first", "deleted", "second", "first")) {
            assertThat(queue.tryEnter(new ResourceID(name))).isFalse();
        }
        queue.forget(new ResourceID("deleted"));

        assertThat(queue.leave()).contains(new ResourceID("first"));
        assertThat(queue.tryEnter(new ResourceID("first"))).isTrue();
        assertThat(queue.leave()).contains(new ResourceID("second"));
        assertThat(queue.leave()).isEmpty();
    }
}
