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
    void a_full_sync_that_stays_in_memory_is_noticed_by_chance() {
        assertThatThrownBy(() -> {
                    for (long seed = 1; seed <= MAX_SEEDS; seed++) {
                        System.out.println("unsaved full sync: seed " + seed);
                        new SimRun(seed, UNSAVED_FULL_SYNC).run();
                    }
                })
                .isInstanceOf(SimRun.Failure.class)
                .hasMessageContaining(Rules.Rule.A_REPLACEMENT_IS_ON_DISK.name());
    }
}
