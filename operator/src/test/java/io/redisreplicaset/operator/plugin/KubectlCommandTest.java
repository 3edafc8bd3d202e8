package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class KubectlCommandTest {
    private static String ordered(String line) {
        return String.join(" ", KubectlCommand.commandFirst(List.of(line.split(" ", -1))));
    }

    @Test
    void options_may_precede_the_subcommand() {
        assertThat(ordered("-n status status cache")).isEqualTo("status -n status cache");
        assertThat(ordered("--context=a -nshop cli cache -- -n 1")).isEqualTo("cli --context=a -nshop cache -- -n 1");
    }

    @Test
    void arguments_are_unchanged_unless_options_precede_a_subcommand() {
        assertThat(List.of("status cache -n shop", "--help", "-n", "-n shop"))
                .allMatch(line -> ordered(line).equals(line));
    }
}
