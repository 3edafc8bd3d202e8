package io.redisreplicaset.datanode.command.stats;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// The keys with the largest sums of some weight, in fixed memory. Adding a weight allocates nothing.
///
/// A key's hash selects a bucket, and each bucket runs the Space-Saving algorithm of Metwally, Agrawal and El Abbadi: a
/// new key replaces the lightest one and inherits its rank. A key with more than 1/16 of its bucket's weight is
/// therefore never lost. The reported weight omits the inherited part, so it is never too high.
public final class HeavyKeys {
    /// A longer name is reported as this many bytes and `...`. Its length and hash still tell it from other keys.
    public static final int MAX_NAME_BYTES = 256;

    private static final byte[] CUT_MARK = "...".getBytes(StandardCharsets.US_ASCII);
    private static final int BUCKETS = 64;
    private static final int BUCKET_KEYS = 16;
    private static final int KEYS = BUCKETS * BUCKET_KEYS;

    /// The heap that one instance takes.
    static final long BYTES = (long) KEYS * (MAX_NAME_BYTES + 2 * Long.BYTES + 2 * Integer.BYTES);

    /// A key and the sum of its weights.
    public static final class Entry {
        private final byte[] name;
        private final long weight;

        private Entry(byte[] name, long weight) {
            this.name = name;
            this.weight = weight;
        }

        public byte[] name() {
            return name;
        }

        public long weight() {
            return weight;
        }
    }

    private final byte[] names = new byte[KEYS * MAX_NAME_BYTES];
    private final int[] lengths = new int[KEYS];
    private final int[] hashes = new int[KEYS];
    private final long[] weights = new long[KEYS];

    /// The weight plus the rank of the replaced key.
    private final long[] ranks = new long[KEYS];

    private long total;

    void add(int hash, byte[] key, int offset, int length, long weight) {
        if (weight == 0) {
            return;
        }
        total += weight;
        int first = (hash & (BUCKETS - 1)) * BUCKET_KEYS;
        int kept = Math.min(length, MAX_NAME_BYTES);
        int lightest = first;
        for (int at = first; at < first + BUCKET_KEYS; at++) {
            int name = at * MAX_NAME_BYTES;
            if (hashes[at] == hash
                    && lengths[at] == length
                    && Arrays.equals(names, name, name + kept, key, offset, offset + kept)) {
                weights[at] += weight;
                ranks[at] += weight;
                return;
            }
            lightest = ranks[at] < ranks[lightest] ? at : lightest;
        }
        System.arraycopy(key, offset, names, lightest * MAX_NAME_BYTES, kept);
        hashes[lightest] = hash;
        lengths[lightest] = length;
        weights[lightest] = weight;
        ranks[lightest] += weight;
    }

    /// The sum over all keys, including those that were replaced.
    public long total() {
        return total;
    }

    /// Up to `count` keys, heaviest first.
    public List<Entry> heaviest(int count) {
        return IntStream.range(0, KEYS)
                .filter(at -> weights[at] > 0)
                .boxed()
                .sorted(Comparator.comparingLong(at -> -weights[at]))
                .limit(count)
                .map(at -> new Entry(nameAt(at), weights[at]))
                .toList();
    }

    private byte[] nameAt(int at) {
        int kept = Math.min(lengths[at], MAX_NAME_BYTES);
        int mark = kept < lengths[at] ? CUT_MARK.length : 0;
        byte[] name = new byte[kept + mark];
        System.arraycopy(names, at * MAX_NAME_BYTES, name, 0, kept);
        System.arraycopy(CUT_MARK, 0, name, kept, mark);
        return name;
    }
}
