package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The output of one run of `restore`: its progress, its deadline, and what it would leave behind if it ended now.
final class RestoreProgress {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration COUNT_INTERVAL = Duration.ofSeconds(2);

    /// How long a wait outlasts an API server that is unreachable or overloaded.
    private static final Duration OUTAGE_LIMIT = Duration.ofMinutes(2);

    private static final int TOO_MANY_REQUESTS = 429;

    private final Consumer<String> out;
    private final Duration timeout;
    private final LongSupplier nanos;

    /// Sentences by subject. Also read by the shutdown hook.
    private final Map<String, String> leftovers = new ConcurrentSkipListMap<>();

    private String lastLine = "";
    private long lastCountNanos;

    /// @param timeout bounds each wait for the operator
    RestoreProgress(Consumer<String> out, Duration timeout, LongSupplier nanos) {
        this.out = out;
        this.timeout = timeout;
        this.nanos = nanos;
        lastCountNanos = nanos.getAsLong();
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
        if (nanos.getAsLong() - lastCountNanos >= COUNT_INTERVAL.toNanos()) {
            lastCountNanos = nanos.getAsLong();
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

    /// Repeats a poll that fails with a transient API error, so each of its changes must be safe to repeat.
    void await(Poll poll) throws PluginException, InterruptedException {
        long began = nanos.getAsLong();
        long lastAnswer = began;
        while (true) {
            Optional<String> pending;
            try {
                pending = poll.pending();
                lastAnswer = nanos.getAsLong();
            } catch (KubernetesClientException failed) {
                if (!isTransient(failed) || nanos.getAsLong() - lastAnswer > OUTAGE_LIMIT.toNanos()) {
                    throw failed;
                }
                pending = Optional.of("Retrying after an API error: " + PluginException.messageOf(failed));
            }
            if (pending.isEmpty()) {
                return;
            }
            report(pending.get());
            if (nanos.getAsLong() - began > timeout.toNanos()) {
                throw new PluginException("not finished after " + timeout.toSeconds() + " s: " + pending.get());
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /// A request without a response has no positive code. A conflict means that the poll has read a stale object.
    private static boolean isTransient(KubernetesClientException failed) {
        int code = failed.getCode();
        return code <= 0
                || code == HttpURLConnection.HTTP_CONFLICT
                || code == TOO_MANY_REQUESTS
                || code >= HttpURLConnection.HTTP_INTERNAL_ERROR;
    }
}
