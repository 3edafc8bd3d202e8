package io.redisreplicaset.datanode.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The expected replies are those of redis-sentinel 7.4.
final class SentinelConfigCommandsTest {
    private final SimSentinel sentinel = World.converged(1, 1, 1).sentinels.getFirst();

    @Test
    void config_get_lists_each_option_once_in_the_order_of_the_patterns() {
        assertThat(sentinel.ask("config get LOGLEVEL announce-* announce-port nope"))
                .isEqualTo("[loglevel, notice, announce-hostnames, no, announce-ip, , announce-port, 0]");
    }

    @Test
    void config_set_changes_several_options() {
        assertThat(sentinel.ask("config set loglevel nothing announce-port 5")).isEqualTo("OK");

        assertThat(sentinel.ask("config get announce-port loglevel"))
                .isEqualTo("[announce-port, 5, loglevel, nothing]");
        assertThat(sentinel.file).contains("sentinel announce-port 5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ANNOUNCE-PORT 2 | ERR Duplicate argument 'ANNOUNCE-PORT' to SENTINEL CONFIG SET
            announce-ip     | ERR Missing argument 'announce-ip' value
            nope            | ERR Invalid argument 'nope' to SENTINEL CONFIG SET
            loglevel x      | ERR Invalid value 'x' to SENTINEL CONFIG SET 'loglevel'
            """)
    void a_refused_config_set_changes_nothing(String rest, String error) {
        assertThat(sentinel.ask("config set announce-port 1 " + rest)).isEqualTo(error);

        assertThat(sentinel.ask("config get announce-port")).isEqualTo("[announce-port, 0]");
    }
}
