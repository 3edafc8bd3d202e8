package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.ListpackReader;
import io.redisreplicaset.datanode.structure.TreeIterator;
import java.util.Iterator;
import java.util.NoSuchElementException;

/// Iterates over the listpacks of a large list, in live or snapshot data. The list must not change meanwhile.
public final class ListNodeIterator implements Iterator<StoredBytes> {
    private final DataReader data;
    private final TreeIterator nodes;
    private boolean hasNext;

    /// @param root the off-heap reference of a value with [Encoding#LIST]
    public ListNodeIterator(DataReader data, int root) {
        this.data = data;
        this.nodes = CountedBTree.iterator(data, root);
        this.hasNext = nodes.next();
    }

    @Override
    public boolean hasNext() {
        return hasNext;
    }

    @Override
    public StoredBytes next() {
        if (!hasNext) {
            throw new NoSuchElementException();
        }
        ListpackReader listpack = new ListpackReader(data, nodes.record(), nodes.number());
        hasNext = nodes.next();
        return new StoredBytes.InMemory(data, listpack.start(), listpack.length());
    }
}
