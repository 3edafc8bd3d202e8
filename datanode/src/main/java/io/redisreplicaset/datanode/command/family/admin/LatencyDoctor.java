package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.LatencyMonitor;
import io.redisreplicaset.datanode.command.LatencyMonitor.Events;
import io.redisreplicaset.datanode.command.LatencyMonitor.Spike;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.config.Directives;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// LATENCY DOCTOR: summarizes the latency spikes and gives advice for each event type.
final class LatencyDoctor {
    private LatencyDoctor() {}

    static String report(ServerContext node, long nowMillis) {
        LatencyMonitor monitor = node.latency();
        if (monitor.all().isEmpty()) {
            return monitor.isOn()
                    ? "No spike has reached latency-monitor-threshold since the monitoring began.\n"
                    : "The latency monitor is off. CONFIG SET latency-monitor-threshold <milliseconds> turns it on.\n";
        }
        StringBuilder text = new StringBuilder("Latency spikes:\n\n");
        Set<String> advice = new LinkedHashSet<>();
        monitor.all().forEach((name, events) -> {
            text.append("- ").append(describe(name, events, nowMillis / 1000)).append('\n');
            advice.addAll(adviceFor(name, node));
        });
        text.append("\nSuggestions:\n\n");
        advice.forEach(each -> text.append("- ").append(each).append('\n'));
        return text.toString();
    }

    private static String describe(String name, Events events, long nowSeconds) {
        List<Spike> spikes = events.spikes();
        double average = spikes.stream().mapToLong(Spike::millis).average().orElse(0);
        double deviation = spikes.stream()
                .mapToDouble(spike -> Math.abs(spike.millis() - average))
                .average()
                .orElse(0);
        long period = Math.max(1, nowSeconds - spikes.getFirst().unixSeconds());
        return String.format(
                Locale.ROOT,
                "%s: %d spikes, one in %.1f s; %.0f ms on average, with a mean deviation of %.0f ms; the longest ever %d ms.",
                name,
                spikes.size(),
                (double) period / spikes.size(),
                average,
                deviation,
                events.highestMillis());
    }

    private static List<String> adviceFor(String event, ServerContext node) {
        return switch (event) {
            case LatencyMonitor.EXPIRY ->
                List.of("Many keys expire at the same moment. Add random jitter to their TTLs.");
            case LatencyMonitor.EVICTION ->
                List.of("A lot of data had to be evicted at once. Look for writes of large values, or for"
                        + " a maxmemory that was lowered," + " and see maxmemory-eviction-tenacity.");
            case "fast-command" ->
                List.of("Even fast commands were slow: the process was starved of CPU, or its memory was "
                        + "swapped out. Check the machine's load, the container's limits and other "
                        + "workloads on the machine.");
            default -> List.of(slowLogAdvice(node));
        };
    }

    private static String slowLogAdvice(ServerContext node) {
        long slowMicros = node.settings().getLong(Directives.SLOWLOG_SLOWER_THAN_MICROS);
        long thresholdMillis = node.settings().getLong(Directives.LATENCY_THRESHOLD_MILLIS);
        if (slowMicros < 0 || slowMicros / 1000 > thresholdMillis) {
            return "Commands were slow, but the slow log may miss them. Run CONFIG SET " + "slowlog-log-slower-than "
                    + Math.max(1, thresholdMillis) * 1000 + ".";
        }
        return "SLOWLOG GET shows which commands were slow. Request less at once: use SCAN "
                + "instead of KEYS, and read large values in parts.";
    }
}
