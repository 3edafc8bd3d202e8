package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

final class MemorySharesTest {
    private static final long MB = 1L << 20;

    @Test
    void data_get_three_quarters_of_what_the_jvm_and_the_buffers_leave() {
        MemoryShares pod = new MemoryShares(4096 * MB, 128 * MB, 256 * MB);

        assertThat(pod.dataBytes()).isEqualTo((4096 - 128 - 256 - 96) / 4 * 3 * MB);
        assertThat(pod.dataBytes() + pod.dataBytes() / 10 + pod.snapshotBytes(pod.dataBytes()))
                .isEqualTo((4096 - 128 - 256 - 96) * MB);
    }

    @Test
    void a_heap_that_takes_everything_still_leaves_something_for_data() {
        MemoryShares crammed = new MemoryShares(512 * MB, 512 * MB, 512 * MB);

        assertThat(crammed.dataBytes()).isEqualTo(48 * MB);
    }

    @Test
    void a_snapshot_may_hold_what_a_smaller_maxmemory_leaves() {
        MemoryShares pod = new MemoryShares(4096 * MB, 128 * MB, 256 * MB);

        assertThat(pod.snapshotBytes(1000 * MB)).isEqualTo((3616 - 1100) * MB);
        assertThat(pod.snapshotBytes(8000 * MB)).isEqualTo(1000 * MB);
    }

    @Test
    void a_snapshot_may_hold_more_while_there_is_less_data() {
        MemoryShares pod = new MemoryShares(4096 * MB, 128 * MB, 256 * MB);

        assertThat(pod.snapshotBytes(pod.dataBytes(), 16 * MB)).isEqualTo(2700 * MB);
        assertThat(pod.snapshotBytes(pod.dataBytes(), pod.dataBytes() / 10 * 11))
                .isEqualTo(pod.snapshotBytes(pod.dataBytes()));
    }

    @Test
    void limits_are_lifted_only_by_saying_so() {
        MemoryShares unknown = MemoryShares.withoutJvmLimits(1024 * MB);

        assertThat(unknown.valueBytes()).isEqualTo(Long.MAX_VALUE);
        assertThat(unknown.ceilingBytes(MB)).isEqualTo(Long.MAX_VALUE);
        assertThatIllegalArgumentException().isThrownBy(() -> new MemoryShares(1024 * MB, 200 * MB, 0));
    }

    @Test
    void one_value_never_fills_the_heap_or_the_buffers() {
        assertThat(new MemoryShares(1024 * MB, 200 * MB, 400 * MB).valueBytes()).isEqualTo(50 * MB);
        assertThat(new MemoryShares(1024 * MB, 400 * MB, 200 * MB).valueBytes()).isEqualTo(50 * MB);
    }
}
