package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.InvalidValueException;
import java.util.Optional;

/// The fixed parameters of a sub-filter.
///
/// @param bitsPerItem only stored, because Redis checks `hashes` against it
/// @param bytes the size of the bitmap
record Shape(long capacity, double errorRate, double bitsPerItem, int hashes, long bytes) {
    /// Each sub-filter halves the error rate, which can be done this often before a double is 0.
    static final int MAX_HALVINGS = 1075;

    /// A bitmap is one string field in an RDB.
    static final long MAX_BYTES = FieldSink.MAX_STRING_BYTES;

    /// Beyond that of any bitmap, and so low that sums of capacities and of sizes do not overflow.
    private static final long MAX_CAPACITY = 1L << 44;

    // Redis's constants, with its number of digits. More digits would change the size of some bitmaps.
    private static final double LN_2 = 0.693147180559945;
    private static final double LN_2_SQUARED = 0.480453013918201;

    /// Sizes a new sub-filter. `StrictMath` gives every member the same result, whatever its processor.
    ///
    /// @return empty if the error rate or the capacity is 0. The size may exceed [#MAX_BYTES]
    static Optional<Shape> of(long capacity, double errorRate) {
        if (capacity == 0 || errorRate == 0) {
            return Optional.empty();
        }
        double bitsPerItem = -StrictMath.log(errorRate) / LN_2_SQUARED;
        long bits = Math.max(1, (long) ((double) capacity * bitsPerItem));
        long bytes = Math.ceilDiv(bits, Long.SIZE) * Long.BYTES;
        return Optional.of(new Shape(capacity, errorRate, bitsPerItem, (int) hashesFor(bitsPerItem), bytes));
    }

    /// Checks the parameters of a saved sub-filter.
    ///
    /// @param exponent not 0 in the filters of RedisBloom 1.x and 2.0, whose sizes are powers of two
    /// @throws InvalidValueException they are inconsistent, or beyond what Redis can create
    static Shape checked(long capacity, double errorRate, double bitsPerItem, long hashes, long bits, long exponent) {
        require(exponent == 0, "a size exponent of 0", "size exponent", exponent);
        require(
                capacity >= 1 && capacity <= MAX_CAPACITY,
                "a capacity from 1 to " + MAX_CAPACITY,
                "capacity",
                capacity);
        if (!(errorRate > 0 && errorRate < 1)) {
            throw new InvalidValueException("an error rate between 0 and 1", "error rate " + errorRate);
        }
        require(hashes >= 1 && hashes <= MAX_HALVINGS, "1 to " + MAX_HALVINGS + " hashes", "hash count", hashes);
        require(hashes == hashesFor(bitsPerItem), "the number of hashes for its bits per item", "hash count", hashes);
        require(
                bits > 0 && bits % Byte.SIZE == 0 && bits / Byte.SIZE <= MAX_BYTES,
                "a number of bits that fills 1 to " + MAX_BYTES + " whole bytes",
                "bit count",
                bits);
        return new Shape(capacity, errorRate, bitsPerItem, (int) hashes, bits / Byte.SIZE);
    }

    /// @throws InvalidValueException unless `holds`
    static void require(boolean holds, String expected, String field, long found) {
        if (!holds) {
            throw new InvalidValueException(expected, field + " " + Long.toUnsignedString(found));
        }
    }

    private static long hashesFor(double bitsPerItem) {
        return (long) Math.ceil(LN_2 * bitsPerItem);
    }

    long bits() {
        return bytes * Byte.SIZE;
    }

    /// The shape of the sub-filter that follows this one; empty if there can be none.
    Optional<Shape> next(long expansion) {
        boolean overflows = expansion > MAX_CAPACITY / capacity;
        return overflows ? Optional.empty() : of(capacity * expansion, errorRate / 2);
    }
}
