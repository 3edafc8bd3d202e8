package io.redisreplicaset.datanode.slots;

import java.util.List;

/// Orders the claims to one slot, written as `term.count`.
///
/// @param term the last round that assigned the slot
/// @param count how often the slot has migrated since that round
public record SlotVersion(long term, long count) implements Comparable<SlotVersion> {
    static SlotVersion parse(String text) {
        List<String> parts = SlotSyntax.split("version", text, "\\.", 2);
        return new SlotVersion(SlotSyntax.counter("term", parts.get(0)), SlotSyntax.counter("count", parts.get(1)));
    }

    SlotVersion next() {
        return new SlotVersion(term, count + 1);
    }

    boolean isBefore(SlotVersion other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(SlotVersion other) {
        return term != other.term ? Long.compare(term, other.term) : Long.compare(count, other.count);
    }

    @Override
    public String toString() {
        return term + "." + count;
    }
}
