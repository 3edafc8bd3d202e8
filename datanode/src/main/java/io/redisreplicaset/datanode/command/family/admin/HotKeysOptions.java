package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.HotKeySession;
import io.redisreplicaset.datanode.command.stats.TrafficMetrics;
import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// Parses the arguments of HOTKEYS START, with the errors of Redis 8.8.
final class HotKeysOptions {
    private static final int DEFAULT_COUNT = 10;
    private static final int MAX_COUNT = 64;
    private static final int MAX_SECONDS = 1_000_000;
    private static final int FIRST_METRIC = 4;

    private HotKeysOptions() {}

    static HotKeySession.Options parse(Invocation in) {
        if (in.count() < FIRST_METRIC || !in.is(2, "metrics")) {
            throw new ErrorReply("ERR METRICS parameter is required");
        }
        int at = FIRST_METRIC + (int) in.longArgument(3, 1, 2, "ERR METRICS count must be > 0 and <= 2");
        TrafficMetrics metrics = metrics(in, at);
        int count = DEFAULT_COUNT;
        long durationNanos = Long.MAX_VALUE;
        int sampleRatio = 1;
        Optional<SlotSet> slots = Optional.empty();
        OptionalLong owner = OptionalLong.empty();
        for (; at < in.count(); at++) {
            if (in.is(at, "transient")) {
                owner = OptionalLong.of(in.client().id());
            } else if (at + 1 == in.count()) {
                throw ErrorReply.syntax();
            } else if (in.is(at, "count")) {
                count = (int) in.longArgument(++at, 1, MAX_COUNT, "ERR COUNT must be between 1 and " + MAX_COUNT);
            } else if (in.is(at, "duration")) {
                durationNanos = TimeUnit.SECONDS.toNanos(
                        in.longArgument(++at, 1, MAX_SECONDS, "ERR DURATION must be between 1 and " + MAX_SECONDS));
            } else if (in.is(at, "sample")) {
                sampleRatio = (int) in.longArgument(++at, 1, Integer.MAX_VALUE, "ERR SAMPLE ratio must be positive");
            } else if (in.is(at, "slots")) {
                if (slots.isPresent()) {
                    throw new ErrorReply("ERR SLOTS parameter already specified");
                }
                SlotSet selected = slots(in, ++at);
                slots = Optional.of(selected);
                at += selected.size();
            } else {
                throw ErrorReply.syntax();
            }
        }
        return new HotKeySession.Options(metrics, count, durationNanos, sampleRatio, slots, owner);
    }

    /// As in Redis, an unknown metric beside a known one is ignored.
    private static TrafficMetrics metrics(Invocation in, int end) {
        if (end > in.count()) {
            throw new ErrorReply("ERR METRICS count does not match number of metric types provided");
        }
        TrafficMetrics metrics = new TrafficMetrics(names(in, end, "cpu", "CPU"), names(in, end, "net", "NET"));
        if (!metrics.isAny()) {
            throw new ErrorReply("ERR METRICS no valid metrics passed. Supported: CPU|NET");
        }
        return metrics;
    }

    private static boolean names(Invocation in, int end, String metric, String shown) {
        boolean isFound = false;
        for (int at = FIRST_METRIC; at < end; at++) {
            if (isFound && in.is(at, metric)) {
                throw new ErrorReply("ERR METRICS " + shown + " defined more than once!");
            }
            isFound |= in.is(at, metric);
        }
        return isFound;
    }

    private static SlotSet slots(Invocation in, int countAt) {
        if (!in.node().cluster().isEnabled()) {
            throw new ErrorReply("ERR SLOTS parameter cannot be used in non-cluster mode");
        }
        int count = (int)
                in.longArgument(countAt, 1, HashSlot.COUNT, "ERR SLOTS count must be between 1 and " + HashSlot.COUNT);
        if (countAt + count >= in.count()) {
            throw new ErrorReply("ERR not enough slot numbers provided");
        }
        BitSet slots = new BitSet();
        for (int at = countAt + 1; at <= countAt + count; at++) {
            int slot = SlotStatsCommand.slotArgument(in, at);
            if (!in.node().cluster().serves(slot)) {
                throw new ErrorReply("ERR slot " + slot + " not handled by this node");
            }
            slots.set(slot);
        }
        if (slots.cardinality() < count) {
            throw new ErrorReply("ERR duplicate slot number");
        }
        return new SlotSet(
                slots.stream().mapToObj(slot -> new SlotSet.Range(slot, slot)).toList());
    }
}
