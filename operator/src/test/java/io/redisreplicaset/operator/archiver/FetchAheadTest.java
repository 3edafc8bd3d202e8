package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.backup.RestoreRecord;
import io.redisreplicaset.operator.transfer.AgeKeys;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import io.redisreplicaset.operator.transfer.RestoreRequestOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The requests, the memory and the failures of a restore that downloads segments before their turn.
final class FetchAheadTest {
    private static final int SEGMENTS = 100;

    private Path store;
    private Path into;
    private NumberedArchive archive;

    @BeforeEach
    void write(@TempDir Path directory) throws IOException {
        store = directory.resolve("store");
        into = Files.createDirectory(directory.resolve("into"));
        archive = new NumberedArchive(store, AgeKeys.NONE).addBase().addSegments(SEGMENTS);
    }

    private RestoreRecord restore(WatchedStore.Hook hook) throws IOException {
        RestoreTarget latest = new RestoreTarget(new RestoreTarget.Point.Latest(), Optional.empty());
        return new ArchiveRestore(archive.watchedBy(hook), latest, new RestoreRequestOptions().request(), into).run();
    }

    private static void await(CountDownLatch latch) throws IOException {
        try {
            if (!latch.await(20, TimeUnit.SECONDS)) {
                throw new IOException(latch.getCount() + " requests were never sent");
            }
        } catch (InterruptedException _) {
            throw new InterruptedIOException();
        }
    }

    @Test
    void a_restore_has_many_requests_in_flight_and_keeps_the_order_of_the_writes() throws IOException {
        CountDownLatch inFlight = new CountDownLatch(RequestPipeline.MAX_REQUESTS);
        AtomicInteger requests = new AtomicInteger();

        restore((_, path) -> {
            if (path.contains("/log/")) {
                requests.incrementAndGet();
                inFlight.countDown();
                await(inFlight);
            }
        });

        assertThat(requests).hasValue(SEGMENTS);
        assertThat(Files.readString(into.resolve("appendonlydir/appendonly.aof.1.incr.aof")))
                .containsSubsequence(IntStream.rangeClosed(1, SEGMENTS)
                        .mapToObj(NumberedArchive::command)
                        .toList());
    }

    @Test
    void the_requests_and_the_bytes_that_wait_for_their_turn_are_bounded() throws IOException {
        assertThat(mostWaiting(1)).isEqualTo(RequestPipeline.MAX_REQUESTS);
        assertThat(mostWaiting(RequestPipeline.MAX_HELD_BYTES / 5)).isEqualTo(5);
    }

    private static int mostWaiting(long bytesEach) throws IOException {
        List<Integer> handled = new ArrayList<>();
        int most = 0;
        try (RequestPipeline requests = new RequestPipeline()) {
            for (int sent = 1; sent <= SEGMENTS; sent++) {
                int number = sent;
                requests.add(bytesEach, () -> number, reply -> handled.add(reply.reply()));
                most = Math.max(most, sent - handled.size());
            }
            requests.finish();
        }
        assertThat(handled).hasSize(SEGMENTS).isSorted();
        return most;
    }

    @Test
    void a_file_that_is_large_or_has_grown_is_streamed_in_its_turn() throws IOException {
        Files.writeString(store.resolve("file"), "content");
        List<Thread> downloaders = new ArrayList<>();
        List<Integer> sizes = new ArrayList<>();
        WatchedStore watched =
                new WatchedStore(new DirectoryStore(store), (_, _) -> downloaders.add(Thread.currentThread()));

        try (FetchAhead files = new FetchAhead(new StreamDirectory(watched, ""))) {
            for (long listedBytes : List.of(FetchAhead.MAX_FILE_BYTES + 1, 3L)) {
                files.add("file", listedBytes, file -> {
                    try (InputStream in = file.open()) {
                        sizes.add(in.readAllBytes().length);
                    }
                });
                files.finish();
            }
        }

        assertThat(sizes).containsExactly(7, 7);
        assertThat(downloaders).map(Thread.currentThread()::equals).containsExactly(true, false, true);
    }

    @Test
    void the_first_failure_in_the_order_of_the_log_is_reported_and_ends_all_requests() {
        CountDownLatch laterFailure = new CountDownLatch(1);
        AtomicInteger running = new AtomicInteger();

        assertThatThrownBy(() -> restore((_, path) -> {
                    if (archive.segment(1).endsWith(path)) {
                        await(laterFailure);
                        throw new IOException("the first has failed");
                    } else if (archive.segment(2).endsWith(path)) {
                        laterFailure.countDown();
                        throw new IOException("the second has failed");
                    } else if (path.contains("/log/")) {
                        hang(running);
                    }
                }))
                .hasMessage("the first has failed");

        assertThat(running).hasValue(0);
        assertThat(into).isEmptyDirectory();
    }

    private static void hang(AtomicInteger running) throws IOException {
        running.incrementAndGet();
        try {
            await(new CountDownLatch(1));
        } finally {
            running.decrementAndGet();
        }
    }

    @Test
    void an_interrupt_ends_the_restore_and_its_requests_and_leaves_no_file() {
        Thread restorer = Thread.currentThread();
        AtomicInteger running = new AtomicInteger();

        assertThatThrownBy(() -> restore((_, path) -> {
                    if (archive.segment(5).endsWith(path)) {
                        restorer.interrupt();
                    }
                    if (path.contains("/log/")) {
                        hang(running);
                    }
                }))
                .isInstanceOf(InterruptedIOException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(running).hasValue(0);
        assertThat(into).isEmptyDirectory();
    }

    @Test
    void a_segment_that_is_deleted_after_the_listing_is_refused_by_name() {
        assertThatThrownBy(() -> restore((_, path) -> {
                    if (path.endsWith(".rdb")) {
                        Files.deleteIfExists(archive.segment(50));
                    }
                }))
                .hasMessageStartingWith("the store has no " + store.relativize(archive.segment(50)))
                .hasMessageEndingWith("The nearest valid time is " + NumberedArchive.time(49));
        assertThat(into).isEmptyDirectory();
    }

    @Test
    void a_restore_plans_around_a_bounded_number_of_damaged_files() throws IOException {
        for (int i = 1; i <= 2 * ArchiveRestore.MAX_PLANS; i++) {
            NumberedArchive.flip(archive.addSegments(1).addBase().base(SEGMENTS + i));
        }
        AtomicInteger bases = new AtomicInteger();

        assertThatThrownBy(() -> restore((_, path) -> bases.addAndGet(path.endsWith(".rdb") ? 1 : 0)))
                .hasMessageContainingAll("stops after 8 damaged files", "verify --mark-damaged");

        assertThat(bases).hasValue(ArchiveRestore.MAX_PLANS);
        TestArchive commands = TestArchive.at(store, NumberedArchive.PATH, into);
        assertThat(commands.run("verify", "--mark-damaged").exitCode()).isOne();
        assertThat(commands.restore().millis())
                .isEqualTo(NumberedArchive.time(SEGMENTS + 2 * ArchiveRestore.MAX_PLANS)
                        .toEpochMilli());
    }
}
