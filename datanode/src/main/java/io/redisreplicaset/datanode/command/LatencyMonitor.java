package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What kept clients waiting for at least `latency-monitor-threshold`, by the kind of event. Owned by the engine's
/// thread.
public final class LatencyMonitor {
    /// Redis's names, which tools look for.
    public static final String EXPIRY = "expire-cycle";

    public static final String EVICTION = "eviction-cycle";
    private static final String COMMAND = "command";
    private static final String FAST_COMMAND = "fast-command";

    private static final int MAX_SPIKES = 160;
    private static final long NANOS_A_MILLI = 1_000_000;

    /// The longest wait of one second.
    public record Spike(long unixSeconds, long millis) {}

    /// The spikes of one kind.
    public static final class Events {
        private final Deque<Spike> spikes = new ArrayDeque<>();
        private long highestMillis;

        private void add(long unixSeconds, long millis) {
            highestMillis = Math.max(highestMillis, millis);
            Spike last = spikes.peekLast();
            if (last != null && last.unixSeconds == unixSeconds) {
                if (last.millis >= millis) {
                    return;
                }
                spikes.removeLast();
            }
            spikes.addLast(new Spike(unixSeconds, millis));
            if (spikes.size() > MAX_SPIKES) {
                spikes.removeFirst();
            }
        }

        /// The latest ones, the oldest first; at least one.
        public List<Spike> spikes() {
            return List.copyOf(spikes);
        }

        public Spike latest() {
            return spikes.getLast();
        }

        /// Of all times, also of spikes that are not kept any more.
        public long highestMillis() {
            return highestMillis;
        }
    }

    private final Map<String, Events> events = new TreeMap<>();
    private long thresholdNanos = Long.MAX_VALUE;

    /// Puts `latency-monitor-threshold` in force; 0 for no monitoring.
    public void configure(long thresholdMillis) {
        thresholdNanos = thresholdMillis == 0 || thresholdMillis > Long.MAX_VALUE / NANOS_A_MILLI
                ? Long.MAX_VALUE
                : thresholdMillis * NANOS_A_MILLI;
    }

    public boolean isOn() {
        return thresholdNanos != Long.MAX_VALUE;
    }

    /// A command has run.
    public void commandTook(CommandSpec spec, long nanos, long unixMillis) {
        if (nanos >= thresholdNanos) {
            took(spec.has(CommandFlag.FAST) ? FAST_COMMAND : COMMAND, nanos, unixMillis);
        }
    }

    /// Something has run that everyone had to wait for.
    ///
    /// @param event one of the constants of this class
    public void took(String event, long nanos, long unixMillis) {
        if (nanos >= thresholdNanos) {
            events.computeIfAbsent(event, _ -> new Events()).add(unixMillis / 1000, nanos / NANOS_A_MILLI);
        }
    }

    /// Kinds of events that there were, by name.
    public Map<String, Events> all() {
        return events;
    }

    /// The events of a kind; null where there were none.
    public @Nullable Events find(String event) {
        return events.get(event);
    }

    /// Forgets the events of a kind, named in any case.
    ///
    /// @return whether there were some
    public boolean forget(String event) {
        return events.remove(Ascii.lowerCase(event)) != null;
    }
}
