package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamNode;
import java.util.Iterator;

/// Estimates the `radix-tree-nodes` field of XINFO STREAM. Redis indexes a stream's listpacks by ID in a radix tree,
/// whose size indicates memory use. This class computes how many nodes that tree would have.
///
/// It counts one leaf per listpack, one node wherever IDs diverge, and one per run of bytes that IDs share.
final class RadixTreeShape {
    private static final int ID_BYTES = 16;

    /// The estimate examines at most this many of a stream's listpacks. For a longer stream, the result is scaled up.
    private static final int MAX_SAMPLED_NODES = 4096;

    /// A stack of the radix tree's branch points on the path to the current stream ID, root first. Each is the byte
    /// position at which an earlier ID differs from the current one.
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

    /// Counts the radix tree nodes that belong to a single stream ID: its leaf, plus one node for any bytes after
    /// `fork`. `fork` is the byte position of the last branch on the path to that ID.
    private void leaf(int fork) {
        nodes += 1 + (ID_BYTES > fork + 1 ? 1 : 0);
    }

    /// Records a radix tree branch at byte `at`, where the next stream ID first differs from the current one. IDs
    /// arrive in sorted order, so all deeper branches are now complete and are added to the node count.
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
