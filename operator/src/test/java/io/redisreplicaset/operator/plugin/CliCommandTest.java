package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CliCommandTest {
    @Test
    void the_cli_gets_the_user_default_option_only_for_a_passwordless_set() {
        RedisReplicaSet open = SpecYaml.set("cache", "auth: {defaultUser: {passwordless: true}}");

        assertThat(CliCommand.arguments(open, List.of("PING"))).containsExactly("--user", "default", "PING");
        assertThat(CliCommand.arguments(SpecYaml.set("cache", "{}"), List.of("PING")))
                .containsExactly("PING");
    }

    @Test
    void the_password_is_on_no_command_line() {
        ProcessBuilder client = CliCommand.client("redis-cli", "127.0.0.1", 40_000, "secret", List.of("GET", "a b"));

        assertThat(client.command()).containsExactly("redis-cli", "-h", "127.0.0.1", "-p", "40000", "GET", "a b");
        assertThat(client.environment()).containsEntry("REDISCLI_AUTH", "secret");
    }
}
