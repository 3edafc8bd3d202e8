package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.config.SettingsBuilder;
import io.redisreplicaset.operator.api.ConfigKeys;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.profile.DesiredRuntimeConfig;
import io.redisreplicaset.operator.profile.ProfileText;
import io.redisreplicaset.operator.profile.RuntimeConfig;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// The command line is a contract with the data node, so these tests use the data node's own config parser.
final class NodeArgumentsTest {
    /// Operator defaults that the user may override.
    private static final Set<String> DEFAULTS = Set.of("--save", "--repl-diskless-sync-delay");

    @TestFactory
    Stream<DynamicTest> the_data_node_accepts_the_arguments_generated_for_each_sample() throws IOException {
        return SampleObjectsTest.samples()
                .map(sample -> dynamicTest(sample.getFileName().toString(), () -> {
                    RedisReplicaSet set = SampleObjectsTest.read(sample);
                    Settings settings = started(set);

                    assertThat(settings.get(Directives.REPLICASET_NAME))
                            .isEqualTo(set.getMetadata().getName() + "-1");
                    assertThat(settings.get(Directives.REPLICASET_ID))
                            .isEqualTo(set.getMetadata().getUid());
                    assertThat(settings.get(Directives.REPLICASET_DURABILITY))
                            .isEqualTo(set.getSpec().durability().directive());
                    assertThat(settings.get(Directives.ADMIN_PORT)).isEqualTo(NodePorts.ADMIN);
                }));
    }

    @Test
    void a_config_value_with_spaces_reaches_the_node_intact() throws ConfigException {
        Settings settings = started(SpecYaml.set("cache", """
                        failover: {isolation: KeepWriting, isolationTimeoutMillis: 300}
                        config:
                          save: 900 1 300 10
                          client-output-buffer-limit: replica 128mb 64mb 60
                          repl-backlog-size: 64mb
                        """));

        assertThat(settings.render(Directives.OUTPUT_LIMITS)).contains("slave 134217728 67108864 60");
        assertThat(settings.get(Directives.SAVE)).hasSize(2);
        assertThat(settings.get(Directives.REPLICASET_ISOLATION)).isEqualTo("keep-writing");
        assertThat(settings.get(Directives.REPLICASET_ISOLATION_MILLIS)).isEqualTo(300L);
    }

    /// Data nodes of earlier releases refuse the directive.
    @Test
    void the_busy_timeout_is_passed_only_where_it_is_not_the_default() {
        assertThat(NodeArguments.arguments(SpecYaml.set("cache", "failover: {busyTimeoutMillis: 30000}"), 0))
                .doesNotContain("--replicaset-busy-timeout");
        assertThat(NodeArguments.arguments(SpecYaml.set("cache", "{}"), 0)).doesNotContain("--replicaset-busy-timeout");
        assertThat(NodeArguments.arguments(SpecYaml.set("cache", "failover: {busyTimeoutMillis: 5000}"), 0))
                .containsSequence("--replicaset-busy-timeout", "5000");
    }

    @Test
    void a_set_without_a_volume_takes_no_snapshots() throws ConfigException {
        assertThat(read(NodeArguments.arguments(SpecYaml.set("cache", "{}"), 0)).get(Directives.SAVE))
                .isEmpty();
    }

    @Test
    void a_full_sync_is_not_delayed_unless_the_user_configures_it() throws ConfigException {
        Settings defaults = read(NodeArguments.arguments(SpecYaml.set("cache", "{}"), 0));
        Settings configured = started(SpecYaml.set("cache", "config: {repl-diskless-sync-delay: \"3\"}"));

        assertThat(defaults.get(Directives.REPL_DISKLESS_SYNC_DELAY_SECONDS)).isZero();
        assertThat(configured.get(Directives.REPL_DISKLESS_SYNC_DELAY_SECONDS)).isEqualTo(3L);
    }

    @Test
    void the_data_node_rejects_an_unknown_directive() {
        assertThatThrownBy(() -> read(List.of("--replicaset-colour", "red"))).isInstanceOf(ConfigException.class);
    }

    @Test
    void directives_that_the_operator_sets_are_reserved() {
        NodeArguments.arguments(SpecYaml.set("cache", "{}"), 0).stream()
                .filter(argument -> argument.startsWith("--") && !DEFAULTS.contains(argument))
                .forEach(argument -> assertThat(ConfigKeys.isOwned(argument.substring(2)))
                        .as(argument)
                        .isTrue());
    }

    @Test
    void aliases_of_a_reserved_directive_are_also_reserved() {
        for (Map.Entry<String, Directive<?>> entry : Directives.all().entrySet()) {
            assertThat(ConfigKeys.isOwned(entry.getKey()))
                    .as("%s, a name of %s", entry.getKey(), entry.getValue().name())
                    .isEqualTo(ConfigKeys.isOwned(entry.getValue().name()));
        }
    }

    @Test
    void exactly_the_directives_that_cannot_change_at_runtime_require_a_restart() {
        Directives.all().forEach((name, directive) -> {
            boolean isFixed = directive.change() != Directive.Change.LIVE || directive.equals(Directives.APPEND_ONLY);
            assertThat(ConfigKeys.readAtStart(Map.of(name, "")).containsKey(name))
                    .as(name)
                    .isEqualTo(isFixed && !ConfigKeys.isOwned(name));
        });
    }

    /// Returns the settings that data node 1 derives from its command line and its profile.
    private static Settings started(RedisReplicaSet set) throws ConfigException {
        String text = ProfileText.of(RuntimeConfig.first(DesiredRuntimeConfig.ofConfig(set.getSpec()), Instant.EPOCH));
        return io.redisreplicaset.datanode.config.Profile.parse(text).over(read(NodeArguments.arguments(set, 1)));
    }

    /// Parses the arguments as the data node does: an argument that starts with `--` begins a directive.
    private static Settings read(List<String> arguments) throws ConfigException {
        SettingsBuilder builder = new SettingsBuilder();
        for (int i = 0; i < arguments.size(); i += 2) {
            assertThat(arguments.get(i)).startsWith("--");
            List<String> words = List.of(arguments.get(i).substring(2), arguments.get(i + 1));
            builder.add(new ConfigText.Line("command line", 1, words));
        }
        return builder.settings();
    }
}
