package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LeftBehindIT {
    @Test
    void a_member_that_starts_from_a_foreign_rdb_names_its_index_also_after_a_restart_from_its_own(
            @TempDir Path directory) throws IOException {
        Path rdb = Files.createDirectory(directory.resolve("kv-0")).resolve("dump.rdb");
        Files.copy(Path.of("src/test/resources/rdb/search-2.10-index.rdb"), rdb);

        for (long epoch = 1; epoch <= 2; epoch++) {
            try (MemberSet set = MemberSet.start(directory, 1)) {
                set.elect(epoch, 0);

                assertThat(set.node(0).status("leftBehind")).contains("search index 'items'");
                try (Wire client = set.node(0).process().wire()) {
                    assertThat(client.call("SAVE").asText()).isEqualTo("OK");
                }
            }
        }
    }

    @Test
    void a_member_reads_the_recorded_state_records_of_format_5(@TempDir Path directory) throws IOException {
        Path rdb = Files.createDirectory(directory.resolve("kv-0")).resolve("dump.rdb");
        Files.copy(Path.of("src/test/resources/format-5/member/dump.rdb"), rdb);

        try (MemberSet set = MemberSet.start(directory, 1);
                Wire coordinator = set.node(0).coordinator()) {
            assertThat(coordinator.callText("INFO", "replicaset")).contains("common_types:bloom,json");
            set.elect(3, 0);
            assertThat(set.node(0).status("leftBehind")).contains("search index 'items'");
        }
    }
}
