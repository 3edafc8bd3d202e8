package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SavePoint;
import io.redisreplicaset.datanode.config.Settings;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CommandLineTest {
    private static Settings parse(String... arguments) throws ConfigException {
        return CommandLine.parse(List.of(arguments)).settings();
    }

    @Test
    void accepts_values_as_separate_arguments_or_one_string() throws ConfigException {
        Settings settings = parse("--port", "7000", "--save", "60", "5", "--maxmemory-policy 'allkeys-lru'");

        assertThat(settings.getLong(Directives.PORT)).isEqualTo(7000);
        assertThat(settings.get(Directives.SAVE)).containsExactly(new SavePoint(60, 5));
        assertThat(settings.get(Directives.MAX_MEMORY_POLICY)).isEqualTo("allkeys-lru");
    }

    @Test
    void a_value_may_start_with_two_dashes() throws ConfigException {
        Settings settings = parse("--requirepass", "--port", "--port", "7000");

        assertThat(settings.get(Directives.REQUIRE_PASS)).isEqualTo("--port");
        assertThat(settings.getLong(Directives.PORT)).isEqualTo(7000);
    }

    @Test
    void an_empty_save_option_disables_save_points() throws ConfigException {
        assertThat(parse("--save", "--port", "7000").get(Directives.SAVE)).isEmpty();
        assertThat(parse("--port", "7000", "--save").get(Directives.SAVE)).isEmpty();
        assertThat(parse("--save", "").get(Directives.SAVE)).isEmpty();
    }

    @Test
    void reports_which_argument_is_wrong() {
        assertThatThrownBy(() -> parse("--port", "--hz", "20"))
                .hasMessage("command line: 'port \"--hz\" \"20\"': wrong number of arguments");
        assertThatThrownBy(() -> parse("--hz")).hasMessage("command line: 'hz': wrong number of arguments");
        assertThatThrownBy(() -> parse("--requirepass 'secret"))
                .hasMessageContaining("'requirepass ...'")
                .hasMessageNotContaining("secret");
    }

    @Test
    void rejects_a_password_with_undecodable_bytes() {
        assertThatThrownBy(() -> parse("--requirepass", "\uFFFDsecret"))
                .hasMessageEndingWith("Put it in a config file")
                .hasMessageNotContaining("secret");
    }
}
