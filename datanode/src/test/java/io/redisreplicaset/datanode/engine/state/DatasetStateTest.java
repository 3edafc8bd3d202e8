package io.redisreplicaset.datanode.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DatasetStateTest {
    private final DatasetState state = new DatasetState();

    @Test
    void a_managed_node_that_discarded_its_data_stays_loading_after_a_failed_load() {
        state.beginLoading();
        state.memberDataDiscarded();
        state.endLoading();
        state.allowOverwritingFiles();
        assertThat(state.isLoading()).isTrue();

        state.fullSyncCompleted();
        assertThat(state.isLoading()).isFalse();
    }

    @Test
    void a_standalone_replica_that_discarded_its_data_serves_clients_without_overwriting_its_files() {
        state.beginLoading();
        state.standaloneDataDiscarded();
        state.endLoading();
        assertThat(state.isLoading()).isFalse();
        assertThat(state.isOnlyOnDisk()).isTrue();

        state.allowOverwritingFiles();
        assertThat(state.isOnlyOnDisk()).isFalse();
    }
}
