package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.Expiry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An archiver of 64 busy shards with 30 days, in a process with half the heap of its pod. The rest is for the streams
/// and the uploads.
@Tag("long")
final class LargeArchiveIT {
    private static final int SHARDS = 64;
    private static final Duration LENGTH = Duration.ofDays(30);

    @Test
    void the_first_listing_the_next_start_and_the_periodic_rounds_fit_in_the_heap(@TempDir Path directory)
            throws IOException, InterruptedException {
        Path log = directory.resolve("log");
        Process archiver = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx48m",
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LargeArchiveIT.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(archiver.waitFor()).as(Files.readString(log)).isZero();
            System.out.println(Files.readString(log));
        } finally {
            archiver.destroyForcibly();
        }
    }

    static void main(String[] arguments) throws IOException, InterruptedException {
        SyntheticArchive store = new SyntheticArchive(SHARDS, LENGTH);
        AtomicLong steadyMillis = new AtomicLong();
        for (String start : List.of("without an index", "with an index")) {
            store.listedPages.set(0);
            Archiver archiver = store.archiver(
                    Path.of(arguments[0]),
                    LENGTH.minus(Expiry.GRACE),
                    () -> new ArchiveClock.Now(SyntheticArchive.millis(store.lastNumber), steadyMillis.get()));
            archiver.open();
            archiver.complete();
            long pagesPerShard = store.listedPages.get() / SHARDS;
            assertThat(store.mostListingsAtOnce).hasValueLessThanOrEqualTo(4);
            assertThat(pagesPerShard)
                    .isLessThan(store.written(ArchiveIndex.DIRECTORY).isEmpty() ? 500 : 50);
            archiver.owner().claim(0, "set");

            for (int minute = 0; minute < 10; minute++) {
                steadyMillis.addAndGet(Duration.ofMinutes(1).toMillis());
                store.archiveOneMinute(archiver);
                for (int shard = 0; shard < SHARDS; shard++) {
                    boolean _ = archiver.audit(shard).checkIfDue();
                }
                archiver.stored().writeIndexIfDue();
            }
            Optional<Long> floor = archiver.floorMillis();
            for (int shard = 0; shard < SHARDS; shard++) {
                assertThat(archiver.audit(shard).expire(floor)).isTrue();
            }
            assertThat(archiver.report().windows()).hasSize(1);
            assertThat(archiver.report().warning()).isEmpty();
            System.out.println(start + ": " + pagesPerShard + " listings per shard");
        }
    }
}
