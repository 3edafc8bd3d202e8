package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.propagation.BackPressure;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Clients whose request waits unparsed, on disk or in the socket, because receiving it would take its memory. This
/// applies to a large argument, and to all but short writes once the heap holds many that wait or are incomplete.
public final class PausedUploads {
    /// Shorter input may always wait on the heap.
    public static final int MIN_BYTES = 2048;

    /// The heap that all clients' requests may take while writes wait for memory.
    private static final long MAX_HEAP_BYTES = 2 << 20;

    /// One client's share of that. A larger buffer could be refused for the sake of a snapshot.
    private static final int MAX_CLIENT_HEAP_BYTES = 128 * 1024;

    private static final long MAX_WAIT_FOR_READERS_NANOS = 10_000_000_000L;

    /// A connection's input that has backed up behind a waiting request.
    public interface Backlog {
        /// Whether [#poll] can pass input on.
        boolean isDue();

        /// Runs the requests that may run, and returns whether it must be called in the next event-loop iteration.
        boolean poll();
    }

    /// @param awaitsClient whether the client causes the wait, which then counts as its idle time
    private record Pause(BooleanSupplier mustWait, boolean awaitsClient) {
        boolean lasts() {
            return mustWait.getAsBoolean();
        }
    }

    private final MemoryUse use;
    private final MemoryPressure pressure;
    private final WriteThrottle throttle;
    private final BackPressure backPressure;
    private final ClientRegistry clients;
    private final Clock clock;

    /// The paused clients in arrival order.
    private final Map<Client, Pause> uploads = new LinkedHashMap<>();

    private final Set<Backlog> backlogs = new LinkedHashSet<>();
    private @Nullable Backlog overdrawn;
    private @Nullable Client resuming;
    private long measuredHeapBytes;
    private boolean isHeapFull;

    public PausedUploads(
            MemoryUse use,
            MemoryPressure pressure,
            WriteThrottle throttle,
            BackPressure backPressure,
            ClientRegistry clients,
            Clock clock) {
        this.use = use;
        this.pressure = pressure;
        this.clients = clients;
        this.throttle = throttle;
        this.backPressure = backPressure;
        this.clock = clock;
    }

    /// Pauses the client if its large argument must wait: for a snapshot, for eviction or defragmentation, for a
    /// replica, or for other clients to read their replies.
    public boolean pauses(Client client, int length, EvictionDemand.Storage storage) {
        long deadlineNanos = clock.nanos() + (client.equals(resuming) ? 0 : MAX_WAIT_FOR_READERS_NANOS);
        pressure.findReadersFor(length);
        BooleanSupplier awaitsEviction = throttle.demand().forUpload(length, storage);
        return pausesWhile(
                client,
                () -> awaitsEviction.getAsBoolean()
                        || throttle.holdsUpload(length)
                        || awaitsReplica(length)
                        || (clock.nanos() - deadlineNanos < 0 && pressure.awaitsReaders(length)));
    }

    /// A large write can wait throughout a full sync. If it held most of the spare memory meanwhile, small writes would
    /// have to wait too.
    private boolean awaitsReplica(int length) {
        return length > use.spareBytes() / 2 && backPressure.holdsLarge(length);
    }

    /// Pauses the client if its write of at least `bytes` would be held, and the heap has no space for that.
    public boolean pausesWrite(Client client, long bytes) {
        return uploads.containsKey(client) || pausesWhile(client, () -> isCrowdedFor(bytes));
    }

    /// Pauses the client while the rest of its write arrives, if the heap has no space for more incomplete requests.
    /// Other writes run meanwhile. They would on Redis too, so the paused write does not count as overtaken.
    /// The pause outlasts the shortage, because moving the write to disk could otherwise end it at once.
    public boolean pausesIncomplete(Client client, BooleanSupplier isArriving) {
        return isHeapAboveSpare() && pausesInput(client, new Pause(isArriving, true));
    }

    /// Records that a paused client is neither idle nor stalled.
    public void markActive(Client client) {
        client.interacted(clock.unixMillis());
    }

    /// Like [#isCrowded], but also counts the heap that requests have taken in this event-loop iteration.
    public boolean measuresCrowded() {
        long heapBytes = clients.queryBufferBudget().takenBytes();
        if (Math.abs(heapBytes - measuredHeapBytes) > MAX_HEAP_BYTES) {
            measuredHeapBytes = heapBytes;
            use.measure();
        }
        return isCrowded();
    }

    /// Whether waiting input should stay off the heap.
    public boolean isCrowded() {
        return isCrowdedFor(SharedBytes.MIN_BYTES) || isHeapAboveSpare();
    }

    /// How much input may wait on the heap behind one client's held request.
    public int maxBytesAhead() {
        return throttle.wouldHold(Connection.MAX_BYTES_AHEAD) ? MAX_CLIENT_HEAP_BYTES : Connection.MAX_BYTES_AHEAD;
    }

    private boolean isCrowdedFor(long bytes) {
        return isHeapFull() && (throttle.wouldHold(bytes) || (isHeapAboveSpare() && clients.waitForStream()));
    }

    private boolean isHeapAboveSpare() {
        return isHeapFull() && use.spareBytes() < clients.queryBufferBudget().takenBytes();
    }

    private boolean isHeapFull() {
        // With one threshold, moving a client's input to disk would end its own pause.
        isHeapFull = clients.queryBufferBudget().takenBytes() > (isHeapFull ? MAX_HEAP_BYTES / 2 : MAX_HEAP_BYTES);
        return isHeapFull;
    }

    private boolean pausesWhile(Client client, BooleanSupplier mustWait) {
        boolean waits = pausesInput(client, new Pause(mustWait, false));
        if (waits) {
            clients.beginsToWait(client);
        }
        return waits;
    }

    private boolean pausesInput(Client client, Pause pause) {
        boolean waits = client.isOrdinary() && pause.lasts();
        if (waits) {
            uploads.put(client, pause);
            client.connection().readMore(false, StopReason.NO_MEMORY);
        }
        return waits;
    }

    /// Copies waiting input to disk; null if there is no space. It leaves half of the clients' allowance to replies.
    public @Nullable SharedBytes spill(byte[] bytes, int offset, int length) {
        return use.spill().bytes() < use.budget().limitBytes() / 2 ? use.spill().store(bytes, offset, length) : null;
    }

    /// Whether the backlog may read `bytes` beyond its usual bound, into memory if the disk refuses them. Only one may
    /// at a time, and only if writes of that size would run, so that the space is soon free again.
    public boolean mayOverdraw(Backlog backlog, long bytes) {
        if (overdrawn == null && !throttle.wouldHold(bytes) && !backPressure.holdsLarge(bytes)) {
            overdrawn = backlog;
        }
        return backlog.equals(overdrawn);
    }

    /// Whether a backlog is beyond its bound. A snapshot that began now would make it wait, and overdraw further.
    public boolean isOverdrawn() {
        return overdrawn != null;
    }

    public void endOverdraft(Backlog backlog) {
        if (backlog.equals(overdrawn)) {
            overdrawn = null;
        }
    }

    public void add(Backlog backlog) {
        backlogs.add(backlog);
    }

    /// Whether [#resume] has work to do.
    public boolean isDue() {
        return !backlogs.isEmpty()
                && (backlogs.stream().anyMatch(Backlog::isDue)
                        || !uploads.values().stream().allMatch(Pause::lasts));
    }

    /// Runs the input that need not wait any longer. Each client takes its memory before the next one is checked.
    public void resume() {
        if (uploads.isEmpty() && backlogs.isEmpty()) {
            return;
        }
        for (Backlog backlog : List.copyOf(backlogs)) {
            if (!backlog.poll()) {
                backlogs.remove(backlog);
                endOverdraft(backlog);
            }
        }
        new LinkedHashMap<>(uploads).forEach(this::resumeIfDue);
    }

    private void resumeIfDue(Client client, Pause pause) {
        if (!pause.awaitsClient()) {
            markActive(client);
        }
        if (client.isClosing() || clients.find(client.id()) == null) {
            uploads.remove(client);
        } else if (!pause.lasts()) {
            uploads.remove(client);
            resuming = client;
            client.connection().readMore(true, StopReason.NO_MEMORY);
            resuming = null;
        }
    }
}
