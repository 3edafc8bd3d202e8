package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.AcceptedSpecStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Two releases of the operator, each with a default image of its own.
final class NodeImageTest {
    private static final String OLD = "node:1";
    private static final String NEW = "node:2";

    private final RedisReplicaSet withoutImage = SpecYaml.set("cache", "{}");
    private final RedisReplicaSet named = SpecYaml.set("cache", "image: mine");
    private final RedisReplicaSetStatus runsOld =
            RedisReplicaSetStatus.empty().toBuilder().rootEpoch(1).image(OLD).build();

    @Test
    void a_new_set_uses_the_default_image() {
        assertThat(NodeImage.of(withoutImage.getSpec(), RedisReplicaSetStatus.empty(), NEW))
                .isEqualTo(NEW);
    }

    @Test
    void a_pod_recreated_after_an_operator_upgrade_keeps_the_current_image() {
        assertThat(NodeImage.of(withoutImage.getSpec(), runsOld, NEW)).isEqualTo(OLD);
    }

    @Test
    void a_new_default_image_is_not_applied_to_an_unhealthy_set() {
        assertThat(NodeImage.next(withoutImage, runsOld, NEW, Phase.RUNNING)).isEqualTo(NEW);
        assertThat(EnumSet.complementOf(EnumSet.of(Phase.RUNNING, Phase.UPDATING)))
                .allSatisfy(phase -> assertThat(NodeImage.next(withoutImage, runsOld, NEW, phase))
                        .isEqualTo(OLD));
    }

    /// The first pods with the image never became ready, and the operator was then rolled back or fixed.
    @Test
    void a_new_default_image_is_applied_during_a_rolling_update() {
        assertThat(NodeImage.next(withoutImage, runsOld, NEW, Phase.UPDATING)).isEqualTo(NEW);
    }

    /// The chart named an image that does not exist, and was then fixed.
    @Test
    void a_set_that_never_started_uses_the_new_default_image() {
        RedisReplicaSetStatus neverBegan =
                RedisReplicaSetStatus.empty().toBuilder().image(OLD).build();

        assertThat(NodeImage.of(withoutImage.getSpec(), neverBegan, NEW)).isEqualTo(NEW);
        assertThat(NodeImage.next(withoutImage, neverBegan, NEW, Phase.CREATING))
                .isEqualTo(NEW);
    }

    @Test
    void an_image_in_the_spec_overrides_the_default_immediately() {
        assertThat(NodeImage.of(named.getSpec(), runsOld, NEW)).isEqualTo("mine");
        assertThat(NodeImage.next(named, runsOld, NEW, Phase.RUNNING)).isEqualTo("mine");
        assertThat(NodeImage.next(named, runsOld, NEW, Phase.DEGRADED)).isEqualTo("mine");
    }

    @Test
    void a_blocked_set_switches_to_the_default_image_only_if_spec_image_was_removed() {
        assertThat(nextAfterEditOf(named)).isEqualTo(NEW);
        assertThat(nextAfterEditOf(withoutImage)).isEqualTo(OLD);
    }

    private String nextAfterEditOf(RedisReplicaSet before) {
        RedisReplicaSetStatus status = runsOld.toBuilder()
                .acceptedSpec(AcceptedSpecStatus.of(before).orElseThrow())
                .build();
        RedisReplicaSet edited = SpecYaml.set("cache", "{}");
        edited.getMetadata().setGeneration(2L);
        return NodeImage.next(edited, status, NEW, Phase.BLOCKED);
    }

    @ParameterizedTest
    @CsvSource({
        "node:0.5.0-SNAPSHOT, node:0.4.0-SNAPSHOT, true",
        "host:5000/node:v1.0.2, host:5000/node:0.3.0@sha256:ab, true",
        "node:0.10.0, node:0.5.1, false",
        "node:0.4.0, node:0.5.0, false",
        "node:0.1.7, node:0.1.8, false",
        "node:latest, node:0.4.0, false",
        "node:0.5.0, node@sha256:ab, false"
    })
    void only_two_version_tags_show_that_an_image_loses_data_types(String present, String next, boolean loses) {
        assertThat(NodeImage.losesDataTypes(present, next)).isEqualTo(loses);
    }
}
