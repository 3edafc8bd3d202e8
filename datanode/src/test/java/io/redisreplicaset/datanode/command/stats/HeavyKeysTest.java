package io.redisreplicaset.datanode.command.stats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HeavyKeysTest {
    private final HeavyKeys keys = new HeavyKeys();

    private void add(String key, long weight) {
        byte[] padded = ("<" + key + ">").getBytes(UTF_8);
        keys.add((key.hashCode() * 0x9E3779B9) >>> 8, padded, 1, padded.length - 2, weight);
    }

    private List<String> heaviest(int count) {
        return keys.heaviest(count).stream()
                .map(key -> new String(key.name(), UTF_8) + "=" + key.weight())
                .toList();
    }

    @Test
    void keys_with_half_a_percent_each_are_found_among_many_cold_ones_and_none_is_overstated() {
        for (int i = 0; i < 200_000; i++) {
            add("cold:" + i, 1);
            if (i % 20 == 19) {
                add("hot:" + i / 20 % 10, 1);
            }
        }

        assertThat(heaviest(10))
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 10)
                        .mapToObj(i -> "hot:" + i + "=1000")
                        .toList());
        assertThat(heaviest(11).getLast()).endsWith("=1");
        assertThat(keys.total()).isEqualTo(210_000);
    }

    @Test
    void long_names_are_cut_but_counted_apart_and_the_empty_name_is_a_key() {
        String prefix = "p".repeat(HeavyKeys.MAX_NAME_BYTES);
        add(prefix + "a", 4);
        add(prefix + "b", 3);
        add(prefix, 2);
        add("", 1);

        assertThat(heaviest(5)).containsExactly(prefix + "...=4", prefix + "...=3", prefix + "=2", "=1");
    }
}
