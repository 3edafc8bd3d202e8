package io.redisreplicaset.datanode.command.stats;

import io.redisreplicaset.datanode.command.stats.HotKeySession.ProcessCpu;
import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The traffic by key and by hash slot. While nothing is tracked, it holds no memory and costs a command one check of
/// [#isOn]. Main thread only.
///
/// Slots are counted for `cluster-slot-stats-enabled`, and also during a HOTKEYS session. A tool therefore gets them
/// without a CONFIG SET that would outlast it.
public final class TrafficStats {
    /// A hash function whose collisions clients cannot predict.
    @FunctionalInterface
    public interface KeyHasher {
        int hash(byte[] key, int offset, int length);
    }

    private final boolean hasSlots;
    private final KeyHasher hasher;
    private final LongPredicate isConnected;
    private final Supplier<ProcessCpu> processCpu;
    private TrafficMetrics configured = TrafficMetrics.NONE;
    private @Nullable HotKeySession session;
    private @Nullable SlotCounters slots;
    private SlotSet served = SlotSet.EMPTY;

    // Derived from the fields above by refresh().
    private @Nullable HotKeySession active;
    private TrafficMetrics counted = TrafficMetrics.NONE;
    private boolean isOn;

    /// @param hasSlots whether the node is in cluster mode
    /// @param isConnected tests a client id
    public TrafficStats(
            boolean hasSlots, KeyHasher hasher, LongPredicate isConnected, Supplier<ProcessCpu> processCpu) {
        this.hasSlots = hasSlots;
        this.hasher = hasher;
        this.isConnected = isConnected;
        this.processCpu = processCpu;
    }

    // ---- Counting

    /// Whether commands must be counted.
    public boolean isOn() {
        return isOn;
    }

    /// Must precede the [#count] calls of each command.
    public void beginCommand() {
        if (active != null) {
            active.beginCommand();
        }
    }

    /// Counts a key's share of a command.
    ///
    /// @param isChannel whether the name is a shard channel, which has a slot but is no key
    public void count(
            byte[] key, int offset, int length, boolean isChannel, long nanos, long requestBytes, long replyBytes) {
        int slot = hasSlots ? HashSlot.of(key, offset, length) : 0;
        if (slots != null && counted.cpu()) {
            slots.addTime(slot, nanos);
        }
        if (slots != null && counted.net()) {
            slots.addBytes(slot, requestBytes, replyBytes);
        }
        long bytes = requestBytes + replyBytes;
        if (active != null && !isChannel && active.count(slot, nanos, bytes)) {
            active.addKey(hasher.hash(key, offset, length), key, offset, length, nanos, bytes);
        }
    }

    /// @param overheadNanos how long counting the command took
    public void endCommand(long overheadNanos) {
        if (active != null) {
            active.addOverhead(overheadNanos);
        }
    }

    // ---- The HOTKEYS session

    /// Stops a session whose DURATION has passed, and removes one whose owner has disconnected.
    public void expire(long nowNanos) {
        if (session == null) {
            return;
        }
        if (session.options().owner().stream().anyMatch(isConnected.negate())) {
            removeSession();
        } else if (session.isDue(nowNanos)) {
            stop(nowNanos);
        }
    }

    /// The session as of this time.
    public Optional<HotKeySession> session(long nowNanos) {
        expire(nowNanos);
        return Optional.ofNullable(session);
    }

    /// The heap that [#start] allocates.
    public long bytesToStart(HotKeySession.Options options) {
        return options.heapBytes() + (hasSlots && slots == null ? SlotCounters.BYTES : 0);
    }

    /// Starts a session, which replaces the previous one.
    public void start(HotKeySession.Options options, long unixMillis, long nowNanos) {
        session = new HotKeySession(options, unixMillis, nowNanos, processCpu.get());
        refresh();
    }

    public void stop(long nowNanos) {
        if (active != null) {
            active.stop(nowNanos, processCpu.get());
            refresh();
        }
    }

    public void removeSession() {
        session = null;
        refresh();
    }

    public ProcessCpu processCpu() {
        return processCpu.get();
    }

    // ---- The slots

    /// Applies `cluster-slot-stats-enabled`.
    public void configure(TrafficMetrics metrics) {
        configured = metrics;
        refresh();
    }

    /// The metrics that [#slots] has. Those of a stopped session remain until it is removed.
    public TrafficMetrics slotMetrics() {
        return session == null ? configured : configured.or(session.options().metrics());
    }

    public Optional<SlotCounters> slots() {
        return Optional.ofNullable(slots);
    }

    /// Clears the counters of the slots that this node no longer serves, so that a slot returns without them.
    public void serve(SlotSet nowServed) {
        if (slots != null && !nowServed.equals(served)) {
            slots.clear(nowServed.complement());
            served = nowServed;
        }
    }

    public void resetSlots() {
        if (slots != null) {
            slots.clear(SlotSet.ALL);
        }
    }

    /// The heap that the session and the slot counters take.
    public long heapBytes() {
        return (session == null ? 0 : session.options().heapBytes()) + (slots == null ? 0 : SlotCounters.BYTES);
    }

    private void refresh() {
        active = session != null && session.isActive() ? session : null;
        counted = active == null ? configured : configured.or(active.options().metrics());
        if (!hasSlots || !slotMetrics().isAny()) {
            slots = null;
        } else if (slots == null) {
            slots = new SlotCounters();
        }
        isOn = active != null || (hasSlots && configured.isAny());
    }
}
