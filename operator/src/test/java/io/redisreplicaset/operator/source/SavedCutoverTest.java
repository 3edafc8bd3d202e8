package io.redisreplicaset.operator.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.ClusterView;
import org.junit.jupiter.api.Test;

final class SavedCutoverTest {
    @Test
    void a_cutover_completes_only_when_the_master_and_a_write_quorum_have_saved_it() {
        assertThat(isSavedWithout(2)).isTrue();
        assertThat(isSavedWithout(1, 2)).isFalse();
        assertThat(isSavedWithout(0)).isFalse();
    }

    private static boolean isSavedWithout(int... ordinals) {
        SetFixture set = SetFixture.running(3);
        for (int ordinal : ordinals) {
            set.node(ordinal).awaitsCutover = true;
        }
        ClusterView view = set.view();
        return SavedCutover.isSaved(view, view.servingMaster().orElseThrow());
    }
}
