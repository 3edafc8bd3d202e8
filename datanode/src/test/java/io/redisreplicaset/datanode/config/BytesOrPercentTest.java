package io.redisreplicaset.datanode.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class BytesOrPercentTest {
    private static BytesOrPercent parse(String word) throws ConfigException {
        return new BytesOrPercent.Type().parse(List.of(word));
    }

    @Test
    void parses_a_byte_size_or_a_percentage() throws ConfigException {
        assertThat(parse("3mb").bytesOf(100)).isEqualTo(3 * 1024 * 1024);
        assertThat(parse("7%").bytesOf(200)).isEqualTo(14);
        assertThat(parse("0%").isNone()).isTrue();
        assertThat(new BytesOrPercent.Type().render(parse("7%"))).isEqualTo("7%");
    }

    @Test
    void rejects_malformed_values_and_percentages_above_100() {
        assertThatThrownBy(() -> parse("101%")).hasMessage("percentage argument must be less or equal to 100");
        for (String word : List.of("", "%", "-1%", "a%", "3 pounds")) {
            assertThatThrownBy(() -> parse(word)).hasMessage("argument must be a memory or percent value");
        }
    }
}
