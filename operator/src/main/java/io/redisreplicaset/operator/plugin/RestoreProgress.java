package io.redisreplicaset.operator.plugin;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/// The output of one run of `restore`: its progress, its deadline, and what it would leave behind if it ended now.
final class RestoreProgress {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration COUNT_INTERVAL = Duration.ofSeconds(2);

    private final Consumer<String> out;
    private final Duration timeout;

    /// Sentences by subject. Also read by the shutdown hook.
    private final Map<String, String> leftovers = new ConcurrentSkipListMap<>();

    private String lastLine = "";
    private long lastCountNanos = System.nanoTime();

    /// @param timeout bounds each wait for the operator
    RestoreProgress(Consumer<String> out, Duration timeout) {
        this.out = out;
        this.timeout = timeout;
    }

    /// Prints a line, unless it repeats the last one.
    void report(String line) {
        if (!line.equals(lastLine)) {
            lastLine = line;
            out.accept(line);
        }
    }

    /// Prints a line that changes all the time, at a readable pace.
    void count(String line) {
        if (System.nanoTime() - lastCountNanos >= COUNT_INTERVAL.toNanos()) {
            lastCountNanos = System.nanoTime();
            report(line);
        }
    }

    /// Call this before the change that it describes, because the process can end at any time.
    void leave(String subject, String sentence) {
        leftovers.put(subject, sentence);
    }

    void clear(String subject) {
        leftovers.remove(subject);
    }

    List<String> leftovers() {
        return List.copyOf(leftovers.values());
    }

    @FunctionalInterface
    interface Poll {
        /// Returns what is still awaited, as a line for the user; empty ends the wait.
        Optional<String> pending() throws PluginException;
    }

    void await(Poll poll) throws PluginException, InterruptedException {
        long began = System.nanoTime();
        for (Optional<String> pending = poll.pending(); pending.isPresent(); pending = poll.pending()) {
            report(pending.get());
            if (System.nanoTime() - began > timeout.toNanos()) {
                throw new PluginException("not finished after " + timeout.toSeconds() + " s: " + pending.get());
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
