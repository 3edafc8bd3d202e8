package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import org.junit.jupiter.api.Test;

final class NodeMemoryTest {
    @Test
    void most_of_a_large_memory_limit_is_available_for_data() {
        assertThat(NodeMemory.of(new Quantity("10Gi"))).isEqualTo(new NodeMemory(2048, 2048));
        assertThat(NodeMemory.of(new Quantity("1000M"))).isEqualTo(new NodeMemory(190, 190));
    }

    @Test
    void a_small_memory_limit_leaves_enough_for_the_jvm() {
        assertThat(NodeMemory.of(new Quantity("128Mi")).javaOptions()).isEqualTo("-Xmx48m -XX:MaxDirectMemorySize=32m");
    }
}
