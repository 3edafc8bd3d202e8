package io.redisreplicaset.datanode.command.stats;

import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// The results of one HOTKEYS START. They stay readable after tracking has stopped.
public final class HotKeySession {
    /// The arguments of HOTKEYS START.
    ///
    /// @param durationNanos [Long#MAX_VALUE] for no limit
    /// @param slots empty for all slots
    /// @param owner the id of the client whose disconnection removes the session
    public record Options(
            TrafficMetrics metrics,
            int count,
            long durationNanos,
            int sampleRatio,
            Optional<SlotSet> slots,
            OptionalLong owner) {
        long heapBytes() {
            return (metrics.cpu() ? HeavyKeys.BYTES : 0) + (metrics.net() ? HeavyKeys.BYTES : 0);
        }
    }

    /// The CPU time of the whole process.
    public record ProcessCpu(long userMillis, long systemMillis) {}

    /// The time and the bytes of some commands.
    public static final class Sum {
        private long nanos;
        private long bytes;

        private void add(long moreNanos, long moreBytes) {
            nanos += moreNanos;
            bytes += moreBytes;
        }

        public long micros() {
            return Math.ceilDiv(nanos, 1000);
        }

        public long bytes() {
            return bytes;
        }
    }

    private final Options options;
    private final long startMillis;
    private final long startNanos;
    private final ProcessCpu cpuAtStart;
    private final SplittableRandom random;
    private final BitSet selectedSlots;
    private final @Nullable HeavyKeys byNanos;
    private final @Nullable HeavyKeys byBytes;
    private final Sum all = new Sum();
    private final Sum selected = new Sum();
    private final Sum sampled = new Sum();
    private @Nullable ProcessCpu cpuAtStop;
    private long trackedNanos;
    private long overheadNanos;
    private boolean isCommandSampled;

    HotKeySession(Options options, long unixMillis, long nowNanos, ProcessCpu cpu) {
        this.options = options;
        this.startMillis = unixMillis;
        this.startNanos = nowNanos;
        this.cpuAtStart = cpu;
        this.random = new SplittableRandom(nowNanos);
        this.selectedSlots = options.slots().orElse(SlotSet.ALL).toBitSet();
        this.byNanos = options.metrics().cpu() ? new HeavyKeys() : null;
        this.byBytes = options.metrics().net() ? new HeavyKeys() : null;
    }

    /// Decides whether the keys of the next command are sampled.
    void beginCommand() {
        isCommandSampled = options.sampleRatio() == 1 || random.nextInt(options.sampleRatio()) == 0;
    }

    /// Adds a key's share of a command to the sums, and returns whether it also counts for the key.
    boolean count(int slot, long nanos, long bytes) {
        all.add(nanos, bytes);
        if (!selectedSlots.get(slot)) {
            return false;
        }
        selected.add(nanos, bytes);
        if (isCommandSampled) {
            sampled.add(nanos, bytes);
        }
        return isCommandSampled;
    }

    void addKey(int hash, byte[] key, int offset, int length, long nanos, long bytes) {
        if (byNanos != null) {
            byNanos.add(hash, key, offset, length, nanos);
        }
        if (byBytes != null) {
            byBytes.add(hash, key, offset, length, bytes);
        }
    }

    void addOverhead(long nanos) {
        overheadNanos += nanos;
    }

    boolean isDue(long nowNanos) {
        return isActive() && nowNanos - startNanos >= options.durationNanos();
    }

    void stop(long nowNanos, ProcessCpu cpu) {
        trackedNanos = nowNanos - startNanos;
        cpuAtStop = cpu;
    }

    public boolean isActive() {
        return cpuAtStop == null;
    }

    public Options options() {
        return options;
    }

    public long startMillis() {
        return startMillis;
    }

    public long durationMillis(long nowNanos) {
        return (isActive() ? nowNanos - startNanos : trackedNanos) / 1_000_000;
    }

    /// The CPU time that the process used during tracking.
    public ProcessCpu cpuUsed(ProcessCpu now) {
        ProcessCpu end = cpuAtStop == null ? now : cpuAtStop;
        return new ProcessCpu(
                end.userMillis() - cpuAtStart.userMillis(), end.systemMillis() - cpuAtStart.systemMillis());
    }

    /// The time that tracking itself took.
    public long overheadMillis() {
        return overheadNanos / 1_000_000;
    }

    public Optional<HeavyKeys> byNanos() {
        return Optional.ofNullable(byNanos);
    }

    public Optional<HeavyKeys> byBytes() {
        return Optional.ofNullable(byBytes);
    }

    /// All commands with keys.
    public Sum all() {
        return all;
    }

    /// The commands in the selected slots.
    public Sum selected() {
        return selected;
    }

    /// The sampled commands in the selected slots.
    public Sum sampled() {
        return sampled;
    }
}
