package io.redisreplicaset.datanode.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SettingsBuilderTest {
    private final SettingsBuilder builder = new SettingsBuilder();

    private Settings with(String... lines) throws ConfigException {
        for (ConfigText.Line line : ConfigText.parse("redis.conf", List.of(lines))) {
            builder.add(line);
        }
        return builder.settings();
    }

    @Test
    void a_later_directive_overrides_an_earlier_one() throws ConfigException {
        assertThat(with("port 1", "hz 20", "port 2").getLong(Directives.PORT)).isEqualTo(2);
    }

    @Test
    void accepts_slave_aliases() throws ConfigException {
        Settings settings = with("slaveof 10.0.0.1 6379", "slave-priority 5");

        assertThat(settings.get(Directives.REPLICA_OF)).isEqualTo(new UpstreamAddress("10.0.0.1", 6379));
        assertThat(settings.getLong(Directives.REPLICA_PRIORITY)).isEqualTo(5);
    }

    @Test
    void save_points_accumulate_across_lines() throws ConfigException {
        assertThat(with("save 900 1", "save 60 100 10 5").get(Directives.SAVE))
                .containsExactly(new SavePoint(900, 1), new SavePoint(60, 100), new SavePoint(10, 5));
    }

    @Test
    void an_empty_save_directive_clears_earlier_save_points() throws ConfigException {
        assertThat(with("save 900 1", "save \"\"").get(Directives.SAVE)).isEmpty();
        assertThat(with("save 60 1").get(Directives.SAVE)).containsExactly(new SavePoint(60, 1));
    }

    @Test
    void output_buffer_limits_accumulate_across_lines() throws ConfigException {
        OutputLimits limits = with("client-output-buffer-limit normal 1 2 3", "client-output-buffer-limit pubsub 4 5 6")
                .get(Directives.OUTPUT_LIMITS);

        assertThat(limits.normal()).isEqualTo(new OutputLimits.Limit(1, 2, 3));
        assertThat(limits.pubsub()).isEqualTo(new OutputLimits.Limit(4, 5, 6));
        assertThat(limits.replica()).isEqualTo(OutputLimits.DEFAULT.replica());
    }

    @Test
    void an_error_includes_the_line_number_and_reason() {
        assertThatThrownBy(() -> with("port 1", "hz 1000"))
                .isInstanceOf(ConfigException.class)
                .hasMessage("redis.conf line 2: 'hz 1000': argument must be between 1 and 500 inclusive");
        assertThatThrownBy(() -> with("colour red")).hasMessage("redis.conf line 1: 'colour red': unknown directive");
        assertThatThrownBy(() -> with("port 1 2"))
                .hasMessage("redis.conf line 1: 'port 1 2': wrong number of arguments");
        assertThatThrownBy(() -> with("notify-keyspace-events Q"))
                .hasMessageEndingWith("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
    }

    @Test
    void enabling_an_unsupported_feature_fails_with_an_explanation() {
        assertThatThrownBy(() -> with("cluster-enabled yes"))
                .hasMessageEndingWith("use a RedisShardedSet for cluster mode");
        assertThatThrownBy(() -> with("syslog-enabled yes")).hasMessageEndingWith("no syslog, use logfile");
        assertThatThrownBy(() -> with("loadmodule /x.so"))
                .hasMessageEndingWith(
                        "modules are not supported. Remove this line: JSON and Bloom filters are built in");
    }

    @Test
    void an_error_redacts_the_password() {
        assertThatThrownBy(() -> with("requirepass secret word"))
                .isInstanceOf(ConfigException.class)
                .hasMessage("redis.conf line 1: 'requirepass (redacted)': wrong number of arguments");
    }

    @Test
    void rename_command_lines_are_collected_separately_from_settings() throws ConfigException {
        with("rename-command CONFIG secretCONFIG", "rename-command FLUSHALL \"\"");

        assertThat(builder.renamedCommands()).isEqualTo(Map.of("config", "secretconfig", "flushall", ""));
        assertThat(Directives.find("rename-command")).isNull();
        assertThatThrownBy(() -> with("rename-command CONFIG")).hasMessageEndingWith("wrong number of arguments");
    }

    @Test
    void warns_about_directives_without_effect() throws ConfigException {
        with("activerehashing no", "lazyfree-lazy-user-flush yes", "list-compress-depth 1");

        assertThat(builder.warnings())
                .containsExactly("'list-compress-depth' is read, but has no effect in this release");
    }
}
