package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import io.redisreplicaset.operator.topology.plan.BrokenNodes;
import java.util.EnumSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Two releases of the operator, each with a default image of its own.
final class NodeImageTest {
    private static final String OLD = "node:1";
    private static final String NEW = "node:2";

    private final RedisReplicaSetSpec withoutImage = SpecYaml.spec("{}");
    private final RedisReplicaSetSpec named = SpecYaml.spec("image: mine");
    private final RedisReplicaSetStatus runsOld =
            RedisReplicaSetStatus.empty().toBuilder().rootEpoch(1).image(OLD).build();

    @Test
    void a_new_set_runs_the_default() {
        assertThat(NodeImage.of(withoutImage, RedisReplicaSetStatus.empty(), NEW))
                .isEqualTo(NEW);
    }

    @Test
    void a_pod_that_is_made_anew_after_an_upgrade_is_like_the_others() {
        assertThat(NodeImage.of(withoutImage, runsOld, NEW)).isEqualTo(OLD);
    }

    @Test
    void the_new_default_waits_until_nothing_is_wrong_with_the_set() {
        assertThat(NodeImage.next(withoutImage, runsOld, NEW, Phase.RUNNING, false))
                .isEqualTo(NEW);
        assertThat(EnumSet.complementOf(EnumSet.of(Phase.RUNNING, Phase.UPDATING)))
                .allSatisfy(phase -> assertThat(NodeImage.next(withoutImage, runsOld, NEW, phase, false))
                        .isEqualTo(OLD));
    }

    /// The first pods with the image never became ready, and the operator was then rolled back or fixed.
    @Test
    void an_update_that_stands_still_over_an_image_gets_another_one() {
        assertThat(NodeImage.next(withoutImage, runsOld, NEW, Phase.UPDATING, false))
                .isEqualTo(NEW);
    }

    /// The chart named an image that does not exist, and was then fixed.
    @Test
    void a_set_that_never_began_has_no_image_to_keep() {
        RedisReplicaSetStatus neverBegan =
                RedisReplicaSetStatus.empty().toBuilder().image(OLD).build();

        assertThat(NodeImage.of(withoutImage, neverBegan, NEW)).isEqualTo(NEW);
        assertThat(NodeImage.next(withoutImage, neverBegan, NEW, Phase.CREATING, false))
                .isEqualTo(NEW);
    }

    @Test
    void the_image_that_the_user_names_comes_first_and_at_once() {
        assertThat(NodeImage.of(named, runsOld, NEW)).isEqualTo("mine");
        assertThat(NodeImage.next(named, runsOld, NEW, Phase.RUNNING, false)).isEqualTo("mine");
        assertThat(NodeImage.next(named, runsOld, NEW, Phase.DEGRADED, false)).isEqualTo("mine");
    }

    @Test
    void a_bad_image_that_is_removed_from_the_spec_is_not_kept_by_a_blocked_set() {
        SetFixture set = SetFixture.running(2).with(0, NodeFixture::silent);
        set.node(0).failure = Optional.of(new NodeFailure("cache-0 cannot be started: ErrImagePull", false, true));
        assertThat(nextWhileBlocked(set)).as("another pod runs the image").isEqualTo(OLD);

        set.node(1).silent();
        assertThat(nextWhileBlocked(set)).isEqualTo(NEW);
    }

    private String nextWhileBlocked(SetFixture set) {
        return NodeImage.next(withoutImage, runsOld, NEW, Phase.BLOCKED, BrokenNodes.desiredSpecCannotRun(set.view()));
    }
}
