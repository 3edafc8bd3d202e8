package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class QueryBufferPoolTest {
    private static final int BYTES = 2 * QueryBufferPool.MIN_BYTES;

    private final QueryBufferPool pool = new QueryBufferPool();
    private final byte[] given = new byte[BYTES];

    @Test
    void an_array_serves_the_next_request_of_about_its_length_and_no_second_one() {
        pool.give(given);

        assertThat(pool.take(BYTES - 10)).isSameAs(given);
        assertThat(pool.take(BYTES - 10)).isNotSameAs(given);
    }

    @Test
    void a_longer_request_and_a_much_shorter_one_get_arrays_of_their_own() {
        pool.give(given);

        assertThat(pool.take(BYTES + 1)).hasSize(BYTES + 1);
        assertThat(pool.take(BYTES / 2)).hasSize(BYTES / 2);
    }

    @Test
    void a_huge_array_is_not_kept() {
        byte[] huge = new byte[QueryBufferPool.MAX_BYTES + 1];
        pool.give(huge);

        assertThat(pool.take(huge.length)).isNotSameAs(huge);
    }
}
