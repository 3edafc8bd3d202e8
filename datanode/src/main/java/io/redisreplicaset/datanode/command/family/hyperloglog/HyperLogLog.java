package io.redisreplicaset.datanode.command.family.hyperloglog;

import io.redisreplicaset.datanode.command.family.shared.ElementHash;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import java.util.Arrays;

/// A HyperLogLog, byte-compatible with Redis's string format. Each of its 16,384 registers holds the longest run of
/// zeros seen in an element's hash, plus one.
///
/// ```
///     header:  "HYLL" | encoding: 0 dense, 1 sparse | 3 bytes of 0 | cached estimate, 8 bytes, little-endian;
///                                                                    its highest bit marks it as stale
///     dense:   6 bits per register, least significant first
///     sparse:  runs of equal registers    00xxxxxx            x + 1 registers are 0
///                                         01xxxxxx yyyyyyyy   xy + 1 registers are 0
///                                         1xxxxxyy            y + 1 registers are x + 1
/// ```
///
/// An instance is a reusable buffer: a string is copied in and modified, and the changed range is written back. Any
/// invalid content is rejected with an [ErrorReply].
final class HyperLogLog {
    static final int HEADER_BYTES = 16;
    static final int REGISTERS = 1 << 14;
    static final int DENSE_BYTES = HEADER_BYTES + REGISTERS * 6 / 8;

    /// The maximum size of a valid HyperLogLog. The worst case is the sparse encoding with two bytes per register.
    static final int MAX_BYTES = HEADER_BYTES + 2 * REGISTERS;

    /// The maximum register value. Of the 64 hash bits, 14 select the register. The value is the number of trailing
    /// zeros in the other 50 bits, plus one.
    static final int MAX_VALUE = 64 - 14 + 1;

    static final int ENCODING_AT = 4;

    /// The offset of the 8-byte cached cardinality estimate in the header.
    static final int ESTIMATE_AT = 8;

    static final int STALE_AT = 15;

    /// Redis's seed, so that both count an element in the same register.
    private static final long HASH_SEED = 0xadc83b19L;

    private static final byte[] MAGIC = {'H', 'Y', 'L', 'L'};
    private static final byte DENSE = 0;
    private static final byte SPARSE = 1;

    private static final int MAX_RUN_OF_ZEROS = 64;
    private static final int MAX_RUN_OF_VALUES = 4;
    private static final int MAX_SPARSE_VALUE = 32;

    /// The sparse encoding is run-length encoded. After an update, this many runs are checked for equal neighbours
    /// that can be merged.
    private static final int MERGE_SCAN_RUNS = 5;

    private final byte[] bytes = new byte[MAX_BYTES + 4];
    private int length;

    /// The start of the byte range that has been modified since this HyperLogLog was loaded from its key.
    private int changedFrom;

    private int changedTo;

    // ---- Managing the byte buffer and its changed range

    /// Whether a string has a valid HyperLogLog header and length.
    ///
    /// @param header the string's first 16 bytes
    static boolean hasValidHeader(byte[] header, int length) {
        return length >= HEADER_BYTES
                && Arrays.equals(header, 0, MAGIC.length, MAGIC, 0, MAGIC.length)
                && (header[ENCODING_AT] == SPARSE || (header[ENCODING_AT] == DENSE && length == DENSE_BYTES));
    }

    /// Resets the buffer to an empty sparse HyperLogLog.
    void clear() {
        Arrays.fill(bytes, 0, HEADER_BYTES, (byte) 0);
        System.arraycopy(MAGIC, 0, bytes, 0, MAGIC.length);
        bytes[ENCODING_AT] = SPARSE;
        fill(HEADER_BYTES + putZeros(HEADER_BYTES, REGISTERS));
    }

    /// Call this after copying a stored HyperLogLog into [#bytes]. It records the length and marks nothing as modified.
    void fill(int newLength) {
        length = newLength;
        changedFrom = length;
        changedTo = HEADER_BYTES;
    }

    byte[] bytes() {
        return bytes;
    }

    int length() {
        return length;
    }

    boolean isDense() {
        return bytes[ENCODING_AT] == DENSE;
    }

    int changedFrom() {
        return changedFrom;
    }

    int changedTo() {
        // The sparse encoding may have shrunk since the change was recorded, so stop at its current length.
        return Math.min(changedTo, length);
    }

    private void changed(int from, int to) {
        changedFrom = Math.min(changedFrom, from);
        changedTo = Math.max(changedTo, to);
    }

    // ---- Estimating the cardinality, and caching the estimate

    /// Whether the cached estimate in the header is still valid.
    boolean hasEstimate() {
        return bytes[STALE_AT] >= 0;
    }

    /// The cached estimate from the header.
    long estimate() {
        long estimate = 0;
        for (int i = ESTIMATE_AT + Long.BYTES - 1; i >= ESTIMATE_AT; i--) {
            estimate = estimate << 8 | (bytes[i] & 0xff);
        }
        return estimate;
    }

    /// Recomputes the cardinality estimate and caches it in the header.
    long recomputeEstimate() {
        byte[] values = new byte[REGISTERS];
        mergeInto(values);
        long estimate = estimateOf(values);
        for (int i = 0; i < Long.BYTES; i++) {
            bytes[ESTIMATE_AT + i] = (byte) (estimate >>> (8 * i));
        }
        return estimate;
    }

    /// Estimates the cardinality from an array of register values.
    static long estimateOf(byte[] values) {
        int[] registersOfValue = new int[64];
        for (byte value : values) {
            registersOfValue[value]++;
        }
        return Cardinality.estimate(registersOfValue);
    }

    void invalidateEstimate() {
        bytes[STALE_AT] |= (byte) 0x80;
    }

    // ---- Updating registers: adding elements and merging

    /// Adds an element.
    ///
    /// @param maxSparseBytes the size above which the sparse encoding is converted to dense
    /// @return whether a register increased
    boolean add(byte[] element, int offset, int count, long maxSparseBytes) {
        long hash = ElementHash.of(element, offset, count, HASH_SEED);
        int register = (int) hash & (REGISTERS - 1);
        int value = Long.numberOfTrailingZeros(hash >>> 14 | 1L << (MAX_VALUE - 1)) + 1;
        return raise(register, value, maxSparseBytes);
    }

    /// Sets a register to `value` if that is higher than its current value.
    boolean raise(int register, int value, long maxSparseBytes) {
        return isDense() ? raiseDense(register, value) : raiseSparse(register, value, maxSparseBytes);
    }

    /// Merges this HyperLogLog into `values`, taking the maximum for each register.
    void mergeInto(byte[] values) {
        if (isDense()) {
            for (int register = 0; register < REGISTERS; register++) {
                values[register] = (byte) Math.max(values[register], dense(register));
            }
            return;
        }
        int register = 0;
        for (int at = HEADER_BYTES; at < length; at += size(at)) {
            int end = register + run(at);
            if (end > REGISTERS || at + size(at) > length) {
                throw corrupt();
            }
            byte value = (byte) value(at);
            for (; register < end; register++) {
                values[register] = (byte) Math.max(values[register], value);
            }
        }
        if (register != REGISTERS) {
            throw corrupt();
        }
    }

    /// Converts to the dense encoding, with 6 bits per register.
    void makeDense() {
        if (isDense()) {
            return;
        }
        byte[] values = new byte[REGISTERS];
        mergeInto(values);
        Arrays.fill(bytes, HEADER_BYTES, DENSE_BYTES + 1, (byte) 0);
        bytes[ENCODING_AT] = DENSE;
        length = DENSE_BYTES;
        for (int register = 0; register < REGISTERS; register++) {
            putDense(register, values[register]);
        }
    }

    // ---- Reading and writing the dense encoding

    private int dense(int register) {
        int bit = register * 6;
        int at = HEADER_BYTES + (bit >> 3);
        // Reading at + 1 is safe: the buffer has a spare byte after the last register.
        return ((bytes[at] & 0xff) | (bytes[at + 1] & 0xff) << 8) >> (bit & 7) & 63;
    }

    private void putDense(int register, int value) {
        int bit = register * 6;
        int at = HEADER_BYTES + (bit >> 3);
        int shift = bit & 7;
        int both = (bytes[at] & 0xff) | (bytes[at + 1] & 0xff) << 8;
        both = (both & ~(63 << shift)) | value << shift;
        bytes[at] = (byte) both;
        bytes[at + 1] = (byte) (both >> 8);
        changed(at, Math.min(at + 2, length));
    }

    private boolean raiseDense(int register, int value) {
        if (dense(register) >= value) {
            return false;
        }
        putDense(register, value);
        return true;
    }

    // ---- Reading and writing the sparse encoding

    private boolean isRunOfValues(int at) {
        return bytes[at] < 0;
    }

    /// The encoded size of the sparse run at this offset: 1 or 2 bytes.
    private int size(int at) {
        return (bytes[at] & 0xc0) == 0x40 ? 2 : 1;
    }

    /// The number of registers in the sparse run at this offset.
    private int run(int at) {
        if (isRunOfValues(at)) {
            return (bytes[at] & 3) + 1;
        }
        int high = bytes[at] & 0x3f;
        return (size(at) == 1 ? high : high << 8 | (bytes[at + 1] & 0xff)) + 1;
    }

    /// The register value of the sparse run at this offset.
    private int value(int at) {
        return isRunOfValues(at) ? (bytes[at] >> 2 & 31) + 1 : 0;
    }

    /// Encodes a sparse run, unless its length is 0.
    ///
    /// @return the number of bytes written
    private int putRun(int at, int value, int run) {
        if (value == 0) {
            return putZeros(at, run);
        }
        if (run > 0) {
            bytes[at] = (byte) (0x80 | (value - 1) << 2 | (run - 1));
        }
        return run > 0 ? 1 : 0;
    }

    private int putZeros(int at, int run) {
        if (run > MAX_RUN_OF_ZEROS) {
            bytes[at] = (byte) (0x40 | (run - 1) >> 8);
            bytes[at + 1] = (byte) (run - 1);
            return 2;
        }
        if (run > 0) {
            bytes[at] = (byte) (run - 1);
        }
        return run > 0 ? 1 : 0;
    }

    private static int sizeOfRun(int value, int run) {
        return run == 0 ? 0 : value == 0 && run > MAX_RUN_OF_ZEROS ? 2 : 1;
    }

    private boolean raiseSparse(int register, int value, long maxBytes) {
        int before = HEADER_BYTES;
        int at = HEADER_BYTES;
        int first = 0;
        while (at < length && first + run(at) <= register) {
            first += run(at);
            before = at;
            at += size(at);
        }
        if (at >= length || at + size(at) > length) {
            throw corrupt();
        }
        int valueBefore = value(at);
        if (valueBefore >= value) {
            return false;
        }
        int left = register - first;
        int right = first + run(at) - 1 - register;
        int growth = sizeOfRun(valueBefore, left) + 1 + sizeOfRun(valueBefore, right) - size(at);
        boolean isTooLong = growth > 0 && (length + growth > maxBytes || length + growth > MAX_BYTES);
        if (value > MAX_SPARSE_VALUE || isTooLong) {
            makeDense();
            return raiseDense(register, value);
        }
        moveRest(at + size(at), growth);
        int next = at + putRun(at, valueBefore, left);
        next += putRun(next, value, 1);
        next += putRun(next, valueBefore, right);
        changed(before, next);
        join(before);
        return true;
    }

    private void moveRest(int from, int by) {
        if (by != 0) {
            System.arraycopy(bytes, from, bytes, from + by, length - from);
            length += by;
            changed(from + Math.min(by, 0), length);
        }
    }

    /// Compacts the sparse encoding by merging adjacent runs of equal registers, starting at byte `from`. It merges
    /// exactly the runs that Redis would, so that both servers store identical bytes.
    private void join(int from) {
        int at = from;
        for (int i = 0; i < MERGE_SCAN_RUNS && at < length; i++) {
            int next = at + 1;
            boolean areAlike = next < length && isRunOfValues(at) && isRunOfValues(next) && value(at) == value(next);
            if (areAlike && run(at) + run(next) <= MAX_RUN_OF_VALUES) {
                putRun(at, value(at), run(at) + run(next));
                moveRest(next + 1, -1);
            } else {
                at += size(at);
            }
        }
    }

    /// Formats the runs of the sparse encoding as text, for PFDEBUG DECODE.
    String runs() {
        StringBuilder text = new StringBuilder();
        for (int at = HEADER_BYTES; at < length; at += size(at)) {
            text.append(text.isEmpty() ? "" : " ");
            if (isRunOfValues(at)) {
                text.append("v:").append(value(at)).append(',').append(run(at));
            } else {
                text.append(size(at) == 1 ? "z:" : "Z:").append(run(at));
            }
        }
        return text.toString();
    }

    static ErrorReply corrupt() {
        return new ErrorReply("INVALIDOBJ Corrupted HLL object detected");
    }
}
