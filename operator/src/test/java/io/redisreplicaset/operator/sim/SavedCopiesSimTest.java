package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class SavedCopiesSimTest {
    private static final long MAX_SEEDS = 100;

    private static final Mutation UNSAVED_FULL_SYNC = new Mutation() {
        @Override
        public boolean savesFullSyncs() {
            return false;
        }
    };

    @Test
    void the_simulation_catches_an_injected_bug_that_does_not_save_a_full_sync_to_disk() {
        assertThatThrownBy(() -> {
                    for (long seed = 1; seed <= MAX_SEEDS; seed++) {
                        System.out.println("unsaved full sync: seed " + seed);
                        new SimRun(seed, UNSAVED_FULL_SYNC).run();
                    }
                })
                .isInstanceOf(SimRun.Failure.class)
                .hasMessageContaining(Rules.Rule.REPLACEMENT_NODE_HAS_SAVED_FULL_SYNC.name());
    }
}
