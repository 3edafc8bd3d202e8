package io.redisreplicaset.datanode.command.family.keys;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.slots.HashSlot;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The options of SORT.
///
/// @param count the LIMIT count; negative for all
/// @param weight the BY pattern; null to sort by the elements themselves
/// @param getPatterns the GET patterns; empty to return the elements themselves
/// @param targetAt the argument index of the STORE key; 0 for none
record SortOptions(
        boolean descends,
        boolean isAlphabetic,
        long from,
        long count,
        @Nullable SortPattern weight,
        List<SortPattern> getPatterns,
        int targetAt) {
    static SortOptions parse(Invocation in, boolean mayStore) {
        boolean descends = false;
        boolean isAlphabetic = false;
        long from = 0;
        long count = -1;
        SortPattern weight = null;
        List<SortPattern> getPatterns = new ArrayList<>();
        int targetAt = 0;
        for (int i = 2; i < in.count(); i++) {
            int left = in.count() - i - 1;
            if (in.is(i, "asc")) {
                descends = false;
            } else if (in.is(i, "desc")) {
                descends = true;
            } else if (in.is(i, "alpha")) {
                isAlphabetic = true;
            } else if (in.is(i, "limit") && left >= 2) {
                from = in.longArgument(++i);
                count = in.longArgument(++i);
            } else if (in.is(i, "by") && left >= 1) {
                weight = SortPattern.of(in.bytes(++i));
                if (weight.hasStar()) {
                    requireSameSlot(in, "BY", weight);
                    requireEveryKey(in, "BY");
                }
            } else if (in.is(i, "get") && left >= 1) {
                getPatterns.add(SortPattern.of(in.bytes(++i)));
                requireSameSlot(in, "GET", getPatterns.getLast());
                requireEveryKey(in, "GET");
            } else if (mayStore && in.is(i, "store") && left >= 1) {
                targetAt = ++i;
            } else {
                throw ErrorReply.syntax();
            }
        }
        return new SortOptions(
                descends, isAlphabetic, Math.max(0, from), count, weight, List.copyOf(getPatterns), targetAt);
    }

    private static void requireSameSlot(Invocation in, String option, SortPattern pattern) {
        ClusterState cluster = in.node().cluster();
        if (cluster.isEnabled() && !pattern.staysInSlot(HashSlot.of(in.bytes(1)))) {
            cluster.requireSingleShard(
                    in.client(),
                    "ERR " + option + " option of SORT denied in Cluster mode when keys formed by the pattern may be"
                            + " in different slots.");
        }
    }

    /// BY and GET patterns need ACL read access to all keys, because their keys are not known in advance.
    private static void requireEveryKey(Invocation in, String option) {
        if (!in.node().access().readsEveryKey(in)) {
            throw new ErrorReply("ERR " + option + " option of SORT denied due to insufficient ACL permissions.");
        }
    }

    /// Whether sorting is skipped because the BY pattern has no `*`.
    boolean keepsOrder() {
        return weight != null && !weight.hasStar();
    }

    /// The exclusive end index of the LIMIT range in a collection of this size.
    long end(long size) {
        return count < 0 || count >= size - from ? size : from + count;
    }
}
