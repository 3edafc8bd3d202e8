package io.redisreplicaset.datanode.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SettingsTest {
    private final Settings settings = new Settings();

    @Test
    void an_unset_directive_has_its_default_value() {
        assertThat(settings.getLong(Directives.HZ)).isEqualTo(10);
        assertThat(settings.isDefault(Directives.HZ)).isTrue();
    }

    @Test
    void a_set_value_overrides_the_default() {
        settings.set(Directives.HZ, 20L);
        settings.set(Directives.REPLICA_READ_ONLY, false);

        assertThat(settings.get(Directives.HZ)).isEqualTo(20);
        assertThat(settings.isOn(Directives.REPLICA_READ_ONLY)).isFalse();
        assertThat(settings.isDefault(Directives.HZ)).isFalse();
        assertThat(settings.render(Directives.HZ)).isEqualTo("20");
    }

    @Test
    void a_value_explicitly_set_to_the_default_counts_as_default() {
        settings.set(Directives.HZ, 10L);

        assertThat(settings.isDefault(Directives.HZ)).isTrue();
    }

    @Test
    void validating_a_value_does_not_apply_it() throws ConfigException {
        settings.check(Directives.HZ, List.of("20"));

        assertThat(settings.getLong(Directives.HZ)).isEqualTo(10);
    }

    @Test
    void an_applied_change_can_be_undone() throws ConfigException {
        Settings.Change undo = settings.apply(settings.check(Directives.HZ, List.of("20")));
        Settings.Change undoAgain = settings.apply(settings.check(Directives.HZ, List.of("30")));

        settings.apply(undoAgain);
        assertThat(settings.getLong(Directives.HZ)).isEqualTo(20);
        settings.apply(undo);
        assertThat(settings.getLong(Directives.HZ)).isEqualTo(10);
    }

    @Test
    void a_single_value_directive_rejects_other_argument_counts() {
        assertThatThrownBy(() -> settings.check(Directives.HZ, List.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessage("wrong number of arguments");
        assertThatThrownBy(() -> settings.check(Directives.HZ, List.of("1", "2")))
                .isInstanceOf(ConfigException.class)
                .hasMessage("wrong number of arguments");
    }
}
