package io.redisreplicaset.operator.plugin;

import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Measures one data node's traffic by key and by slot.
///
/// It changes no setting, and never sends HOTKEYS STOP or RESET. Its session is `TRANSIENT`, so the data node refuses
/// it beside another client's, and removes it with the connection. `DURATION` ends it even if the connection hangs.
final class TrafficProbe {
    private static final int SLOTS = 16_384;

    /// Keeps each reply of CLUSTER SLOT-STATS at about 200 KB.
    private static final int SLOTS_PER_REQUEST = 2048;

    /// Polling keeps the connection from idling, and has a result even if a client removes the session.
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /// @param key safe to print
    /// @param perSecond microseconds or bytes
    /// @param share of all commands with keys on its data node, from 0 to 1
    record HotKey(String node, String key, double perSecond, double share) {}

    /// The traffic is per second.
    record BusySlot(String node, int slot, long keys, double micros, double bytesIn, double bytesOut) {}

    /// @param note why this is not the measurement that was asked for
    record Traffic(List<HotKey> byCpu, List<HotKey> byBytes, List<BusySlot> slots, Optional<String> note) {}

    private record SlotTotals(long keys, long micros, long bytesIn, long bytesOut) {
        static final SlotTotals NONE = new SlotTotals(0, 0, 0, 0);

        boolean hasTraffic() {
            return micros > 0 || bytesIn > 0;
        }
    }

    /// A reply of HOTKEYS GET.
    private record Session(Map<String, PodReply> fields) {
        long number(String name) throws ProtocolException {
            return PacedNode.number(fields, name);
        }

        long startMillis() throws ProtocolException {
            return number("collection-start-time-unix-ms");
        }

        boolean isActive() throws ProtocolException {
            return number("tracking-active") == 1;
        }
    }

    private final PacedNode node;
    private final boolean hasSlots;
    private final int seconds;
    private final int count;

    TrafficProbe(PacedNode node, boolean hasSlots, int seconds, int count) {
        this.node = node;
        this.hasSlots = hasSlots;
        this.seconds = seconds;
        this.count = count;
    }

    /// @param resetCommand how the user frees the results of a stopped session
    Traffic measure(String resetCommand) throws PluginException, IOException, InterruptedException {
        Optional<Session> earlier = session();
        if (earlier.isPresent() && !earlier.get().isActive()) {
            return traffic(
                    earlier.get(),
                    List.of(),
                    Optional.of("nothing was tracked, to keep the results of a HOTKEYS session from "
                            + startOf(earlier.get()) + ", which are shown instead. To discard them: " + resetCommand));
        }
        long beforeNanos = node.nanos();
        Map<Integer, SlotTotals> before = slotTotals();
        boolean isOwn = earlier.isEmpty() && start();
        Session session = watch(session()
                .or(() -> earlier)
                .orElseThrow(() -> new PluginException("another client removed the HOTKEYS session. Try again")));
        // Counters that were already running also cover the time that it took to read them.
        boolean wereCounting = before.values().stream().anyMatch(SlotTotals::hasTraffic);
        double slotSeconds = wereCounting ? (node.nanos() - beforeNanos) / 1e9 : seconds;
        String joined = "showing another client's HOTKEYS session, which has run since " + startOf(session);
        return traffic(
                session, busiest(before, slotTotals(), slotSeconds), isOwn ? Optional.empty() : Optional.of(joined));
    }

    /// Returns false if another client has just started a session.
    private boolean start() throws PluginException, IOException {
        String command = "HOTKEYS START METRICS 2 CPU NET COUNT " + count + " DURATION " + seconds + " TRANSIENT";
        if (node.call(command.split(" ", -1)) instanceof PodReply.Failure(String error)) {
            if (!error.startsWith("ERR hotkey tracking session")) {
                throw new PluginException("HOTKEYS START failed: " + error);
            }
            return false;
        }
        return true;
    }

    private Optional<Session> session() throws PluginException, IOException {
        PodReply reply = node.call("HOTKEYS", "GET");
        if (reply instanceof PodReply.Failure(String error) && error.startsWith("ERR unknown command")) {
            throw new PluginException("it has no HOTKEYS command. Hot keys and busy slots need a data node image newer"
                    + " than 0.4.0, so upgrade the set");
        }
        return reply instanceof PodReply.Absent || reply.elements().isEmpty()
                ? Optional.empty()
                : Optional.of(new Session(PacedNode.fields(reply.elements().getFirst())));
    }

    /// Waits for the measurement, and returns the last state of that same session.
    private Session watch(Session first) throws PluginException, IOException, InterruptedException {
        Session last = first;
        long deadline = node.nanos() + Duration.ofSeconds(seconds).toNanos();
        for (long left = deadline - node.nanos(); left > 0; left = deadline - node.nanos()) {
            node.pause(Duration.ofNanos(Math.min(left, POLL_INTERVAL.toNanos())));
            Optional<Session> now = session();
            if (now.isPresent() && now.get().startMillis() == first.startMillis()) {
                last = now.get();
            }
        }
        return last;
    }

    private static Instant startOf(Session session) throws ProtocolException {
        return Instant.ofEpochMilli(session.startMillis()).truncatedTo(ChronoUnit.SECONDS);
    }

    private Traffic traffic(Session session, List<BusySlot> slots, Optional<String> note) throws ProtocolException {
        return new Traffic(
                hotKeys(session, "by-cpu-time-us", "all-commands-all-slots-us"),
                hotKeys(session, "by-net-bytes", "net-bytes-all-commands-all-slots"),
                slots,
                note);
    }

    private List<HotKey> hotKeys(Session session, String list, String total) throws ProtocolException {
        PodReply reply = session.fields().get(list);
        List<PodReply> flat = reply == null ? List.of() : reply.elements();
        double trackedSeconds = Math.max(1, session.number("collection-duration-ms")) / 1e3;
        List<HotKey> keys = new ArrayList<>();
        for (int i = 0; i + 1 < flat.size(); i += 2) {
            double amount = (double) flat.get(i + 1).number() * session.number("sample-ratio");
            keys.add(new HotKey(
                    node.name(),
                    TerminalText.key(flat.get(i).bytes()),
                    amount / trackedSeconds,
                    Math.min(1, amount / Math.max(1, session.number(total)))));
        }
        return keys;
    }

    private Map<Integer, SlotTotals> slotTotals() throws IOException {
        Map<Integer, SlotTotals> totals = new HashMap<>();
        for (int first = 0; hasSlots && first < SLOTS; first += SLOTS_PER_REQUEST) {
            String last = String.valueOf(first + SLOTS_PER_REQUEST - 1);
            PodReply reply = node.call("CLUSTER", "SLOT-STATS", "SLOTSRANGE", String.valueOf(first), last);
            for (PodReply entry : reply.elements()) {
                List<PodReply> pair = entry.elements();
                if (pair.size() != 2) {
                    throw new ProtocolException("CLUSTER SLOT-STATS: expected pairs, got " + pair.size() + " values");
                }
                Map<String, PodReply> fields = PacedNode.fields(pair.getLast());
                totals.put(
                        (int) pair.getFirst().number(),
                        new SlotTotals(
                                PacedNode.number(fields, "key-count"),
                                PacedNode.number(fields, "cpu-usec"),
                                PacedNode.number(fields, "network-bytes-in"),
                                PacedNode.number(fields, "network-bytes-out")));
            }
        }
        return totals;
    }

    private List<BusySlot> busiest(Map<Integer, SlotTotals> before, Map<Integer, SlotTotals> after, double time) {
        List<BusySlot> slots = new ArrayList<>();
        after.forEach((slot, now) -> {
            SlotTotals then = before.getOrDefault(slot, SlotTotals.NONE);
            SlotTotals added = new SlotTotals(
                    now.keys(),
                    increase(then.micros(), now.micros()),
                    increase(then.bytesIn(), now.bytesIn()),
                    increase(then.bytesOut(), now.bytesOut()));
            if (added.hasTraffic()) {
                slots.add(new BusySlot(
                        node.name(),
                        slot,
                        added.keys(),
                        added.micros() / time,
                        added.bytesIn() / time,
                        added.bytesOut() / time));
            }
        });
        return slots.stream().sorted(busiestFirst()).limit(count).toList();
    }

    static Comparator<BusySlot> busiestFirst() {
        return Comparator.comparingDouble(BusySlot::micros)
                .thenComparingDouble(slot -> slot.bytesIn() + slot.bytesOut())
                .reversed()
                .thenComparingInt(BusySlot::slot);
    }

    /// A counter that fell was reset meanwhile.
    private static long increase(long before, long after) {
        return after < before ? after : after - before;
    }
}
