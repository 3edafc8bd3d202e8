package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.Listpack;
import io.redisreplicaset.datanode.structure.TreeAppender;
import io.redisreplicaset.datanode.structure.TreeCursor;
import io.redisreplicaset.datanode.structure.TreeEnd;
import io.redisreplicaset.datanode.structure.TreeIterator;
import java.util.function.ObjIntConsumer;

/// A Redis list. A small list is one listpack, and a large one is a tree of listpacks indexed by position.
///
/// In a long list, the head listpack keeps free space before its first element, so LPUSH moves no data. The tree stores
/// the size of that space ([Listpack#gap]) with each listpack.
public final class ListValue extends CollectionValue {
    private static final int MAX_LENT_BYTES = 256;

    /// The maximum listpack overhead per element, in bytes.
    private static final int ELEMENT_OVERHEAD = 11;

    /// Once a list has about this many listpacks, a new head or tail listpack is preallocated at full size. The
    /// unused space is then at most 1/16 of the list.
    private static final int LONG_LIST_LISTPACKS = 16;

    /// Receives list elements.
    @FunctionalInterface
    public interface Visitor {
        /// Visits one list element, and returns true to continue or false to stop.
        boolean element(long index, byte[] element);
    }

    ListValue(ValueParts parts, Encoding encoding, int root, Holder holder) {
        super(parts, encoding, root, holder);
    }

    public static ListValue create(ValueParts parts) {
        int listpack = Listpack.create(parts.memory()).reference();
        return new ListValue(parts, Encoding.SHORT_LIST, listpack, Holder.DETACHED);
    }

    private boolean isListpack() {
        return encoding() == Encoding.SHORT_LIST;
    }

    private Listpack listpack() {
        return new Listpack(memory, root());
    }

    private Listpack listpack(TreeCursor cursor) {
        return new Listpack(memory, cursor.record(), cursor.number());
    }

    private static void updateEntry(TreeCursor cursor, Listpack changed) {
        cursor.replace(changed.gap(), changed.reference(), changed.size());
    }

    private CountedBTree tree() {
        return new CountedBTree(memory, root());
    }

    @Override
    public long size() {
        return isListpack() ? listpack().size() : CountedBTree.size(memory, root());
    }

    /// Whether a small list remains one with another element. As in Redis, the element's overhead does not count.
    private boolean staysListpack(Listpack listpack, int length) {
        return parts.limits().packsInList(listpack.size() + 1L, (long) listpack.length() + length);
    }

    private boolean hasSpace(Listpack listpack, int length) {
        EncodingLimits limits = parts.limits();
        return !limits.isAloneInList(length)
                && limits.packsInList(listpack.size() + 1L, (long) listpack.length() + length + ELEMENT_OVERHEAD);
    }

    // ---- Pushing and inserting list elements

    public void addFirst(byte[] element, int offset, int length) {
        insert(0, element, offset, length);
    }

    public void addLast(byte[] element, int offset, int length) {
        insert(size(), element, offset, length);
    }

    public void addLast(byte[] element) {
        addLast(element, 0, element.length);
    }

    /// Inserts an element before `index`, or appends it if `index` equals the size.
    public void insert(long index, byte[] element, int offset, int length) {
        if (isListpack()) {
            Listpack listpack = listpack();
            if (staysListpack(listpack, length)) {
                listpack.insertBefore(index == listpack.size() ? 0 : listpack.at((int) index), element, offset, length);
                updateRoot(Encoding.SHORT_LIST, listpack.reference());
                return;
            }
            becomeTree();
        }
        long size = size();
        if (size > 0 && (index == 0 || index == size)) {
            push(index == 0 ? TreeEnd.FIRST : TreeEnd.LAST, element, offset, length);
        } else {
            insertIntoTree(tree(), index, element, offset, length);
        }
    }

    private void push(TreeEnd end, byte[] element, int offset, int length) {
        Listpack listpack = end.listpack(memory, root());
        if (!hasSpace(listpack, length)) {
            pushIntoNewListpack(end, element, offset, length);
            return;
        }
        int before = listpack.reference();
        if (end == TreeEnd.FIRST) {
            listpack.prepend(element, offset, length);
        } else {
            listpack.insertBefore(0, element, offset, length);
        }
        end.afterPush(memory, root(), before, listpack);
    }

    /// Starts a new head or tail listpack, and shrinks its full neighbor to fit. In a long list the new one is
    /// preallocated at the neighbor's size, since growing from empty would reallocate it about 40 times.
    private void pushIntoNewListpack(TreeEnd end, byte[] element, int offset, int length) {
        TreeCursor cursor = tree().at(end == TreeEnd.FIRST ? 0 : size() - 1);
        Listpack full = listpack(cursor);
        full.fit();
        updateEntry(cursor, full);
        // In a long list, allocate the new listpack as large as the one that just filled up. Skip this if that one
        // holds a single element, which could be huge.
        boolean preallocates = full.size() > 1 && size() >= (long) LONG_LIST_LISTPACKS * full.size();
        int capacityBytes = preallocates ? full.length() : 0;
        if (end == TreeEnd.FIRST) {
            Listpack listpack = Listpack.createForPrepend(memory, capacityBytes);
            listpack.prepend(element, offset, length);
            cursor.insertBefore(listpack.gap(), listpack.reference(), 1);
        } else {
            Listpack listpack = Listpack.create(memory, capacityBytes);
            listpack.insertBefore(0, element, offset, length);
            cursor.insertAfter(0, listpack.reference(), 1);
        }
    }

    private void becomeTree() {
        Listpack listpack = listpack();
        CountedBTree tree = new CountedBTree(memory, CountedBTree.create(memory, true));
        if (listpack.size() == 0) {
            listpack.free();
        } else {
            tree.at(0).insertBefore(0, listpack.reference(), listpack.size());
        }
        updateRoot(Encoding.LIST, tree.root());
    }

    /// Drops the tree once its only listpack is at most half full. The margin keeps a list near the limit from
    /// being converted back and forth.
    private void becomeListpackIfSmall() {
        if (size() == 0) {
            return;
        }
        Listpack first = TreeEnd.FIRST.listpack(memory, root());
        if (first.size() == size() && parts.limits().packsInList(2L * first.size(), 2L * first.length())) {
            int withoutGap = first.copy().reference();
            boolean _ = tree().freeIncrementally(1, memory::free);
            updateRoot(Encoding.SHORT_LIST, withoutGap);
        }
    }

    /// Inserts an element into a list that has several listpacks. If no listpack at that position has space, the
    /// element gets a new one. A full listpack is split if `index` falls inside it.
    private void insertIntoTree(CountedBTree tree, long index, byte[] element, int offset, int length) {
        TreeCursor here = tree.at(index);
        boolean isBetween = here.isAtEnd() || here.position() == index;
        if (isBetween && index > 0) {
            TreeCursor before = tree.at(index - 1);
            Listpack listpack = listpack(before);
            if (hasSpace(listpack, length)) {
                listpack.insertBefore(0, element, offset, length);
                updateEntry(before, listpack);
                return;
            }
        }
        if (!here.isAtEnd()) {
            Listpack listpack = listpack(here);
            int localIndex = (int) (index - here.position());
            if (hasSpace(listpack, length)) {
                listpack.insertBefore(listpack.at(localIndex), element, offset, length);
                updateEntry(here, listpack);
                return;
            }
            if (!isBetween) {
                Listpack rest = listpack.split(listpack.at(localIndex));
                updateEntry(here, listpack);
                here.insertAfter(0, rest.reference(), rest.size());
                here.next();
            }
        }
        Listpack alone = Listpack.create(memory);
        alone.insertBefore(0, element, offset, length);
        here.insertBefore(0, alone.reference(), 1);
    }

    // ---- Reading and iterating over list elements

    /// Returns the element at `index`, which must be from 0 to [#size] - 1.
    public byte[] get(long index) {
        if (isListpack()) {
            Listpack listpack = listpack();
            return listpack.bytes(listpack.at((int) index));
        }
        TreeCursor cursor = tree().at(index);
        Listpack listpack = listpack(cursor);
        return listpack.bytes(listpack.at((int) (index - cursor.position())));
    }

    /// Visits the elements in the index range `[from, to)`.
    public void forEach(long from, long to, Visitor visitor) {
        visitRange(from, to, (index, listpack, at) -> visitor.element(index, listpack.bytes(at)));
    }

    /// Visits the elements in `[from, to)`, passing each as a reused array and a length. The callback must not keep the
    /// array.
    public void lendEach(long from, long to, ObjIntConsumer<byte[]> borrower) {
        byte[] lent = new byte[MAX_LENT_BYTES];
        visitRange(from, to, (_, listpack, at) -> {
            int length = listpack.contentLength(at);
            if (listpack.isNumber(at) || length > lent.length) {
                byte[] own = listpack.bytes(at);
                borrower.accept(own, own.length);
            } else {
                memory.copyOut(listpack.stringAt(at), lent, 0, length);
                borrower.accept(lent, length);
            }
            return true;
        });
    }

    @FunctionalInterface
    private interface EntryVisitor {
        /// Visits one element inside its listpack, and returns true to continue or false to stop.
        boolean element(long index, Listpack listpack, int at);
    }

    private void visitRange(long from, long to, EntryVisitor visitor) {
        long index = from;
        TreeCursor cursor = isListpack() ? null : tree().at(from);
        while (index < to) {
            Listpack listpack = cursor == null ? listpack() : listpack(cursor);
            int at = listpack.at((int) (index - (cursor == null ? 0 : cursor.position())));
            for (; at != 0 && index < to; at = listpack.next(at)) {
                if (!visitor.element(index++, listpack, at)) {
                    return;
                }
            }
            if (cursor != null) {
                cursor.next();
            }
        }
    }

    /// Visits all elements from the last to the first.
    public void forEachBackwards(Visitor visitor) {
        long index = size();
        TreeCursor cursor = isListpack() ? null : tree().at(index - 1);
        while (index > 0) {
            Listpack listpack = cursor == null ? listpack() : listpack(cursor);
            for (int at = listpack.last(); at != 0; at = listpack.previous(at)) {
                if (!visitor.element(--index, listpack.bytes(at))) {
                    return;
                }
            }
            if (cursor != null) {
                cursor.previous();
            }
        }
    }

    // ---- Replacing and removing list elements

    public void set(long index, byte[] element, int offset, int length) {
        if (isListpack()) {
            Listpack listpack = listpack();
            if (staysListpack(listpack, length)) {
                listpack.replace(listpack.at((int) index), element, offset, length);
                updateRoot(Encoding.SHORT_LIST, listpack.reference());
                return;
            }
            becomeTree();
        }
        TreeCursor cursor = tree().at(index);
        Listpack listpack = listpack(cursor);
        if (listpack.size() > 1 && !hasSpace(listpack, length)) {
            removeFromTree(index, 1);
            insert(index, element, offset, length);
        } else {
            listpack.replace(listpack.at((int) (index - cursor.position())), element, offset, length);
            updateEntry(cursor, listpack);
        }
        becomeListpackIfSmall();
    }

    /// Removes `count` consecutive elements, starting at `index`.
    public void remove(long index, long count) {
        if (count == 0) {
            return;
        }
        if (isListpack()) {
            Listpack listpack = listpack();
            listpack.remove(listpack.at((int) index), (int) count);
            updateRoot(Encoding.SHORT_LIST, listpack.reference());
            return;
        }
        removeFromTree(index, count);
        becomeListpackIfSmall();
    }

    private void removeFromTree(long index, long count) {
        CountedBTree tree = tree();
        long left = count;
        while (left > 0) {
            TreeCursor cursor = tree.at(index);
            Listpack listpack = listpack(cursor);
            int localIndex = (int) (index - cursor.position());
            int size = cursor.weight();
            int removed = (int) Math.min(left, size - localIndex);
            if (removed == size) {
                listpack.free();
                cursor.remove();
            } else {
                listpack.remove(listpack.at(localIndex), removed);
                updateEntry(cursor, listpack);
                joinNext(tree, cursor, listpack);
            }
            left -= removed;
        }
    }

    /// Merges a listpack with the next if both are small, so that removals do not leave many tiny listpacks.
    private void joinNext(CountedBTree tree, TreeCursor cursor, Listpack listpack) {
        TreeCursor next = tree.at(cursor.position() + listpack.size());
        if (next.isAtEnd()) {
            return;
        }
        Listpack other = listpack(next);
        long both = (long) listpack.length() + other.length();
        boolean areShort = parts.limits().packsInList(2L * (listpack.size() + other.size()), 2 * both);
        if (areShort) {
            listpack.appendAll(other);
            other.free();
            next.remove();
            updateEntry(cursor, listpack);
        }
    }

    // ---- Copying, measuring, freeing and defragmenting the list

    @Override
    public ListValue copy() {
        if (isListpack()) {
            return new ListValue(parts, Encoding.SHORT_LIST, listpack().copy().reference(), Holder.DETACHED);
        }
        ListValue empty = new ListValue(parts, Encoding.LIST, CountedBTree.create(memory, true), Holder.DETACHED);
        return fillOrDiscard(empty, this::copyListpacksTo);
    }

    private void copyListpacksTo(ListValue target) {
        TreeIterator entries = CountedBTree.iterator(memory, root());
        try (TreeAppender appender = new TreeAppender(memory, target.root())) {
            while (entries.next()) {
                Listpack listpack = new Listpack(memory, entries.record(), entries.number());
                memory.reserveForElement(listpack.length());
                appender.append(0, listpack.copy().reference(), entries.weight());
            }
        }
    }

    @Override
    public long bytes(int samples) {
        if (isListpack()) {
            return memory.sizeOf(root());
        }
        long elements = 0;
        long bytes = 0;
        for (TreeCursor cursor = tree().at(0); elements < samples && !cursor.isAtEnd(); cursor.next()) {
            elements += cursor.weight();
            bytes += memory.sizeFor(listpack(cursor).length()); // omit spare capacity: only the list's ends have any
        }
        return memory.sizeOf(root()) + (long) ((double) bytes / Math.max(1, elements) * size());
    }

    @Override
    public boolean freeIncrementally() {
        if (isListpack()) {
            listpack().free();
            return true;
        }
        return tree().freeIncrementally(STEP_SIZE, memory::free);
    }

    @Override
    public boolean isLarge() {
        return !isListpack();
    }

    @Override
    public long compact(long from) {
        if (isListpack()) {
            updateRoot(Encoding.SHORT_LIST, listpack().compact());
            return 0;
        }
        CountedBTree tree = tree();
        updateRoot(Encoding.LIST, tree.compactRoot());
        return tree.compact(from, 1, record -> memory.isSparse(record) ? memory.move(record) : record);
    }
}
