package io.redisreplicaset.datanode.command.family.bits;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredString;

/// BITCOUNT and BITPOS, in a whole string or in a part of it.
///
/// Unlike in Redis 7.4, a missing key gets its reply even if the range is invalid, as it did in Redis 7.0.
final class BitSearch {
    private BitSearch() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.BITMAP, "bitcount", -2, "2.6.0", "Counts the 1 bits in a string.")
                .arguments("key [range(start:integer [end-unit-block(end:integer [unit(BYTE|BIT)@7.0.0])])]")
                .complexity("O(N)")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(BitSearch::count));
        table.add(define(
                        CommandGroup.BITMAP,
                        "bitpos",
                        -3,
                        "2.8.7",
                        "Returns the offset of the first 1 or 0 bit in a string.")
                .arguments("""
                        key bit:integer [range(start:integer [end-unit-block(end:integer [unit(BYTE|
                        BIT)@7.0.0])])]
                        """)
                .complexity("O(N)")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(BitSearch::find));
    }

    /// An inclusive range of bit offsets.
    private record BitRange(long first, long last) {
        boolean isEmpty() {
            return first > last;
        }

        /// Converts a request's offsets to a range of bits within the string.
        ///
        /// @param start the start offset; negative counts from the end
        /// @param isInBits whether `start` and `end` are bit offsets instead of byte offsets
        static BitRange of(long start, long end, int length, boolean isInBits) {
            long places = isInBits ? 8L * length : length;
            long first = Math.max(0, start < 0 ? places + start : start);
            long last = Math.min(places - 1, Math.max(0, end < 0 ? places + end : end));
            boolean isInBytes = !isInBits && first <= last;
            return isInBytes ? new BitRange(8 * first, 8 * last + 7) : new BitRange(first, last);
        }
    }

    private static boolean isInBits(Invocation in, int index) {
        if (index >= in.count() || in.is(index, "byte")) {
            return false;
        }
        if (in.is(index, "bit")) {
            return true;
        }
        throw ErrorReply.syntax();
    }

    private static void count(Invocation in) {
        StoredString value = Invocation.string(in.lookupRead(1));
        if (value == null) {
            in.reply().integer(0);
            return;
        }
        if (in.count() > 5) {
            throw ErrorReply.syntax();
        }
        long start = in.count() == 2 ? 0 : in.longArgument(2);
        long end = in.count() <= 3 ? -1 : in.longArgument(3);
        if (start < 0 && end < 0 && start > end) {
            in.reply().integer(0);
            return;
        }
        BitRange range = BitRange.of(start, end, value.length(), isInBits(in, 4));
        in.reply().integer(range.isEmpty() ? 0 : new BitParts(value).count(range.first, range.last));
    }

    private static void find(Invocation in) {
        long bit = in.longArgument(2);
        if (bit != 0 && bit != 1) {
            throw new ErrorReply("ERR The bit argument must be 1 or 0.");
        }
        boolean isSet = bit == 1;
        StoredString value = Invocation.string(in.lookupRead(1));
        if (value == null) {
            in.reply().integer(isSet ? -1 : 0);
            return;
        }
        if (in.count() > 6) {
            throw ErrorReply.syntax();
        }
        long start = in.count() == 3 ? 0 : in.longArgument(3);
        boolean isInBits = isInBits(in, 5);
        boolean hasEnd = in.count() >= 5;
        long end = hasEnd ? in.longArgument(4) : -1;
        BitRange range = BitRange.of(start, end, value.length(), isInBits);
        if (range.isEmpty()) {
            in.reply().integer(-1);
            return;
        }
        long found = new BitParts(value).find(isSet, range.first, range.last);
        // Without an explicit end, the string counts as padded with zero bits.
        in.reply().integer(found < 0 && !isSet && !hasEnd ? 8L * value.length() : found);
    }
}
