package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConfigValuesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        timeout                           | 300                   | 300
        list-max-listpack-size            | -2                    | -2
        latency-tracking-info-percentiles | 99.9                  | 99.9
        appendonly                        | yes                   | yes
        appendonly                        | true                  | yes
        appendfsync                       | no                    | no
        maxmemory                         | 1.0e+8                | 100000000
        maxmemory                         | 2Gi                   | 2147483648
        maxmemory                         | 1.5G                  | 1500000000
        maxmemory                         | 1T                    | 1000000000000
        maxmemory                         | "1e9"                 | 1000000000
        maxmemory                         | 0.0001Ki              | 1
        maxmemory                         | 1.5gb                 | 1610612736
        maxmemory                         | 1TB                   | 1099511627776
        repl-backlog-disk-size            | off                   | 0
        repl-backlog-disk-size            | "Off"                 | 0
        repl-backlog-disk-size            | false                 | 0
        client-output-buffer-limit        | replica 256Mi 64mb 60 | replica 268435456 64mb 60
        """)
    void yaml_values_are_converted_to_redis_conf_syntax(String directive, String written, String text) {
        assertThat(SpecYaml.spec("config: {" + directive + ": " + written + "}").config())
                .containsEntry(directive, text);
    }

    @ParameterizedTest
    @CsvSource({
        "maxmemory,100m",
        "maxmemory,2G",
        "maxmemory,64mb",
        "maxmemory,-1Gi",
        "maxmemory,1e999",
        "maxmemory,2GiB",
        "maxmemory-clients,10%",
        "proc-title-template,2Gi",
        "proc-title-template,true"
    })
    void a_string_that_needs_no_conversion_is_unchanged(String directive, String value) {
        assertThat(SpecYaml.spec("config: {" + directive + ": '" + value + "'}").config())
                .containsEntry(directive, value);
    }

    @Test
    void quantities_are_converted_for_exactly_the_directives_that_take_bytes() {
        Directives.all().forEach((name, directive) -> {
            boolean takesBytes = Stream.of("2%s", "replica 2%s 0 0")
                    .anyMatch(form ->
                            accepts(directive, form.formatted("mb")) && !accepts(directive, form.formatted("xy")));
            assertThat(ConfigValues.SIZES.contains(name)).as(name).isEqualTo(takesBytes && !ConfigKeys.isOwned(name));
        });
    }

    @Test
    void every_default_that_config_get_prints_is_accepted_by_the_spec_and_the_data_node() {
        Directives.all().forEach((name, directive) -> {
            String shown = Settings.renderDefault(directive);
            if (ConfigKeys.isDirective(name) && !ConfigKeys.isOwned(name)) {
                assertThat(SpecYaml.spec("config: {" + name + ": '" + shown + "'}")
                                .config())
                        .containsEntry(name, shown);
                assertThat(ConfigKeys.isGoodValue(shown)).as(name).isTrue();
                assertThat(directive.accepts(shown)).as(name).isTrue();
            }
        });
    }

    private static boolean accepts(Directive<?> directive, String value) {
        try {
            new Settings().check(directive, List.of(value.split(" ")));
            return true;
        } catch (ConfigException refused) {
            return false;
        }
    }
}
