package io.redisreplicaset.datanode.value;

import java.util.Arrays;

/// One end of a range in a sorted set, such as the min or max of ZRANGEBYSCORE. It is a position between members:
/// [#isAfter] is true for every member before it.
public sealed interface RangeBound {
    boolean isAfter(double score, byte[] member);

    /// A range bound given by a score.
    ///
    /// @param isAfterEqual whether the bound lies after the members with this score, rather than before them
    record OfScore(double score, boolean isAfterEqual) implements RangeBound {
        @Override
        public boolean isAfter(double other, byte[] member) {
            return other < score || (isAfterEqual && other == score);
        }
    }

    /// A lexicographic bound, for a sorted set whose scores are all equal.
    ///
    /// @param isAfterEqual whether the bound lies after this member, rather than before it
    @SuppressWarnings("ArrayRecordComponent") // never compared with equals
    record OfMember(byte[] member, boolean isAfterEqual) implements RangeBound {
        @Override
        public boolean isAfter(double score, byte[] other) {
            int order = Arrays.compareUnsigned(other, member);
            return order < 0 || (isAfterEqual && order == 0);
        }
    }

    /// An unlimited bound: after all members if `isLast`, otherwise before them.
    record AtEnd(boolean isLast) implements RangeBound {
        @Override
        public boolean isAfter(double score, byte[] member) {
            return isLast;
        }
    }
}
