package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The current code reads an archive of format 5 that is encrypted, and has an index, idle cuts and digests.
final class RecordedEncryptedIT {
    private static final Path FIXTURE = new CommittedFile("operator/src/test/resources/format-5/encrypted").path();
    private static final String IDENTITY = "--identity=" + FIXTURE.resolve("key.txt");

    private RecordedArchives recorded;
    private TestArchive archive;

    @BeforeEach
    void copy(@TempDir Path directory) throws IOException {
        recorded = new RecordedArchives(directory);
        RecordedArchives.copy(FIXTURE.resolve("store"), recorded.store());
        archive = recorded.at(RecordedArchives.SET);
    }

    private String value(String time, int shard, String key) throws IOException {
        return archive.restore("--time=" + time, "--shard=" + shard, IDENTITY)
                .inRedis(redis -> TestNodeClient.ask(redis, "GET", key));
    }

    @Test
    void it_is_intact_and_has_one_window() {
        assertThat(archive.run("verify", IDENTITY).output()).endsWith("is intact");
        assertThat(archive.run("list").output()).contains("2027-01-04T17:51:51.238Z   2027-01-04T17:53:00.817Z");
    }

    @Test
    void times_before_and_after_a_write_restore_their_values() throws IOException {
        assertThat(value("2027-01-04T17:51:58Z", 0, "bar")).isEqualTo("1");
        assertThat(value("2027-01-04T17:52:59Z", 0, "bar")).isEqualTo("2");
        assertThat(value("2027-01-04T17:52:59Z", 1, "foo")).isEqualTo("2");
    }

    @Test
    void a_restore_test_finds_both_digests() throws IOException {
        assertThat(archive.restore("--shard=0", IDENTITY).restoreTest("recorded", "--replicaset-shard", "0"))
                .matches("0 Loaded 1 keys? in \\d+ ms, and compared \\[KeyCount, SnapshotDigest, LogDigest]");
    }
}
