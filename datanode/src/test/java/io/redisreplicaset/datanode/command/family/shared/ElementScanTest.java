package io.redisreplicaset.datanode.command.family.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// HSCAN, SSCAN and ZSCAN of values that are too large for one reply.
final class ElementScanTest {
    private static final int ELEMENTS = 100;
    private static final String LONG = "x".repeat(64 * 1024);

    private final ClientUnderTest client = new EngineUnderTest().client();

    @ParameterizedTest
    @CsvSource({"HSET k %s 1, HSCAN", "SADD k %s, SSCAN", "ZADD k 1 %s, ZSCAN"})
    void a_scan_with_a_huge_count_splits_a_large_result_over_two_calls(String addition, String scan) {
        for (int i = 0; i < ELEMENTS; i++) {
            client.send(addition.replace("%s", "@" + i + LONG));
        }

        String first = client.send(scan + " k 0 COUNT 1000000");
        assertThat(first.substring(0, 3)).matches("\\[\"[1-9]");
        String rest = client.send(scan + " k " + first.substring(2, first.indexOf('"', 2)) + " COUNT 1000000");

        assertThat(rest.substring(0, 4)).isEqualTo("[\"0\"");
        assertThat((first + rest).chars().filter(letter -> letter == '@').count())
                .isEqualTo(ELEMENTS);
    }
}
