package io.redisreplicaset.datanode.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SignalOptionsTest {
    private final SignalOptions.Type type = new SignalOptions.Type();

    private String shown(String... words) throws ConfigException {
        return type.render(type.parse(List.of(words)));
    }

    @Test
    void parses_shutdown_options_in_any_order() throws ConfigException {
        assertThat(shown("nosave force NOW")).isEqualTo("nosave now force");
        assertThat(shown("nosave", "force")).isEqualTo("nosave force");
        assertThat(shown("default")).isEqualTo("default");
    }

    @Test
    void rejects_unknown_or_conflicting_shutdown_options() {
        assertThatThrownBy(() -> shown("later"))
                .hasMessage("argument(s) must be one of the following: default, save, nosave, now, force");
        assertThatThrownBy(this::shown).hasMessageStartingWith("argument(s) must be");
        assertThatThrownBy(() -> shown("save nosave")).isInstanceOf(ConfigException.class);
    }
}
