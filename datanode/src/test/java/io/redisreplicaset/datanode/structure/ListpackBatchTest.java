package io.redisreplicaset.datanode.structure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ListpackBatchTest {
    private final ListpackBatch scratch = new ListpackBatch().add(1);

    @Test
    void the_buffer_is_reused_for_a_small_batch() {
        assertThat(scratch.reusedFor(2, 100)).isSameAs(scratch);
        assertThat(scratch.length()).isZero();
        assertThat(scratch.size).isZero();
    }

    @Test
    void a_large_batch_gets_a_separate_buffer() {
        assertThat(scratch.reusedFor(1, 1_000_000)).isNotSameAs(scratch);
        assertThat(scratch.reusedFor(100_000, 0)).isNotSameAs(scratch);
    }
}
