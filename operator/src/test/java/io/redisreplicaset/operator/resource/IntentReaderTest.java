package io.redisreplicaset.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.WriteFence;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class IntentReaderTest {
    private static final String SPEC = """
        replicas: 5
        durability: Quorum
        topology: {type: Chain}
        failover: {enabled: false, detectionTimeoutMillis: 700}
        persistence: {enabled: true, size: 1Gi}
        """;

    @Test
    void a_paused_set_does_not_count_down_to_a_data_loss() {
        String spec = "{failover: {acceptDataLossAfterSeconds: 60}, paused: %s}";

        assertThat(IntentReader.intent(SpecYaml.set("cache", spec.formatted(false)), "")
                        .acceptDataLossAfter())
                .contains(Duration.ofMinutes(1));
        assertThat(IntentReader.intent(SpecYaml.set("cache", spec.formatted(true)), "")
                        .acceptDataLossAfter())
                .isEmpty();
    }

    @Test
    void spec_fields_are_mapped_to_the_desired_state() {
        assertThat(IntentReader.intent(SpecYaml.set("cache", SPEC), "0123456789"))
                .isEqualTo(new SetIntent(
                        "cache",
                        5,
                        Durability.QUORUM,
                        OptionalInt.empty(),
                        TopologyType.CHAIN,
                        Duration.ofMillis(700),
                        Duration.ofSeconds(30),
                        StorageKind.VOLUMES,
                        false,
                        false,
                        "0123456789",
                        Optional.empty(),
                        OptionalLong.empty(),
                        Optional.empty(),
                        false,
                        MaintenanceIntent.DEFAULT,
                        false,
                        false,
                        false,
                        WriteFence.NONE,
                        Optional.of("shop")));
    }

    @Test
    void command_annotations_are_mapped_to_the_desired_state() {
        RedisReplicaSet set = annotated(
                Map.of("redisreplicaset.io/switchover-to", "cache-2 ", "redisreplicaset.io/allow-data-loss", " 17 "));

        SetIntent intent = IntentReader.intent(set, "r");

        assertThat(intent.switchoverTo()).contains("cache-2");
        assertThat(intent.allowDataLoss()).hasValue(17);
        assertThat(IntentReader.problems(set)).isEmpty();
    }

    @Test
    void a_set_without_annotations_requests_no_action() {
        RedisReplicaSet set = SpecYaml.set("cache", SPEC);
        set.getMetadata().setAnnotations(null);

        assertThat(IntentReader.problems(set)).isEmpty();
        assertThat(IntentReader.intent(set, "r").switchoverTo()).isEmpty();
    }

    @Test
    void a_blank_annotation_requests_no_action() {
        RedisReplicaSet set =
                annotated(Map.of("redisreplicaset.io/switchover-to", " ", "redisreplicaset.io/allow-data-loss", ""));

        assertThat(IntentReader.problems(set)).isEmpty();
        assertThat(IntentReader.intent(set, "r").switchoverTo()).isEmpty();
        assertThat(IntentReader.intent(set, "r").allowDataLoss()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "17.0", "0x11", "99999999999999999999", "-1"})
    void an_allow_data_loss_value_that_is_not_an_epoch_is_ignored_and_reported(String text) {
        RedisReplicaSet set = annotated(Map.of("redisreplicaset.io/allow-data-loss", text));
        set.setStatus(RedisReplicaSetStatus.empty().toBuilder().epoch(17).build());

        assertThat(IntentReader.intent(set, "r").allowDataLoss()).isEmpty();
        assertThat(IntentReader.problems(set))
                .containsExactly(new Problem(
                        "metadata.annotations[redisreplicaset.io/allow-data-loss]", "an epoch, for example 17", text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cache-5", "cache", "cache--1", "cache-00", "other-0"})
    void a_switchover_to_an_unknown_node_is_reported_and_not_tried(String name) {
        RedisReplicaSet set = annotated(Map.of("redisreplicaset.io/switchover-to", name));

        assertThat(IntentReader.intent(set, "r").switchoverTo()).isEmpty();
        assertThat(IntentReader.problems(set))
                .containsExactly(new Problem(
                        "metadata.annotations[redisreplicaset.io/switchover-to]",
                        "one of cache-0, cache-1, cache-2, cache-3, cache-4",
                        name));
    }

    private static RedisReplicaSet annotated(Map<String, String> annotations) {
        RedisReplicaSet set = SpecYaml.set("cache", SPEC);
        set.getMetadata().setAnnotations(annotations);
        return set;
    }
}
