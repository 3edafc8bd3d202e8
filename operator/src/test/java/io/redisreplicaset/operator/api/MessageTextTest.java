package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class MessageTextTest {
    private static final String COMMAND =
            "kubectl annotate -n shop rrs orders-s1 redisreplicaset.io/allow-data-loss=12";

    @Test
    void a_command_stays_whole_wherever_it_stands() {
        for (int before = 0; before <= 400; before++) {
            String message = "problem" + "x".repeat(before) + COMMAND + "; " + "y".repeat(400 - before) + "remedy";

            assertThat(MessageText.abbreviate(message, 200))
                    .hasSize(200)
                    .startsWith("problem")
                    .contains(COMMAND + "; ")
                    .endsWith("remedy");
        }
    }

    @Test
    void a_command_that_is_too_long_for_the_field_shows_where_it_was_cut() {
        assertThat(MessageText.abbreviate(COMMAND, 20)).isEqualTo("kubectl a…ta-loss=12");
    }
}
