package io.redisreplicaset.operator.archiver;

import static io.redisreplicaset.operator.archiver.RecordedArchives.SET;
import static io.redisreplicaset.operator.archiver.RecordedArchives.SHARDED_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A data node loads what the current restore makes of the recorded archives.
final class RecordedArchiveIT {
    private RecordedArchives recorded;

    @BeforeEach
    void copy(@TempDir Path directory) throws IOException {
        recorded = RecordedArchives.copyTo(directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"written", "failed-over", "flushed", "restarted"})
    void each_time_restores_the_data_that_the_set_had(String name) throws IOException {
        RecordedArchives.Point point = recorded.point(SET, name);

        assertThat(digests(SET, point.option(), 0)).isEqualTo(point.digests());
    }

    @Test
    void before_a_flush_is_the_data_of_the_last_write_before_it() throws IOException {
        assertThat(digests(SET, "--before-flush=20261230T225046Z-2026", 0))
                .isEqualTo(recorded.point(SET, "failed-over").digests());
    }

    @Test
    void each_shard_is_restored_to_a_time_and_to_before_a_flush() throws IOException {
        RecordedArchives.Point flushed = recorded.point(SHARDED_SET, "flushed");

        assertThat(digests(SHARDED_SET, flushed.option(), 2)).isEqualTo(flushed.digests());
        assertThat(digests(SHARDED_SET, "--before-flush=20261230T225108Z-1711", 2))
                .isEqualTo(recorded.point(SHARDED_SET, "written").digests());
    }

    /// @param shards 0 for a replica set
    private List<String> digests(String set, String point, int shards) throws IOException {
        TestArchive archive = recorded.at(set);
        List<String> digests = new ArrayList<>();
        for (int shard = 0; shard < Math.max(1, shards); shard++) {
            RestoredData data = shards == 0 ? archive.restore(point) : archive.restore(point, "--shard=" + shard);
            digests.add(data.inDataNode(node -> TestNodeClient.ask(node, "DEBUG", "DIGEST")));
        }
        return digests;
    }
}
