package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.local.TerminalSize.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TerminalSizeTest {
    @Test
    void parses_rows_and_columns_from_stty_output() {
        assertThat(TerminalSize.parse("57 213\n", Size.USUAL)).isEqualTo(new Size(57, 213));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0 0\n", "0 80", "24", "stty: standard input: not a terminal", "24 80 1", "99999 1"})
    void invalid_stty_output_keeps_the_previous_size(String answer) {
        assertThat(TerminalSize.parse(answer, new Size(30, 90))).isEqualTo(new Size(30, 90));
    }
}
