package io.redisreplicaset.datanode.command.lists;

import static io.redisreplicaset.datanode.command.CommandFlag.READONLY;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.ErrorReply;
import io.redisreplicaset.datanode.command.Group;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.KeyUse;
import io.redisreplicaset.datanode.value.ListValue;
import java.util.Arrays;
import java.util.stream.LongStream;

/// Elements of a list that are equal to one: LPOS, and what others search for.
final class ListSearch {
    private ListSearch() {}

    static void register(CommandTable table) {
        table.add(Group.LIST
                .command("lpos", -3, "6.0.6", "Where in a list an element is.")
                .arguments("key element [RANK=rank:integer] [COUNT=num-matches:integer] [MAXLEN=len:integer]")
                .complexity("O(N)")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(ListSearch::positions));
    }

    private static boolean isEqual(byte[] element, byte[] wanted, int offset, int length) {
        return Arrays.equals(element, 0, element.length, wanted, offset, offset + length);
    }

    /// The index of the first, -1 where there is none.
    static long first(ListValue list, byte[] wanted, int offset, int length) {
        long[] found = all(list, wanted, offset, length, 1, false);
        return found.length == 0 ? -1 : found[0];
    }

    /// The indexes of the first ones, or of the last ones, in their order.
    static long[] all(ListValue list, byte[] wanted, int offset, int length, long most, boolean fromEnd) {
        LongStream.Builder found = LongStream.builder();
        long[] count = {0};
        ListValue.Visitor visitor = (index, element) -> {
            if (isEqual(element, wanted, offset, length)) {
                found.add(index);
                count[0]++;
            }
            return count[0] < most;
        };
        if (fromEnd) {
            list.forEachBackwards(visitor);
        } else {
            list.forEach(0, list.size(), visitor);
        }
        return found.build().sorted().toArray();
    }

    private static void positions(Invocation in) {
        long rank = 1;
        long most = -1;
        long looksAt = 0;
        for (int i = 3; i < in.count(); i += 2) {
            if (i + 1 == in.count()) {
                throw ErrorReply.syntax();
            }
            if (in.is(i, "rank")) {
                rank = in.whole(i + 1);
                if (rank == 0) {
                    throw new ErrorReply(
                            "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second"
                                    + " ... or use negative to start from the end of the list");
                }
            } else if (in.is(i, "count")) {
                most = in.whole(i + 1, 0, Long.MAX_VALUE, "ERR COUNT can't be negative");
            } else if (in.is(i, "maxlen")) {
                looksAt = in.whole(i + 1, 0, Long.MAX_VALUE, "ERR MAXLEN can't be negative");
            } else {
                throw ErrorReply.syntax();
            }
        }
        boolean wantsOne = most < 0;
        ListValue list = in.list(in.read(1));
        if (list == null) {
            if (wantsOne) {
                in.reply().nil();
            } else {
                in.reply().array(0);
            }
            return;
        }
        long[] found = positions(in, list, rank, wantsOne ? 1 : most, looksAt);
        if (!wantsOne) {
            in.reply().array(found.length);
            Arrays.stream(found).forEach(in.reply()::integer);
        } else if (found.length == 0) {
            in.reply().nil();
        } else {
            in.reply().integer(found[0]);
        }
    }

    /// @param rank the first that counts; below 0 from the end
    /// @param most 0 for all
    /// @param looksAt elements that are looked at, 0 for all
    private static long[] positions(Invocation in, ListValue list, long rank, long most, long looksAt) {
        byte[] wanted = in.bytes(2);
        LongStream.Builder found = LongStream.builder();
        long[] state = {rank == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(rank) - 1, 0, 0};
        ListValue.Visitor visitor = (index, element) -> {
            if (isEqual(element, wanted, 0, wanted.length)) {
                if (state[0] > 0) {
                    state[0]--;
                } else {
                    found.add(index);
                    state[1]++;
                }
            }
            return (most == 0 || state[1] < most) && ++state[2] != looksAt;
        };
        if (rank < 0) {
            list.forEachBackwards(visitor);
        } else {
            list.forEach(0, list.size(), visitor);
        }
        return found.build().toArray();
    }
}
