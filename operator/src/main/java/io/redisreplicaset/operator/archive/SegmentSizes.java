package io.redisreplicaset.operator.archive;

import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The number and size of a stream's stored segments, which their names do not give. It sums them per *block* of
/// consecutive numbers, and keeps the latest [#MAX_PAGES]. Not thread-safe.
public final class SegmentSizes {
    private static final int PER_BLOCK = 100;
    private static final int BLOCKS_PER_PAGE = Segment.PER_PAGE / PER_BLOCK;

    /// The longest retention at the default interval, in 64 KiB.
    private static final int MAX_PAGES = 320;

    /// The sums of one page's blocks.
    private static final class Sums {
        final int[] files = new int[BLOCKS_PER_PAGE];
        final long[] bytes = new long[BLOCKS_PER_PAGE];

        void add(long number, int sign, long size) {
            int block = (int) (number % Segment.PER_PAGE) / PER_BLOCK;
            files[block] += sign;
            bytes[block] += sign * size;
        }

        void add(Sums other, int sign) {
            for (int block = 0; block < BLOCKS_PER_PAGE; block++) {
                files[block] += sign * other.files[block];
                bytes[block] += sign * other.bytes[block];
            }
        }
    }

    private final NavigableMap<Long, Sums> pages = new TreeMap<>();

    /// Retention has deleted the segments before this number, or is about to.
    private long firstNumber;

    private long lastNumber;

    /// The first number in a segment's block, which names the block.
    public static long block(long number) {
        return number - number % PER_BLOCK;
    }

    /// Adds a segment. Its page must be new, or known in full.
    public void add(long number, long bytes) {
        sums(Segment.page(number)).add(number, 1, bytes);
        lastNumber = Math.max(lastNumber, number);
    }

    private Sums sums(long page) {
        Sums sums = pages.computeIfAbsent(page, _ -> new Sums());
        if (pages.size() > MAX_PAGES) {
            pages.pollFirstEntry();
        }
        return sums;
    }

    /// Forgets the oldest segments, up to the first that stays.
    public void expire(List<StoredSegment> expired, long keptNumber) {
        for (StoredSegment stored : expired) {
            long number = stored.segment().number();
            Sums sums = pages.get(Segment.page(number));
            if (sums != null && number >= firstNumber && number < keptNumber) {
                sums.add(number, -1, stored.bytes());
            }
        }
        firstNumber = Math.max(firstNumber, keptNumber);
        pages.headMap(Segment.page(firstNumber)).clear();
    }

    /// The highest number that was added; 0 if none was.
    public long lastNumber() {
        return lastNumber;
    }

    /// Begins the comparison with a listing of one page. Segments may be added while the store answers.
    public Comparison compare(long page) {
        return new Comparison(page);
    }

    /// What one page had before its listing began.
    public final class Comparison {
        private final long page;
        private final long toNumber = lastNumber;
        private final Sums expected = new Sums();

        private Comparison(long page) {
            this.page = page;
            expected.add(pages.getOrDefault(page, new Sums()), 1);
        }

        /// The blocks in which the listing lacks a file, or has one of another size. Further files are an earlier or
        /// another archiver's.
        public Set<Long> damaged(List<StoredSegment> listed) {
            Sums found = sum(listed);
            Set<Long> blocks = new TreeSet<>();
            for (int i = 0; i < BLOCKS_PER_PAGE; i++) {
                if (found.files[i] <= expected.files[i] && found.bytes[i] != expected.bytes[i]) {
                    blocks.add(page * Segment.PER_PAGE + (long) i * PER_BLOCK);
                }
            }
            return blocks;
        }

        /// Expects the listed sizes from now on.
        public void accept(List<StoredSegment> listed) {
            Sums sums = sums(page);
            sums.add(expected, -1);
            sums.add(sum(listed), 1);
        }

        private Sums sum(List<StoredSegment> listed) {
            Sums sums = new Sums();
            for (StoredSegment stored : listed) {
                long number = stored.segment().number();
                if (number >= firstNumber && number <= toNumber) {
                    sums.add(number, 1, stored.bytes());
                }
            }
            return sums;
        }
    }
}
