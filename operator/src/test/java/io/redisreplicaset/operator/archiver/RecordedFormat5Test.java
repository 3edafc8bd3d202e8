package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.backup.RestoreRecord;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import io.redisreplicaset.operator.transfer.RestoreToDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The current code reads what format 5 added to archives and restores. The README beside the files describes them.
final class RecordedFormat5Test {
    private static final Path FIXTURE = new CommittedFile("operator/src/test/resources/format-5").path();
    private static final String PARENT = RecordedArchives.SET + "/archive-0a0a0a0a";
    private static final String CHILD = RecordedArchives.SET + "/archive-0b0b0b0b";
    private static final String PARENT_SET_ID = "719a0408-9234-47d2-86ae-550cd282013d";
    private static final String BEFORE_LOSS = "2027-01-02T06:45:24.334Z";

    private RecordedArchives recorded;

    @BeforeEach
    void copy(@TempDir Path directory) throws IOException {
        recorded = new RecordedArchives(directory);
        RecordedArchives.copy(FIXTURE.resolve("archives"), recorded.store());
    }

    @Test
    void an_archive_lists_its_loss_and_restores_the_time_before_it() throws IOException {
        assertThat(list(PARENT)).contains(BEFORE_LOSS + "   the set restarted empty or with other data");
        assertThat(recorded.at(PARENT).restore("--time=" + BEFORE_LOSS).millis())
                .isEqualTo(Instant.parse(BEFORE_LOSS).toEpochMilli());
    }

    @Test
    void an_archive_names_its_parent() throws IOException {
        assertThat(list(CHILD)).contains(CHILD + ", which continues archive-0a0a0a0a");
    }

    @Test
    void a_segment_that_is_marked_as_damaged_ends_its_window() throws IOException {
        assertThat(list(CHILD)).contains("2027-01-02T06:48:00.485Z   2027-01-02T06:48:03.604Z");
    }

    @Test
    void a_base_counts_only_with_its_recorded_size() throws IOException {
        String firstBaseTime = "2027-01-02T06:45:21.116Z";
        assertThat(list(PARENT)).contains(firstBaseTime);

        Files.writeString(recorded.file(PARENT, "-311.rdb"), "REDIS");

        assertThat(list(PARENT)).doesNotContain(firstBaseTime);
    }

    @Test
    void an_archive_admits_only_the_set_that_wrote_it() throws IOException {
        ArchiveOwner owner =
                new ArchiveOwner(new ArchiveDirectory(new DirectoryStore(recorded.store()), PARENT), false);

        assertThatThrownBy(() -> owner.claim(0, "another-uid")).hasMessageContaining("is the archive of another set");
        owner.claim(0, PARENT_SET_ID);
        assertThat(owner.isClaimed()).isTrue();
    }

    @Test
    void the_marker_of_a_restore_gives_its_request_and_the_origin_of_the_data() throws IOException {
        RestoreRecord record = RestoreRecord.parse(Files.readString(FIXTURE.resolve(RestoreToDisk.MARKER_FILE)));

        assertThat(record.request()).isEqualTo(new RestoreRecord.Request("the latest point", "0c0c0c0c"));
        OriginStatus origin = record.origin().orElseThrow();
        assertThat(origin.kind()).isEqualTo(OriginKind.ARCHIVE);
        assertThat(origin.from()).startsWith(PARENT);
        assertThat(origin.time()).isEqualTo("2027-01-02T06:45:59.483Z");
        assertThat(origin.position()).isEqualTo("a08cb6723aff0b55024a68531c4a9e7dafb605fb:134");
        assertThat(origin.warning()).contains("after a loss", BEFORE_LOSS);
    }

    private String list(String archive) throws IOException {
        TestArchive.Result result = recorded.at(archive).run("list");
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
