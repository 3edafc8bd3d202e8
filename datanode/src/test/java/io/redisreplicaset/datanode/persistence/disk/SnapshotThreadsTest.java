package io.redisreplicaset.datanode.persistence.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class SnapshotThreadsTest {
    private static final long A_MINUTE = 60_000_000_000L;

    private final SnapshotThreads threads = new SnapshotThreads();
    private final List<String> done = new CopyOnWriteArrayList<>();

    /// Acts as the last step of a snapshot job: records `what` and reports that no work remains.
    private boolean endWith(String what) {
        done.add(what);
        return false;
    }

    private void await(BooleanSupplier condition) throws IOException {
        while (!condition.getAsBoolean()) {
            threads.await(A_MINUTE);
        }
    }

    @Test
    void a_second_job_does_not_start_until_the_running_job_has_finished() throws IOException {
        CountDownLatch firstStarted = new CountDownLatch(1);
        CountDownLatch firstMayFinish = new CountDownLatch(1);
        threads.begin(() -> {
            firstStarted.countDown();
            awaitLatch(firstMayFinish);
            return endWith("one");
        });
        awaitLatch(firstStarted);

        threads.begin(() -> endWith("two"));
        Awaitility.await("the second job waits or has run").until(() -> waitingThreads() >= 2 || !done.isEmpty());
        firstMayFinish.countDown();

        await(() -> done.size() == 2);
        assertThat(done).containsExactly("one", "two");
    }

    private static long waitingThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("snapshot-reader"))
                .filter(thread -> thread.getState() == Thread.State.WAITING)
                .count();
    }

    /// Each garbage collection makes the main thread wait for all JVM threads, so a low-priority thread would stall it.
    @Test
    @EnabledOnOs(OS.LINUX)
    void a_snapshot_job_has_the_priority_of_the_main_thread() throws IOException {
        threads.begin(() -> endWith(niceness()));
        await(() -> !done.isEmpty());
        assertThat(done).containsExactly(niceness());
    }

    private static String niceness() {
        try {
            String stat = Files.readString(Path.of("/proc/thread-self/stat"));
            return stat.substring(stat.lastIndexOf(')')).split(" ", -1)[17];
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Test
    void rejects_new_jobs_while_four_are_blocked() throws IOException {
        CountDownLatch answers = new CountDownLatch(1);
        int begun = 0;
        while (threads.begin(() -> {
            awaitLatch(answers);
            return endWith("done");
        })) {
            begun++;
        }
        assertThat(begun).isEqualTo(4);
        answers.countDown();
        await(() -> done.size() == 4);
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
