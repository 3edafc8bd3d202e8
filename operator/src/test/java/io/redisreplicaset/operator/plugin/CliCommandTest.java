package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class CliCommandTest {
    @Test
    void the_password_is_on_no_command_line() {
        ProcessBuilder client = CliCommand.client("redis-cli", "127.0.0.1", 40_000, "secret", List.of("GET", "a b"));

        assertThat(client.command()).containsExactly("redis-cli", "-h", "127.0.0.1", "-p", "40000", "GET", "a b");
        assertThat(client.environment()).containsEntry("REDISCLI_AUTH", "secret");
    }
}
