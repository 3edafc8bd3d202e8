package io.redisreplicaset.operator.archiver;

import static io.redisreplicaset.operator.archiver.RecordedArchives.SET;
import static io.redisreplicaset.operator.archiver.RecordedArchives.SHARDED_SET;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `rrs-node --restore-test` on the archives of release 0.4.0, which have no digests.
final class RecordedRestoreTestIT {
    @TempDir
    private Path directory;

    @Test
    void a_set_is_compared_by_its_key_count_only() throws IOException {
        RecordedArchives recorded = RecordedArchives.copyTo(directory);

        assertThat(recorded.at(SET)
                        .restore(recorded.point(SET, "written").option())
                        .restoreTest("id"))
                .matches("0 Loaded [1-9]\\d* keys in \\d+ ms, and compared \\[KeyCount]");
    }

    @Test
    void so_is_a_shard() throws IOException {
        RecordedArchives recorded = RecordedArchives.copyTo(directory);
        String point = recorded.point(SHARDED_SET, "written").option();

        assertThat(recorded.at(SHARDED_SET).restore(point, "--shard=1").restoreTest("id", "--replicaset-shard", "1"))
                .matches("0 Loaded [1-9]\\d* keys in \\d+ ms, and compared \\[KeyCount]");
    }
}
