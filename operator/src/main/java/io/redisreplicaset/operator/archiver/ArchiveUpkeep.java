package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Backoff;
import io.redisreplicaset.operator.failure.PlainReason;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// Runs the threads that take the bases, check the files, apply the retention and write the index. A failure of one
/// task is reported, and holds up no other.
///
/// @param floorMillis the earliest time that must stay restorable; empty while nothing may be deleted
record ArchiveUpkeep(
        StoredArchive stored, ArchiveOwner owner, Supplier<Optional<Long>> floorMillis, Problems problems) {
    private static final Duration BASE_BACKOFF = Duration.ofMinutes(1);

    /// The first round comes soon, so that an archiver which is often replaced still applies the retention.
    private static final Duration FIRST_RETENTION = Duration.ofMinutes(5);

    /// Cuts expire before the streams, which keep what any remaining cut needs.
    private static final Duration FIRST_RETENTION_OF_CUTS = Duration.ofMinutes(4);

    private static final Duration RETENTION_INTERVAL = Duration.ofHours(1);
    private static final Duration CUT_CHECK_INTERVAL = Duration.ofMinutes(2);
    private static final Duration INDEX_POLL = Duration.ofSeconds(15);

    /// An unfinished task goes on after this time. For one that fails, it doubles up to [#RETENTION_INTERVAL].
    private static final Duration FIRST_RETRY = Duration.ofMinutes(1);

    private static final Duration CLAIM_POLL = Duration.ofMillis(200);
    private static final Duration TASK_POLL = Duration.ofSeconds(5);

    /// @param written the streams of the shards that the set has
    void start(Map<Integer, ArchivedStream> written, ArchiveFamily family) {
        Semaphore baseUploads = new Semaphore(1, true);
        for (int shard : stored.shards()) {
            ArchivedStream stream = written.get(shard);
            if (stream == null) {
                startStream(shard, "removed shard " + shard + ": ", () -> Thread.sleep(TASK_POLL));
            } else {
                startStream(shard, stream.subject(), new StreamUpkeep(stream, baseUploads)::takeBaseIfDue);
            }
        }
        stored.cuts().ifPresent(this::startCuts);
        startTasks(
                "earlier archives: ",
                retention("earlier archives: ", FIRST_RETENTION, whole(() -> family.expire(floorMillis.get()))));
        startTasks(
                "index: ",
                new Task(
                        Problems.Part.AUDIT,
                        "index: ",
                        "cannot write it",
                        INDEX_POLL,
                        INDEX_POLL,
                        whole(this::writeIndex)),
                retention("index: ", FIRST_RETENTION, whole(this::expireIndexes)));
    }

    private void writeIndex() throws IOException {
        if (owner.isClaimed()) {
            stored.writeIndexIfDue();
        }
    }

    private void expireIndexes() throws IOException {
        if (owner.isClaimed()) {
            stored.expireIndexes();
        }
    }

    private void startStream(int shard, String subject, Worker.Step takeBase) {
        StreamAudit audit = stored.audit(shard);
        Task retention =
                retention(subject, FIRST_RETENTION, () -> audit.expire(stored.floorOfStreams(floorMillis.get())));
        new Worker(problems, Problems.Part.BASE, subject, BASE_BACKOFF).start(() -> {
            check(audit, subject);
            retention.runIfDue();
            if (owner.isClaimed()) {
                takeBase.run();
            } else {
                Thread.sleep(CLAIM_POLL);
            }
        });
    }

    private void check(StreamAudit audit, String subject) {
        try {
            if (audit.checkIfDue()) {
                problems.succeeded(Problems.Part.AUDIT, subject);
            }
        } catch (IOException failed) {
            problems.failed(Problems.Part.AUDIT, subject, "cannot check the files: " + PlainReason.of(failed));
        }
    }

    private void startCuts(StoredCuts cuts) {
        String subject = "cuts: ";
        startTasks(
                subject,
                retention(subject, FIRST_RETENTION_OF_CUTS, () -> cuts.expire(floorMillis.get())),
                new Task(
                        Problems.Part.AUDIT,
                        subject,
                        "cannot check the files",
                        CUT_CHECK_INTERVAL,
                        CUT_CHECK_INTERVAL,
                        whole(stored::checkCuts)));
    }

    private Task retention(String subject, Duration first, Job step) {
        return new Task(
                Problems.Part.RETENTION, subject, "cannot apply the retention", first, RETENTION_INTERVAL, step);
    }

    private void startTasks(String subject, Task... tasks) {
        new Worker(problems, Problems.Part.BASE, subject, BASE_BACKOFF).start(() -> {
            Thread.sleep(TASK_POLL);
            for (Task task : tasks) {
                task.runIfDue();
            }
        });
    }

    private interface Job {
        /// @return false if it has more to do
        boolean run() throws IOException, InterruptedException;
    }

    private static Job whole(Worker.Step step) {
        return () -> {
            step.run();
            return true;
        };
    }

    /// A step that runs once per interval.
    private final class Task {
        private final Problems.Part part;
        private final String subject;
        private final String failure;
        private final Duration interval;
        private final Job step;
        private Backoff backoff = newBackoff();
        private long dueNanos;

        /// @param failure begins the message of a failed step
        Task(Problems.Part part, String subject, String failure, Duration first, Duration interval, Job step) {
            this.part = part;
            this.subject = subject;
            this.failure = failure;
            this.interval = interval;
            this.step = step;
            this.dueNanos = System.nanoTime() + first.toNanos();
        }

        private static Backoff newBackoff() {
            return new Backoff(FIRST_RETRY, RETENTION_INTERVAL, RETENTION_INTERVAL);
        }

        void runIfDue() throws InterruptedException {
            if (System.nanoTime() - dueNanos < 0) {
                return;
            }
            dueNanos = System.nanoTime() + interval.toNanos();
            try {
                if (!step.run()) {
                    dueNanos = System.nanoTime() + FIRST_RETRY.toNanos();
                }
                backoff = newBackoff();
                problems.succeeded(part, subject);
            } catch (IOException failed) {
                dueNanos = System.nanoTime() + backoff.next().toNanos();
                problems.failed(part, subject, failure + ": " + PlainReason.of(failed));
            }
        }
    }
}
