package io.redisreplicaset.operator.topology.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.topology.SetFixture;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SetIntentTest {
    @Test
    void names_the_nodes_by_ordinal() {
        SetIntent intent = SetFixture.newlyCreated(3).intent();

        assertThat(intent.names()).containsExactly("cache-0", "cache-1", "cache-2");
        assertThat(intent.wants("cache-2")).isTrue();
        assertThat(intent.wants("cache-3")).isFalse();
        assertThat(SetIntent.ordinalOf("my-cache-12")).isEqualTo(12);
    }

    @Test
    void the_write_quorum_defaults_to_a_majority() {
        SetIntent intent = SetFixture.newlyCreated(3).intent();

        assertThat(IntStream.rangeClosed(1, 5).map(intent::writeQuorumOf)).containsExactly(1, 2, 2, 3, 3);
    }

    @Test
    void the_write_quorum_is_capped_at_the_number_of_voters() {
        SetFixture set = SetFixture.newlyCreated(5);
        set.writeQuorum = OptionalInt.of(4);

        assertThat(IntStream.rangeClosed(1, 5).map(set.intent()::writeQuorumOf)).containsExactly(1, 2, 3, 4, 4);
    }

    @Test
    void in_async_mode_the_write_quorum_is_always_a_majority() {
        SetFixture set = SetFixture.newlyCreated(5).async();
        set.writeQuorum = OptionalInt.of(1);

        assertThat(set.intent().writeQuorumOf(5)).isEqualTo(3);
    }

    @Test
    void rejects_zero_replicas() {
        SetFixture set = SetFixture.newlyCreated(1);
        set.replicas = 0;

        assertThatThrownBy(set::intent).hasMessage("replicas: expected 1 or more, got 0");
    }
}
