package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.LatencyMonitor.Events;
import io.redisreplicaset.datanode.command.LatencyMonitor.Spike;
import java.util.List;

/// LATENCY GRAPH: spikes as columns of text, the oldest on the left, with their age written downwards below them.
final class LatencyGraph {
    private static final int COLUMNS = 80;
    private static final int ROWS = 4;

    /// The characters for the top of a column, from low to high. The rows below it use `|`.
    private static final String TOPS = "_o#";

    private static final int HEIGHTS = ROWS * TOPS.length();

    private final StringBuilder text = new StringBuilder();
    private final long lowest;
    private final long span;
    private final long nowSeconds;

    private LatencyGraph(long lowest, long highest, long nowSeconds) {
        this.lowest = lowest;
        this.span = Math.max(1, highest - lowest);
        this.nowSeconds = nowSeconds;
    }

    static String of(String event, Events events, long nowSeconds) {
        List<Spike> spikes = events.spikes();
        long lowest = spikes.stream().mapToLong(Spike::millis).min().orElseThrow();
        long highest = spikes.stream().mapToLong(Spike::millis).max().orElseThrow();
        LatencyGraph graph = new LatencyGraph(lowest, highest, nowSeconds);
        graph.text
                .append(event)
                .append(" - high ")
                .append(highest)
                .append(" ms, low ")
                .append(lowest)
                .append(" ms (all time high ")
                .append(events.highestMillis())
                .append(" ms)\n")
                .repeat('-', COLUMNS)
                .append('\n');
        for (int from = 0; from < spikes.size(); from += COLUMNS) {
            if (from > 0) {
                graph.text.append('\n');
            }
            graph.draw(spikes.subList(from, Math.min(spikes.size(), from + COLUMNS)));
        }
        return graph.text.toString();
    }

    private void draw(List<Spike> spikes) {
        for (int row = ROWS - 1; row >= 0; row--) {
            for (Spike spike : spikes) {
                text.append(part(height(spike), row));
            }
            text.append('\n');
        }
        text.repeat(' ', spikes.size()).append('\n');
        List<String> ages = spikes.stream().map(this::age).toList();
        int longest = ages.stream().mapToInt(String::length).max().orElse(0);
        for (int letter = 0; letter < longest; letter++) {
            for (String age : ages) {
                text.append(letter < age.length() ? age.charAt(letter) : ' ');
            }
            text.append('\n');
        }
    }

    private int height(Spike spike) {
        return (int) Math.min(HEIGHTS - 1, (spike.millis() - lowest) * HEIGHTS / span);
    }

    /// The character to draw for a column of this height; row 0 is the bottom.
    private static char part(int height, int row) {
        int above = height - row * TOPS.length();
        if (above < 0) {
            return ' ';
        }
        return above < TOPS.length() ? TOPS.charAt(above) : '|';
    }

    private String age(Spike spike) {
        long seconds = nowSeconds - spike.unixSeconds();
        if (seconds < 60) {
            return seconds + "s";
        }
        if (seconds < 3600) {
            return seconds / 60 + "m";
        }
        return seconds < 86400 ? seconds / 3600 + "h" : seconds / 86400 + "d";
    }
}
