package io.redisreplicaset.datanode.linux;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class KernelMemoryTest {
    @Test
    void kernel_memory_is_the_sum_of_socket_and_unreclaimable_slab_memory() {
        String stat =
                "anon 100000\nfile 20000\nsock 4096\nsock_throttled 3\nslab_reclaimable 500\nslab_unreclaimable 100\nslab 600\n";

        assertThat(KernelMemory.socketBytesIn(stat)).isEqualTo(4196);
    }
}
