package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.topology.model.Deadlines;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

/// Repeats one step of an archiver on a thread of its own, until that is interrupted. A failed step is reported and
/// retried with a backoff.
///
/// @param subject begins its messages
record Worker(Problems problems, Problems.Part part, String subject, Duration maxBackoff) {
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);

    interface Step {
        void run() throws IOException, InterruptedException;
    }

    /// Starts a platform thread, so that compressing one segment cannot delay a cut while it pauses writes.
    void start(Step step) {
        Thread.ofPlatform()
                .name(subject + part.name().toLowerCase(Locale.ROOT))
                .daemon()
                .start(() -> {
                    try {
                        while (!Thread.currentThread().isInterrupted()) {
                            retry(step);
                        }
                    } catch (InterruptedException stopped) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    /// Runs a step until it succeeds.
    void retry(Step step) throws InterruptedException {
        for (Duration backoff = FIRST_BACKOFF; ; backoff = Deadlines.doubled(backoff, 1, maxBackoff)) {
            try {
                step.run();
                problems.succeeded(part, subject);
                return;
            } catch (IOException failed) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                problems.failed(part, subject, PlainReason.of(failed));
            }
            Thread.sleep(backoff);
        }
    }
}
