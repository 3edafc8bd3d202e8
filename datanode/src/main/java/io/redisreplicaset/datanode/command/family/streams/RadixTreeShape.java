package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamNode;
import java.util.Iterator;

/// Estimates XINFO's `radix-tree-nodes`: the size of the radix tree that Redis would use for this stream, which
/// indicates its memory use there. Counts a leaf per stream node, a node wherever IDs diverge, and one per shared run
/// of bytes.
final class RadixTreeShape {
    private static final int ID_BYTES = 16;

    /// The number of stream nodes examined; the result is extrapolated for longer streams.
    private static final int MAX_SAMPLED_NODES = 4096;

    /// The open branch nodes of the simulated radix tree: a stack of the byte positions at which earlier stream IDs
    /// diverge from the current one, lowest first.
    private final int[] forks = new int[ID_BYTES + 1];

    private int depth;
    private long nodes;

    private RadixTreeShape() {}

    static long nodes(Iterator<StreamNode> streamNodes, long count) {
        if (count == 0) {
            return 1;
        }
        RadixTreeShape shape = new RadixTreeShape();
        StreamId before = streamNodes.next().base();
        int fork = -1;
        int seen = 1;
        while (streamNodes.hasNext() && seen < MAX_SAMPLED_NODES) {
            StreamId next = streamNodes.next().base();
            int common = commonBytes(before, next);
            shape.leaf(Math.max(fork, common));
            shape.branch(common);
            fork = common;
            before = next;
            seen++;
        }
        shape.leaf(fork);
        shape.branch(-1);
        return shape.nodes * count / seen;
    }

    private static int commonBytes(StreamId one, StreamId other) {
        long millis = one.millis() ^ other.millis();
        return millis != 0
                ? Long.numberOfLeadingZeros(millis) / Byte.SIZE
                : Long.BYTES + Long.numberOfLeadingZeros(one.sequence() ^ other.sequence()) / Byte.SIZE;
    }

    /// Counts the radix tree nodes for one stream ID that branches off at byte position `fork`: a leaf, plus a
    /// compressed node if the ID has more bytes.
    private void leaf(int fork) {
        nodes += 1 + (ID_BYTES > fork + 1 ? 1 : 0);
    }

    /// Records that the next stream ID first differs from the current one at byte `at`. IDs are sorted, so radix
    /// tree branches below that byte get no more children, and their nodes are counted now.
    private void branch(int at) {
        while (depth > 0 && forks[depth - 1] > at) {
            int done = forks[--depth];
            int above = Math.max(at, depth == 0 ? -1 : forks[depth - 1]);
            nodes += 1 + (done > above + 1 ? 1 : 0);
        }
        if (at >= 0 && (depth == 0 || forks[depth - 1] < at)) {
            forks[depth++] = at;
        }
    }
}
