package io.redisreplicaset.datanode.value;

import java.util.Iterator;
import java.util.function.Function;

/// The trimming options of XTRIM and XADD: by MAXLEN or by MINID.
///
/// @param max MAXLEN; negative for no length limit
/// @param min MINID, the lowest id to keep
/// @param isApproximate `~`: remove only whole stream nodes, which is cheaper but may keep extra entries
/// @param limit the maximum number of entries to remove; 0 for no limit
public record StreamTrim(long max, StreamId min, boolean isApproximate, long limit) {
    private static final long ANY = -1;

    /// The caller's decision on an entry that [StreamValue#planTrim] offers.
    public enum Verdict {
        REMOVE,
        KEEP,
        STOP
    }

    public static StreamTrim toLength(long max, boolean isApproximate, long limit) {
        return new StreamTrim(max, StreamId.FIRST, isApproximate, limit);
    }

    public static StreamTrim toId(StreamId min, boolean isApproximate, long limit) {
        return new StreamTrim(ANY, min, isApproximate, limit);
    }

    public boolean isByLength() {
        return max != ANY;
    }

    /// Whether a stream with `length` entries is already within MAXLEN. Always false when trimming by MINID.
    boolean isShort(long length) {
        return isByLength() && length <= max;
    }

    /// Whether the stream's first node is trimmed entirely, given the stream's current length.
    boolean takesAll(StreamNode node, long length) {
        if (isByLength()) {
            return length - node.liveCount() >= max;
        }
        int last = node.last();
        return last == 0 || node.id(last).isBefore(min);
    }

    /// Whether trimming stops at the entry `id`, when that is the oldest of the `length` entries left in the stream.
    boolean keeps(StreamId id, long length) {
        return isByLength() ? length <= max : !id.isBefore(min);
    }

    void plan(StreamReader stream, Function<StreamId, Verdict> judge) {
        StreamEntries entries = stream.entries();
        Iterator<StreamNode> nodes = stream.nodes();
        long length = stream.length();
        boolean continues = true;
        while (continues && nodes.hasNext()) {
            StreamNode node = nodes.next();
            if (limit > 0 && stream.length() - length + node.liveCount() > limit) {
                return;
            }
            // As in Redis, go on to the next stream node only if all of this one is beyond MAXLEN or MINID.
            continues = takesAll(node, length);
            for (long left = node.liveCount(); left > 0 && entries.next(); left--) {
                Verdict verdict = keeps(entries.id(), length) ? Verdict.STOP : judge.apply(entries.id());
                if (verdict == Verdict.STOP) {
                    return;
                }
                length -= verdict == Verdict.REMOVE ? 1 : 0;
            }
        }
    }
}
