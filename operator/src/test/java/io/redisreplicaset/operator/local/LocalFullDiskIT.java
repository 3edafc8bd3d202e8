package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs sets of real data nodes on full disks.
final class LocalFullDiskIT {
    private static final String[] SAVES_SOON = {"durability: Quorum", "config: {save: \"1 1\"}"};

    @TempDir
    Path directory = Path.of("");

    private void write(RunningSet set, String key) {
        set.awaitThat("a write that is accepted", () -> {
            try {
                return TestNodeClient.ask(set.port(), "SET", key, "x".repeat(10_000))
                        .equals("OK");
            } catch (IOException notNow) {
                return false;
            }
        });
    }

    @Test
    void a_master_whose_disk_is_full_hands_over_to_one_whose_disk_is_not() throws IOException, InterruptedException {
        try (FullDisk disk = FullDisk.at(directory.resolve("data/cache/cache-0"))) {
            RunningSet set = RunningSet.start(directory, RunningSet.spec(3, SAVES_SOON));
            try {
                set.awaitHealthy(3);
                assertThat(set.master()).isEqualTo("cache-0");
                disk.fill();

                write(set, "before");

                set.awaitPrinted("The disk of cache-0 fails: No space left on device");
                set.awaitThat("another master", () -> !set.master().equals("cache-0"));
                write(set, "after");
                set.awaitPrinted("SwitchoverCompleted");
                assertThat(set.hasPrinted("FailoverStarted")).isFalse();
            } finally {
                set.stop();
            }
        }
    }

    @Test
    void failover_works_although_every_disk_is_full() throws IOException, InterruptedException {
        try (FullDisk disk = FullDisk.at(directory.resolve("data"))) {
            RunningSet set = RunningSet.start(directory, RunningSet.spec(3, "durability: Quorum"));
            try {
                set.awaitHealthy(3);
                write(set, "key");
                // More than the backlog holds, and than a killed process can free on the disk.
                byte[] noise = new byte[2 << 20];
                new Random(1).nextBytes(noise);
                assertThat(TestNodeClient.ask(
                                set.port(), "SET", "noise", Base64.getEncoder().encodeToString(noise)))
                        .isEqualTo("OK");
                disk.fill();

                UnixSignal.KILL.to(set.pidOf("cache-0"));

                set.awaitThat("another master", () -> !set.master().equals("cache-0"));
                write(set, "other");

                String unsaved = "cache-0: its full sync is not on disk yet (No space left on device)";
                set.awaitThat(
                        unsaved,
                        () -> set.status().phase() == Phase.DEGRADED
                                && String.valueOf(set.status().phaseReason()).contains(unsaved));
                write(set, "meanwhile");

                disk.free();
                set.awaitHealthy(3);
            } finally {
                set.stop();
            }
        }
    }
}
