package io.redisreplicaset.datanode.command.family.bits;

import org.jspecify.annotations.Nullable;

/// A BITFIELD integer type: signed with 1 to 64 bits, or unsigned with 1 to 63.
record BitField(boolean isSigned, int bits) {
    /// The OVERFLOW mode, for results that do not fit the field.
    enum Overflow {
        /// Wraps around, keeping the low bits.
        WRAP,
        /// Saturates at the field's minimum or maximum.
        SAT,
        /// On overflow the field is left unchanged, and the operation returns null.
        FAIL
    }

    private long max() {
        return isSigned ? (1L << (bits - 1)) - 1 : -1L >>> (64 - bits);
    }

    private long min() {
        return isSigned ? -max() - 1 : 0;
    }

    /// Reads the field's value.
    ///
    /// @param window the 9 bytes that contain the field
    /// @param first the field's bit offset in the window, from 0 to 7
    long read(byte[] window, int first) {
        long number = 0;
        for (int bit = first; bit < first + bits; bit++) {
            number = number << 1 | (window[bit >> 3] >> (7 - (bit & 7)) & 1);
        }
        return wrapped(number);
    }

    void write(byte[] window, int first, long number) {
        for (int i = 0; i < bits; i++) {
            int bit = first + i;
            int mask = 0x80 >> (bit & 7);
            boolean isSet = (number >> (bits - 1 - i) & 1) != 0;
            window[bit >> 3] = (byte) (isSet ? window[bit >> 3] | mask : window[bit >> 3] & ~mask);
        }
    }

    private long wrapped(long number) {
        int above = 64 - bits;
        return isSigned ? number << above >> above : number << above >>> above;
    }

    /// Adds `added` to `number`, and applies the OVERFLOW mode if the sum does not fit the field. BITFIELD SET adds
    /// 0, just to apply the mode to its new value.
    ///
    /// @param number must fit the field, unless `added` is 0. In an unsigned field, a negative number counts as too
    ///     large
    /// @return the field's new value; null on overflow in FAIL mode
    @Nullable
    Long sum(long number, long added, Overflow overflow) {
        boolean isAbove = isSigned ? isAbove(number, added) : number < 0 || added > max() - number;
        boolean isBelow = !isAbove && (isSigned ? isBelow(number, added) : number + added < 0);
        if (!isAbove && !isBelow) {
            return number + added;
        }
        return switch (overflow) {
            case WRAP -> wrapped(number + added);
            case SAT -> isAbove ? max() : min();
            case FAIL -> null;
        };
    }

    /// Whether `number + added` exceeds the maximum of a signed field.
    ///
    /// A very negative `number` also counts as too large, because `max() - number` overflows. Redis has the same
    /// bug. It is kept so that replication to or from Redis gives identical data.
    private boolean isAbove(long number, long added) {
        boolean isPossible = bits < 64 || (number >= 0 && added > 0);
        return number > max() || (isPossible && added > max() - number);
    }

    private boolean isBelow(long number, long added) {
        boolean isPossible = bits < 64 || (number < 0 && added < 0);
        return number < min() || (isPossible && added < min() - number);
    }
}
