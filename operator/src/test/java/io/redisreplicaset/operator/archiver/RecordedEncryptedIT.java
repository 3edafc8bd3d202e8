package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    void a_mistaken_key_option_is_named_but_no_key_is_repeated() throws IOException {
        String key = Files.readAllLines(FIXTURE.resolve("key.txt")).getLast();

        assertThat(archive.refusal("--shard=0", IDENTITY, "--identity=typo.txt"))
                .contains("--identity", "typo.txt");
        assertThat(archive.refusal("--shard=0", "--identity=" + key))
                .contains("got a private key")
                .doesNotContain(key);
        assertThat(archive.run("verify", key).output())
                .contains("is a private key")
                .doesNotContain(key);
    }

    @Test
    void deleted_cuts_that_the_index_still_has_are_a_gap_with_the_times_beside_it() throws IOException {
        for (String cut : List.of("/1799085125827-", "/1799085130823-", "/1799085135811-", "/1799085140811-")) {
            Files.delete(recorded.file(RecordedArchives.SET, "/cuts/179908" + cut));
        }

        assertThat(archive.refusal("--shard=0", IDENTITY, "--time=2027-01-04T17:52:12Z"))
                .contains("is in a gap", "2027-01-04T17:52:00.819Z and 2027-01-04T17:52:25.807Z");
    }

    @Test
    void a_restore_test_finds_both_digests() throws IOException {
        assertThat(archive.restore("--shard=0", IDENTITY).restoreTest("recorded", "--replicaset-shard", "0"))
                .matches("0 Loaded 1 keys? in \\d+ ms, and compared \\[KeyCount, SnapshotDigest, LogDigest]");
    }
}
