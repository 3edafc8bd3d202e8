package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MainThreadQueueTest {
    private final List<String> happened = new ArrayList<>();
    private final MainThreadQueue inbox = new MainThreadQueue(() -> happened.add("woken"));

    private void put(String name) {
        assertThatCode(() -> inbox.put(() -> happened.add(name), 0)).doesNotThrowAnyException();
    }

    @Test
    void wakes_the_main_thread_once_for_a_batch() {
        put("a");
        put("b");

        inbox.runBatch();

        assertThat(happened).containsExactly("woken", "a", "b");
    }

    @Test
    void a_task_queued_during_a_batch_runs_in_the_next_batch() throws InterruptedException {
        inbox.put(() -> put("late"), 0);

        inbox.runBatch();
        assertThat(happened).containsExactly("woken", "woken");
        inbox.runBatch();
        assertThat(happened).endsWith("late");
    }

    @Test
    void put_blocks_while_the_queue_is_full() throws InterruptedException {
        inbox.put(() -> {}, MainThreadQueue.MAX_BYTES);

        // With the interrupt flag set, a put that would block throws immediately instead.
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> inbox.put(() -> {}, 1)).isInstanceOf(InterruptedException.class);
        inbox.runBatch();
        put("has room");
    }
}
