package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Records latency spikes of at least `latency-monitor-threshold`, by event name. Main thread only.
public final class LatencyMonitor {
    /// The LATENCY event name for active expiry. It is the same as in Redis, because monitoring tools depend on it.
    public static final String EXPIRY = "expire-cycle";

    public static final String EVICTION = "eviction-cycle";
    private static final String COMMAND = "command";
    private static final String FAST_COMMAND = "fast-command";

    private static final int MAX_SPIKES = 160;
    private static final long NANOS_A_MILLI = 1_000_000;

    /// The highest latency within one second.
    public record Spike(long unixSeconds, long millis) {}

    /// The latency spikes of one event name.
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

        /// The most recent spikes, oldest first; never empty.
        public List<Spike> spikes() {
            return List.copyOf(spikes);
        }

        public Spike latest() {
            return spikes.getLast();
        }

        /// The highest latency ever recorded for this event, even if that spike is no longer in the history.
        public long highestMillis() {
            return highestMillis;
        }
    }

    private final Map<String, Events> events = new TreeMap<>();
    private long thresholdNanos = Long.MAX_VALUE;

    /// Applies `latency-monitor-threshold`; 0 disables monitoring.
    public void configure(long thresholdMillis) {
        thresholdNanos = thresholdMillis == 0 || thresholdMillis > Long.MAX_VALUE / NANOS_A_MILLI
                ? Long.MAX_VALUE
                : thresholdMillis * NANOS_A_MILLI;
    }

    public boolean isOn() {
        return thresholdNanos != Long.MAX_VALUE;
    }

    /// Records a command's duration if it reaches the threshold.
    public void commandTook(CommandSpec spec, long nanos, long unixMillis) {
        if (nanos >= thresholdNanos) {
            took(spec.has(CommandFlag.FAST) ? FAST_COMMAND : COMMAND, nanos, unixMillis);
        }
    }

    /// Records the duration of work that blocked the main thread, if it reaches the threshold.
    ///
    /// @param event one of the constants of this class
    public void took(String event, long nanos, long unixMillis) {
        if (nanos >= thresholdNanos) {
            events.computeIfAbsent(event, _ -> new Events()).add(unixMillis / 1000, nanos / NANOS_A_MILLI);
        }
    }

    /// All recorded spikes, by event name.
    public Map<String, Events> all() {
        return events;
    }

    /// The spikes of an event; null if there are none.
    public @Nullable Events find(String event) {
        return events.get(event);
    }

    /// Clears the spikes of an event, whose name is case-insensitive.
    ///
    /// @return whether it had any
    public boolean reset(String event) {
        return events.remove(Ascii.lowerCase(event)) != null;
    }
}
