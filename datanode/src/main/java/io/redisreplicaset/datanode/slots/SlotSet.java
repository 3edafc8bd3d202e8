package io.redisreplicaset.datanode.slots;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// An immutable set of hash slots, written as `0-99,512`, or `-` if it is empty.
///
/// @param ranges given in any order; stored sorted, with adjacent and overlapping ranges joined
public record SlotSet(List<Range> ranges) {
    public static final SlotSet EMPTY = new SlotSet(List.of());
    public static final SlotSet ALL = of(0, HashSlot.COUNT - 1);

    /// The slots from `first` to `last`, both included.
    public record Range(int first, int last) {
        public Range {
            if (first < 0 || first > last || last >= HashSlot.COUNT) {
                throw SlotSyntax.invalid("slot range", "ascending slots below " + HashSlot.COUNT, first + "-" + last);
            }
        }

        static Range parse(String text) {
            int dash = text.indexOf('-');
            return new Range(slot(dash < 0 ? text : text.substring(0, dash)), slot(text.substring(dash + 1)));
        }

        private static int slot(String text) {
            return (int) SlotSyntax.number("slot", text, HashSlot.COUNT - 1);
        }

        @Override
        public String toString() {
            return first == last ? String.valueOf(first) : first + "-" + last;
        }
    }

    public SlotSet {
        ranges = List.copyOf(ranges.size() > 1 ? joined(ranges) : ranges);
    }

    private static List<Range> joined(List<Range> ranges) {
        List<Range> sorted = new ArrayList<>(ranges);
        sorted.sort(Comparator.comparingInt(Range::first));
        List<Range> joined = new ArrayList<>();
        for (Range range : sorted) {
            if (joined.isEmpty() || joined.getLast().last + 1 < range.first) {
                joined.add(range);
            } else {
                Range previous = joined.removeLast();
                joined.add(new Range(previous.first, Math.max(previous.last, range.last)));
            }
        }
        return joined;
    }

    public static SlotSet of(int first, int last) {
        return new SlotSet(List.of(new Range(first, last)));
    }

    public static SlotSet parse(String text) {
        return new SlotSet(SlotSyntax.list(text).stream().map(Range::parse).toList());
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    public int size() {
        return ranges.stream().mapToInt(range -> range.last - range.first + 1).sum();
    }

    /// A binary search. Use [#toBitSet] for a lookup per request or per key.
    public boolean contains(int slot) {
        int low = 0;
        int high = ranges.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ranges.get(middle).last < slot) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < ranges.size() && ranges.get(low).first <= slot;
    }

    public boolean containsAll(SlotSet other) {
        return other.minus(this).isEmpty();
    }

    public SlotSet union(SlotSet other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        List<Range> both = new ArrayList<>(ranges);
        both.addAll(other.ranges);
        return new SlotSet(both);
    }

    public SlotSet minus(SlotSet other) {
        return isEmpty() || other.isEmpty() ? this : complement().union(other).complement();
    }

    public SlotSet intersection(SlotSet other) {
        return minus(other.complement());
    }

    public SlotSet complement() {
        List<Range> gaps = new ArrayList<>();
        int next = 0;
        for (Range range : ranges) {
            if (next < range.first) {
                gaps.add(new Range(next, range.first - 1));
            }
            next = range.last + 1;
        }
        if (next < HashSlot.COUNT) {
            gaps.add(new Range(next, HashSlot.COUNT - 1));
        }
        return new SlotSet(gaps);
    }

    public IntStream stream() {
        return ranges.stream().flatMapToInt(range -> IntStream.rangeClosed(range.first, range.last));
    }

    public BitSet toBitSet() {
        BitSet bits = new BitSet(HashSlot.COUNT);
        ranges.forEach(range -> bits.set(range.first, range.last + 1));
        return bits;
    }

    @Override
    public String toString() {
        return SlotSyntax.listText(ranges);
    }
}
