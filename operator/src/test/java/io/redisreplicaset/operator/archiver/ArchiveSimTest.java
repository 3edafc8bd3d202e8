package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ArchiveSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.archiveSeeds", 16);

    private static void run(long seed, Path spool) throws IOException, InterruptedException {
        new ArchiveSim(seed, spool).run();
    }

    @Test
    void shown_times_restore_their_data_and_retention_goes_on_despite_wrong_clocks_and_a_faulty_store(
            @TempDir Path spool) throws IOException, InterruptedException {
        List<String> failures = new ArrayList<>();
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                run(seed, spool);
            } catch (AssertionError | RuntimeException broken) {
                failures.add("-Dsim.first=" + seed + " -Dsim.archiveSeeds=1: " + broken);
            }
        }
        assertThat(failures).isEmpty();
    }
}
