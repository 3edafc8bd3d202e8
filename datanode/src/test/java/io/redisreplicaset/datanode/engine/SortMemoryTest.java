package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SortMemoryTest {
    private static final int MARGIN_BYTES = 5 << 20;
    private static final int ELEMENTS = 100_000;
    private static final int BATCH = 1000;

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    @BeforeEach
    void storeDescendingNumbers() {
        for (int first = 0; first < ELEMENTS; first += BATCH) {
            client.send(IntStream.range(first, first + BATCH)
                    .mapToObj(i -> Integer.toString(10_000_000 + i))
                    .collect(Collectors.joining(" ", "LPUSH l ", "")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SORT l", "SORT l ALPHA", "SORT l BY missing*", "SORT l BY nosort DESC"})
    void sort_needs_under_30_bytes_for_a_short_element(String command) {
        node.leaveFree(MARGIN_BYTES + 30L * ELEMENTS);

        assertThat(client.send(command + " STORE sorted")).isEqualTo(":" + ELEMENTS);

        assertThat(client.send("LINDEX sorted 0")).isEqualTo("\"10000000\"");
        assertThat(client.send("LINDEX sorted -1")).isEqualTo("\"10099999\"");
    }

    @Test
    void sort_with_a_small_limit_needs_under_22_bytes_for_a_short_element() {
        node.leaveFree(MARGIN_BYTES + 22L * ELEMENTS);

        assertThat(client.send("SORT l LIMIT 5 1")).contains("10000005");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "DESC", "ALPHA", "BY missing* ALPHA", "BY missing* ALPHA DESC"})
    void limit_returns_a_range_of_the_whole_result(String order) {
        IntStream.range(0, 1000).forEach(i -> client.send("RPUSH shuffled " + i * 617 % 700));
        client.send(("SORT shuffled STORE whole " + order).strip());

        for (int count : new int[] {1, 7, 333, 600, 997}) {
            assertThat(client.send(("SORT shuffled LIMIT 3 " + count + " " + order).strip()))
                    .isEqualTo(client.send("LRANGE whole 3 " + (count + 2)));
        }
    }

    @Test
    void elements_of_any_length_are_sorted_whole() {
        List<String> elements = IntStream.range(0, 600)
                .mapToObj(i -> Character.toString('a' + i % 26).repeat(i % 100 == 0 ? 65_535 + i / 100 : i))
                .toList();
        elements.forEach(element -> client.send("RPUSH mixed " + element));

        assertThat(client.send("SORT mixed ALPHA STORE sorted")).isEqualTo(":600");

        assertThat(IntStream.range(0, 600).mapToObj(i -> client.send("LINDEX sorted " + i)))
                .containsExactlyElementsOf(
                        elements.stream().sorted().map(each -> '"' + each + '"').toList());
    }

    @Test
    void sort_is_refused_if_its_elements_do_not_fit() {
        node.leaveFree(10L * ELEMENTS);

        assertThat(client.send("SORT_RO l LIMIT 0 1")).startsWith("-OOM there is no memory");
    }
}
