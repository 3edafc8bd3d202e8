package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplyBatchTest {
    private final ReplyBatch batch = new ReplyBatch();
    private final List<Integer> flushed = new ArrayList<>();

    private void answer(int connection, long bytes) {
        batch.add(() -> flushed.add(connection), bytes);
    }

    @Test
    void small_replies_are_flushed_as_a_batch_and_large_ones_immediately() {
        answer(1, 5);
        answer(2, ReplyBatch.MAX_BYTES + 1);
        answer(3, ReplyBatch.MAX_BYTES);
        assertThat(flushed).containsExactly(2);

        batch.flush();
        batch.flush();
        assertThat(flushed).containsExactly(2, 1, 3);
    }

    @Test
    void a_batch_is_flushed_when_it_reaches_the_connection_limit() {
        for (int connection = 0; connection <= ReplyBatch.MAX_CONNECTIONS; connection++) {
            answer(connection, 5);
        }

        assertThat(flushed).hasSize(ReplyBatch.MAX_CONNECTIONS);
    }
}
