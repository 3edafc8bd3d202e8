package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.TrafficMetrics;
import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;

/// CLUSTER SLOT-STATS: the keys, command time and bytes of the slots that this shard serves.
final class SlotStatsCommand {
    /// A value is sorted together with its slot in one `long`, which leaves it this range.
    private static final long MAX_SORTED_VALUE = Long.MAX_VALUE / HashSlot.COUNT;

    private record Metric(String name, IntToLongFunction ofSlot) {}

    private SlotStatsCommand() {}

    static void run(Invocation in) {
        List<Metric> metrics = metrics(in);
        int[] slots;
        if (in.count() == 5 && in.is(2, "slotsrange")) {
            slots = inRange(in);
        } else if (in.is(2, "orderby")) {
            slots = ordered(in, metrics);
        } else {
            throw ErrorReply.subcommandSyntax(in.text(1), "CLUSTER");
        }
        in.reply().array(slots.length);
        for (int slot : slots) {
            in.reply().array(2);
            in.reply().integer(slot);
            in.reply().map(metrics.size());
            for (Metric metric : metrics) {
                in.reply().bulk(metric.name());
                in.reply().integer(metric.ofSlot().applyAsLong(slot));
            }
        }
    }

    static int slotArgument(Invocation in, int index) {
        return (int) in.longArgument(index, 0, HashSlot.COUNT - 1, "ERR Invalid or out of range slot");
    }

    private static List<Metric> metrics(Invocation in) {
        List<Metric> metrics = new ArrayList<>();
        metrics.add(new Metric("key-count", in.database()::keysInSlot));
        in.node().traffic().expire(in.nowNanos());
        TrafficMetrics counted = in.node().traffic().slotMetrics();
        in.node().traffic().slots().ifPresent(counters -> {
            if (counted.cpu()) {
                metrics.add(new Metric("cpu-usec", counters::micros));
            }
            if (counted.net()) {
                metrics.add(new Metric("network-bytes-in", counters::requestBytes));
                metrics.add(new Metric("network-bytes-out", counters::replyBytes));
            }
        });
        return metrics;
    }

    private static int[] inRange(Invocation in) {
        int first = slotArgument(in, 3);
        int last = slotArgument(in, 4);
        if (first > last) {
            throw new ErrorReply("ERR Start slot number " + first + " is greater than end slot number " + last);
        }
        return in.node().cluster().served().intersection(SlotSet.of(first, last)).stream()
                .toArray();
    }

    private static int[] ordered(Invocation in, List<Metric> metrics) {
        Metric metric = metrics.stream()
                .filter(each -> in.is(3, each.name()))
                .findFirst()
                .orElseThrow(() -> new ErrorReply("ERR Unrecognized sort metric for ORDERBY."));
        long limit = HashSlot.COUNT;
        boolean isAscending = false;
        int limits = 0;
        int directions = 0;
        for (int at = 4; at < in.count(); at++) {
            if (in.is(at, "limit") && at + 1 < in.count()) {
                limit = in.longArgument(
                        ++at,
                        1,
                        HashSlot.COUNT,
                        "ERR Limit has to lie in between 1 and 16384 (maximum number of slots).");
                limits++;
            } else if (in.is(at, "asc") || in.is(at, "desc")) {
                isAscending = in.is(at, "asc");
                directions++;
            } else {
                throw ErrorReply.syntax();
            }
            if (limits > 1 || directions > 1) {
                throw new ErrorReply("ERR Multiple filters of the same type are disallowed.");
            }
        }
        return sorted(in.node().cluster().served(), metric, isAscending, limit);
    }

    /// Slots with equal values are in ascending order, in both directions.
    private static int[] sorted(SlotSet slots, Metric metric, boolean isAscending, long limit) {
        long[] packed = slots.stream()
                .mapToLong(slot -> {
                    long value = Math.min(metric.ofSlot().applyAsLong(slot), MAX_SORTED_VALUE);
                    return (isAscending ? value : MAX_SORTED_VALUE - value) * HashSlot.COUNT + slot;
                })
                .toArray();
        Arrays.sort(packed);
        return Arrays.stream(packed)
                .limit(limit)
                .mapToInt(each -> (int) (each % HashSlot.COUNT))
                .toArray();
    }
}
