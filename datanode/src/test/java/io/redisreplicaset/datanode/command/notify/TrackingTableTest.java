package io.redisreplicaset.datanode.command.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.KeyBytes;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class TrackingTableTest {
    private final TrackingTable keys = new TrackingTable(1_000);

    private static KeyBytes key(String name) {
        return new KeyBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void tracks_each_client_once_per_key() {
        keys.add(key("a"), 7);
        keys.add(key("a"), 3);
        keys.add(key("a"), 9);
        keys.add(key("a"), 3);
        keys.add(key("b"), 3);

        assertThat(keys.size()).isEqualTo(2);
        assertThat(keys.items()).isEqualTo(4);
        assertThat(keys.remove(key("a"))).containsExactly(3, 7, 9);
        assertThat(keys.remove(key("a"))).isNull();
        assertThat(keys.items()).isEqualTo(1);
    }

    @Test
    void evicts_the_oldest_keys_above_its_memory_limit() {
        for (int i = 0; i < 10; i++) {
            keys.add(key("key:" + i), 1);
        }

        int surplus = 0;
        for (TrackingTable.Read read = keys.removeSurplus(); read != null; read = keys.removeSurplus()) {
            assertThat(read.key()).isEqualTo(key("key:" + surplus));
            surplus++;
        }

        assertThat(surplus).isPositive();
        assertThat(keys.size()).isEqualTo(10 - surplus);
    }

    @Test
    void removed_keys_no_longer_count_against_the_memory_limit_of_the_table() {
        for (int round = 0; round < 100; round++) {
            keys.add(key("a"), 1);
            keys.add(key("a"), 2);
            assertThat(Objects.requireNonNull(keys.remove(key("a")))).hasSize(2);
        }

        keys.add(key("b"), 1);
        assertThat(keys.removeSurplus()).isNull();
    }
}
