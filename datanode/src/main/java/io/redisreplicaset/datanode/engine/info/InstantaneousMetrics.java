package io.redisreplicaset.datanode.engine.info;

import io.redisreplicaset.datanode.command.stats.NodeStats;

/// The `instantaneous_*` rates of INFO, over the last 1.5 seconds at ten samples per second.
final class InstantaneousMetrics {
    private static final int SAMPLES = 16;

    private final NodeStats stats;
    private final long[] nanos = new long[SAMPLES];
    private final long[] commands = new long[SAMPLES];
    private final long[] input = new long[SAMPLES];
    private final long[] output = new long[SAMPLES];
    private final long[] replicationInput = new long[SAMPLES];
    private final long[] replicationOutput = new long[SAMPLES];
    private final long[] iterations = new long[SAMPLES];
    private final long[] iterationNanos = new long[SAMPLES];
    private long taken;

    InstantaneousMetrics(NodeStats stats) {
        this.stats = stats;
    }

    void sample(long nowNanos) {
        int slot = Math.floorMod(taken++, SAMPLES);
        nanos[slot] = nowNanos;
        commands[slot] = stats.commandsProcessed;
        input[slot] = stats.netInputBytes;
        output[slot] = stats.netOutputBytes;
        replicationInput[slot] = stats.replicationInputBytes;
        replicationOutput[slot] = stats.replicationOutputBytes;
        iterations[slot] = stats.eventLoop().iterations;
        iterationNanos[slot] = stats.eventLoop().totalNanos;
    }

    long iterationsPerSecond() {
        return perSecond(iterations);
    }

    long microsPerIteration() {
        return perSecond(iterationNanos) / Math.max(1, iterationsPerSecond()) / 1000;
    }

    long commandsPerSecond() {
        return perSecond(commands);
    }

    String inputKilobytesPerSecond() {
        return kilobytes(perSecond(input));
    }

    String outputKilobytesPerSecond() {
        return kilobytes(perSecond(output));
    }

    String replicationInputKilobytesPerSecond() {
        return kilobytes(perSecond(replicationInput));
    }

    String replicationOutputKilobytesPerSecond() {
        return kilobytes(perSecond(replicationOutput));
    }

    private long perSecond(long[] samples) {
        if (taken < 2) {
            return 0;
        }
        int newest = Math.floorMod(taken - 1, SAMPLES);
        int oldest = taken <= SAMPLES ? 0 : Math.floorMod(taken, SAMPLES);
        long elapsed = nanos[newest] - nanos[oldest];
        return elapsed <= 0 ? 0 : Math.max(0, (long) ((samples[newest] - samples[oldest]) * 1e9 / elapsed));
    }

    private static String kilobytes(long bytes) {
        return String.format(java.util.Locale.ROOT, "%.2f", bytes / 1024.0);
    }
}
