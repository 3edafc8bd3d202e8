package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.SpecYaml;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestartCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {paused: true}                                              | spec.paused
            {hibernated: true, persistence: {enabled: true, size: 1Gi}} | hibernated
            {replicas: 1}                                               | the data would be lost
            """)
    void a_restart_is_rejected_with_the_reason_if_the_spec_prevents_a_rolling_update(String spec, String reason) {
        assertThat(RestartCommand.obstacle(SpecYaml.set("cache", spec)).orElseThrow())
                .contains(reason);
    }

    @Test
    void a_single_pod_with_a_volume_can_be_restarted() {
        assertThat(RestartCommand.obstacle(
                        SpecYaml.set("cache", "{replicas: 1, persistence: {enabled: true, size: 1Gi}}")))
                .isEmpty();
    }
}
