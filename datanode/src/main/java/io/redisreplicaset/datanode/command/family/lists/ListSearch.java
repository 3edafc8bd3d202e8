package io.redisreplicaset.datanode.command.family.lists;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.value.ListValue;
import java.util.Arrays;
import java.util.function.Predicate;

/// Searches a list by value, for LPOS, LREM and LINSERT.
final class ListSearch {
    /// LREM removes matches in batches of this size, because millions of indexes would fill the heap.
    private static final int BATCH_SIZE = 256;

    private ListSearch() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.LIST, "lpos", -3, "6.0.6", "Finds the positions of a value in a list.")
                .arguments("key element [RANK=rank:integer] [COUNT=num-matches:integer] [MAXLEN=len:integer]")
                .complexity("O(N)")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(ListSearch::positions));
    }

    private static boolean isEqual(byte[] element, byte[] wanted, int offset, int length) {
        return Arrays.equals(element, 0, element.length, wanted, offset, offset + length);
    }

    /// The index of the first matching element; -1 if there is none.
    static long first(ListValue list, byte[] wanted, int offset, int length) {
        long[] found = new long[1];
        return find(list, 0, element -> isEqual(element, wanted, offset, length), found, 1) == 0 ? -1 : found[0];
    }

    /// Removes up to `max` matching elements, counted from the head or the tail.
    ///
    /// @return the number of elements removed
    static long remove(ListValue list, byte[] wanted, int offset, int length, long max, boolean fromEnd) {
        Predicate<byte[]> isWanted = element -> isEqual(element, wanted, offset, length);
        long[] found = new long[(int) Math.min(max, BATCH_SIZE)];
        long from = fromEnd ? firstOfLast(list, isWanted, max) : 0;
        long removed = 0;
        while (removed < max && from < list.size()) {
            int asked = (int) Math.min(found.length, max - removed);
            int count = find(list, from, isWanted, found, asked);
            removeAt(list, found, count);
            removed += count;
            from = count < asked ? list.size() : found[count - 1] + 1 - count;
        }
        return removed;
    }

    /// Finds up to `max` matching elements, starting at index `from`.
    ///
    /// @param found receives the indexes of the next matches
    /// @return the number of matches found
    private static int find(ListValue list, long from, Predicate<byte[]> isWanted, long[] found, int max) {
        int[] count = {0};
        list.forEach(from, list.size(), (index, element) -> {
            if (isWanted.test(element)) {
                found[count[0]++] = index;
            }
            return count[0] < max;
        });
        return count[0];
    }

    /// Searches backwards from the tail for up to `max` matching elements, and returns the lowest index found.
    /// Returns the list's length if nothing matches.
    private static long firstOfLast(ListValue list, Predicate<byte[]> isWanted, long max) {
        long[] first = {list.size()};
        long[] count = {0};
        list.forEachBackwards((index, element) -> {
            if (isWanted.test(element)) {
                first[0] = index;
                count[0]++;
            }
            return count[0] < max;
        });
        return first[0];
    }

    /// Removes back to front, so that the remaining indexes stay valid. Adjacent elements are removed as one range.
    private static void removeAt(ListValue list, long[] indexes, int count) {
        int end = count;
        for (int i = count - 1; i >= 0; i--) {
            if (i == 0 || indexes[i - 1] + 1 != indexes[i]) {
                list.remove(indexes[i], end - i);
                end = i;
            }
        }
    }

    private static void positions(Invocation in) {
        long rank = 1;
        long max = -1;
        long maxLength = 0;
        for (int i = 3; i < in.count(); i += 2) {
            if (i + 1 == in.count()) {
                throw ErrorReply.syntax();
            }
            if (in.is(i, "rank")) {
                rank = in.longArgument(i + 1);
                if (rank == 0) {
                    throw new ErrorReply(
                            "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second"
                                    + " ... or use negative to start from the end of the list");
                }
            } else if (in.is(i, "count")) {
                max = in.longArgument(i + 1, 0, Long.MAX_VALUE, "ERR COUNT can't be negative");
            } else if (in.is(i, "maxlen")) {
                maxLength = in.longArgument(i + 1, 0, Long.MAX_VALUE, "ERR MAXLEN can't be negative");
            } else {
                throw ErrorReply.syntax();
            }
        }
        boolean wantsOne = max < 0;
        ListValue list = in.list(in.lookupRead(1));
        if (list == null) {
            if (wantsOne) {
                in.reply().nil();
            } else {
                in.reply().array(0);
            }
            return;
        }
        int mark = in.reply().length();
        long count = replyPositions(in, list, rank, wantsOne ? 1 : max, maxLength);
        if (!wantsOne) {
            in.reply().insertArrayHeader(mark, (int) count);
        } else if (count == 0) {
            in.reply().nil();
        }
    }

    /// Writes the positions of the matching elements to the LPOS reply.
    ///
    /// @param rank the RANK of the first match to return; negative searches from the tail
    /// @param max the maximum number of matches; 0 for all
    /// @param maxLength MAXLEN, the number of elements to compare; 0 for all
    /// @return the number of positions written
    private static long replyPositions(Invocation in, ListValue list, long rank, long max, long maxLength) {
        byte[] wanted = in.bytes(2);
        long[] state = {rank == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(rank) - 1, 0, 0};
        ListValue.Visitor visitor = (index, element) -> {
            if (isEqual(element, wanted, 0, wanted.length)) {
                if (state[0] > 0) {
                    state[0]--;
                } else {
                    in.reply().integer(index);
                    state[1]++;
                }
            }
            return (max == 0 || state[1] < max) && ++state[2] != maxLength;
        };
        if (rank < 0) {
            list.forEachBackwards(visitor);
        } else {
            list.forEach(0, list.size(), visitor);
        }
        return state[1];
    }
}
