package io.redisreplicaset.operator.archive;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The number and size of a stream's stored segments, which their names do not give. It sums them per *block* of
/// consecutive numbers, so that it needs little memory. Not thread-safe.
public final class SegmentSizes {
    private static final long PER_BLOCK = 100;
    private static final Sum NOTHING = new Sum(0, 0);

    private record Sum(long files, long bytes) {}

    private final Map<Long, Sum> blocks = new TreeMap<>();
    private long lastNumber;

    /// The first number in a segment's block, which names the block.
    public static long block(long number) {
        return number - number % PER_BLOCK;
    }

    public void add(long number, long bytes) {
        change(number, new Sum(1, bytes));
        lastNumber = Math.max(lastNumber, number);
    }

    public void remove(long number, long bytes) {
        change(number, new Sum(-1, -bytes));
    }

    private void change(long number, Sum by) {
        blocks.merge(block(number), by, (sum, more) -> new Sum(sum.files + more.files, sum.bytes + more.bytes));
    }

    /// The highest number that was added; 0 if none was.
    public long lastNumber() {
        return lastNumber;
    }

    public SegmentSizes copy() {
        SegmentSizes copy = new SegmentSizes();
        copy.blocks.putAll(blocks);
        copy.lastNumber = lastNumber;
        return copy;
    }

    /// The blocks in which a listing lacks a file, or has one of another size. Further files are another archiver's.
    public Set<Long> damagedIn(SegmentSizes listed) {
        Set<Long> damaged = new TreeSet<>();
        for (Map.Entry<Long, Sum> block : blocks.entrySet()) {
            Sum found = listed.blocks.getOrDefault(block.getKey(), NOTHING);
            if (found.files <= block.getValue().files && !found.equals(block.getValue())) {
                damaged.add(block.getKey());
            }
        }
        return damaged;
    }
}
