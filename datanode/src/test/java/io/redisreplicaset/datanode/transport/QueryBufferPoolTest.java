package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class QueryBufferPoolTest {
    private static final int BYTES = 2 * QueryBufferPool.MIN_BYTES;

    private final QueryBufferPool pool = new QueryBufferPool();
    private final byte[] given = new byte[BYTES];

    @Test
    void a_pooled_buffer_is_handed_to_only_one_request_of_a_similar_size() {
        pool.give(given);

        assertThat(pool.take(BYTES - 10)).isSameAs(given);
        assertThat(pool.take(BYTES - 10)).isNotSameAs(given);
    }

    @Test
    void a_larger_or_much_smaller_request_gets_a_new_buffer() {
        pool.give(given);

        assertThat(pool.take(BYTES + 1)).hasSize(BYTES + 1);
        assertThat(pool.take(BYTES / 2)).hasSize(BYTES / 2);
    }

    @Test
    void a_huge_buffer_is_not_pooled() {
        byte[] huge = new byte[QueryBufferPool.MAX_BYTES + 1];
        pool.give(huge);

        assertThat(pool.take(huge.length)).isNotSameAs(huge);
    }
}
