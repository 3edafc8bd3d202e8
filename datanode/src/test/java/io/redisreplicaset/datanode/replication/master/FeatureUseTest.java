package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FeatureUseTest {
    private final FeatureUse use = new FeatureUse();

    @Test
    void the_stream_uses_a_feature_up_to_the_write_that_removes_it() {
        assertThat(use.sample(false, 0, 10, false)).isFalse();
        assertThat(use.mayBeInStreamFrom(1)).isFalse();
        assertThat(use.sample(true, 1, 20, false)).isTrue();
        assertThat(use.sample(false, 1, 30, false)).isTrue();
        assertThat(use.sample(false, 1, 40, false)).isFalse();

        assertThat(use.mayBeInStreamFrom(30)).isTrue();
        assertThat(use.mayBeInStreamFrom(31)).isFalse();
    }

    @Test
    void a_feature_that_comes_and_goes_between_two_samples_is_noticed() {
        assertThat(use.sample(false, 1, 20, false)).isTrue();
    }

    @Test
    void the_use_in_a_long_script_counts_at_the_offset_at_which_the_script_ends() {
        use.sample(false, 1, 10, true);
        use.sample(false, 1, 10, true);
        use.sample(false, 1, 50, false);

        assertThat(use.mayBeInStreamFrom(11)).isTrue();
    }

    @Test
    void a_full_sync_to_a_lower_offset_does_not_bar_the_stream_after_it() {
        use.sample(false, 1, 1000, false);
        use.sample(false, 1, 10, false);

        assertThat(use.mayBeInStreamFrom(11)).isFalse();
    }
}
