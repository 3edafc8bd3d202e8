package io.redisreplicaset.operator.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The short torture run of `make test-all`, in Quorum and Async mode. `make torture` is the long run.
@Tag("exclusive")
final class TortureIT {
    @Test
    void sets_under_faults_keep_all_acknowledged_writes() throws IOException, InterruptedException {
        String seed = Long.toString(1000 + Long.getLong("sim.first", 1));
        Run run = torture("--seed", seed, "--schedules", "4", "--lanes", "2", "--shrink", "0", "--porcupine");

        assertThat(run.code()).as(run.output()).isZero();
        assertThat(run.output()).contains("4 schedules", " 0 failed").doesNotContain("never written");
        assertThat(run.output()).containsPattern("; [1-9][\\d,]* messages and [1-9][\\d,]* keyspace events received");
    }

    @Test
    void reads_stay_linearizable_through_a_switchover_and_a_partition() throws IOException, InterruptedException {
        Run run = torture(
                "--mode=quorum",
                "--linearizable-reads",
                "--porcupine",
                "--pipeline=8",
                "--writes=1",
                "--schedules=2",
                "--lanes=1",
                "--shrink=0",
                "--events=500 switch-over replica; 3000+3000 cut-off master");

        assertThat(run.code()).as(run.output()).isZero();
        assertThat(run.output())
                .contains("1 schedules")
                .containsPattern("Porcupine checked [1-9][\\d,]* writes and [1-9][\\d,]* reads");
    }

    @Test
    @Tag("long")
    void the_harness_detects_lost_writes_in_redis_with_sentinel() throws IOException, InterruptedException {
        Run run = torture("--against", "sentinel", "--mode", "quorum", "--events", "1000+4000 freeze master");

        assertThat(run.code()).as(run.output()).isZero();
        assertThat(run.output()).contains(" LOST ", " UNDONE ");
    }

    private record Run(int code, String output) {}

    private static Run torture(String... arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(
                List.of(CommittedFile.repository().resolve("config/torture/run").toString()));
        words.addAll(List.of(arguments));
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Run(process.waitFor(), output);
        } finally {
            // Killing the script also ends all processes that it started.
            process.destroyForcibly();
        }
    }
}
