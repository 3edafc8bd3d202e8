package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.TreeIterator;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Iterates over the entries of an off-heap [OptionalTree] in sorted order. Works on both live data and a snapshot. The
/// tree must not change during the iteration.
final class RecordIterator<T> implements Iterator<T> {
    private final @Nullable TreeIterator iterator;
    private final IntFunction<T> viewOf;
    private boolean hasNext;

    /// @param tree the tree's reference; 0 for an empty tree
    /// @param viewOf maps a record reference to the object to return
    RecordIterator(DataReader data, int tree, IntFunction<T> viewOf) {
        this.iterator = tree == 0 ? null : CountedBTree.iterator(data, tree);
        this.viewOf = viewOf;
        this.hasNext = iterator != null && iterator.next();
    }

    @Override
    public boolean hasNext() {
        return hasNext;
    }

    @Override
    public T next() {
        if (iterator == null || !hasNext) {
            throw new NoSuchElementException();
        }
        T view = viewOf.apply(iterator.record());
        hasNext = iterator.next();
        return view;
    }

    /// The number of entries in an off-heap tree. A reference of 0 means an empty tree.
    static long size(DataReader data, int tree) {
        return tree == 0 ? 0 : CountedBTree.iterator(data, tree).size();
    }
}
