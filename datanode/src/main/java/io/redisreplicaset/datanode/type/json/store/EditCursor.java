package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.value.ValueParts;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// A position in a document, with everything that an edit there must update: the block that holds the value, the inline
/// containers around it in that block, and the trees above. After a change, the position must be looked up again.
final class EditCursor {
    private final JsonDocument document;
    private final ValueParts parts;
    private final Memory memory;

    /// The tree that owns the block, and the entry that contains the value there. Null in the root block.
    private @Nullable ChunkTree owner;

    private ChunkTree.@Nullable Entry ownerEntry;

    /// The positions of the inline containers around the value, outermost first.
    private final long[] containers;

    private int containerCount;

    /// The position of the value's name, or of the value itself if it has none.
    private long entry;

    private long value;

    /// Starts at the root.
    ///
    /// @param maxSteps the most containers that will be entered
    EditCursor(JsonDocument document, ValueParts parts, int maxSteps) {
        this.document = document;
        this.parts = parts;
        this.memory = parts.memory();
        this.containers = new long[maxSteps];
        this.value = Block.start(memory, document.root());
    }

    JsonNode node() {
        return new JsonNode(memory, value, parts);
    }

    /// The current value, which must be a tree.
    ChunkTree tree() {
        return new ChunkTree(parts, Packed.tree(memory, value), owner);
    }

    // --- moving ---

    /// Moves from the root to a location, and returns whether it exists.
    boolean descend(JsonLocation location) {
        return location.isRoot() || (descend(location.parent()) && enter(location));
    }

    /// Takes the last step of a location. If there is no such child, returns false and stays.
    boolean enter(JsonLocation step) {
        JsonNode parent = node();
        byte[] name = step.name();
        boolean mayExist = name == null
                ? parent.kind() == JsonKind.ARRAY && step.index() < parent.size()
                : parent.kind() == JsonKind.OBJECT;
        if (!mayExist || !(Packed.isTree(parent.tag()) ? enterTree(step) : enterInline(step))) {
            return false;
        }
        value = name == null ? entry : entry + Packed.length(memory, entry);
        return true;
    }

    private boolean enterTree(JsonLocation step) {
        ChunkTree tree = tree();
        byte[] name = step.name();
        ChunkTree.Entry found = name == null ? tree.element(step.index()) : tree.member(name);
        if (found == null) {
            return false;
        }
        owner = tree;
        ownerEntry = found;
        containerCount = 0;
        entry = found.at();
        return true;
    }

    private boolean enterInline(JsonLocation step) {
        long first = value + Packed.CONTAINER_HEADER_BYTES;
        byte[] name = step.name();
        long found =
                name == null ? Packed.skip(memory, first, step.index()) : Packed.findMember(memory, first, end(), name);
        if (found < 0) {
            return false;
        }
        containers[containerCount++] = value;
        entry = found;
        return true;
    }

    private long end() {
        return value + Packed.length(memory, value);
    }

    // --- changing. A method that returns false has only turned a container into a tree, and must be repeated ---

    boolean replace(PackedBuffer replacement, IntConsumer removed) {
        return trySplice(value, end(), replacement, 0, removed);
    }

    /// Adds an entry to the current container. Members can only be appended.
    boolean insert(int index, PackedBuffer added) {
        int tag = Packed.tag(memory, value);
        if (tag == Packed.ARRAY_TREE) {
            tree().insertElement(index, added);
        } else if (tag == Packed.OBJECT_TREE) {
            tree().appendEntries(added, 0, ChunkTree.KEEP);
        } else {
            long at = index == Packed.count(memory, value)
                    ? end()
                    : Packed.skip(memory, value + Packed.CONTAINER_HEADER_BYTES, index);
            containers[containerCount++] = value;
            return trySplice(at, at, added, 1, ChunkTree.KEEP);
        }
        return true;
    }

    /// Removes the current value, which is a member with this name. A tree must keep at least one.
    void removeMember(byte[] name, IntConsumer removed) {
        if (containerCount == 0 && owner != null && ownerEntry != null) {
            owner.removeMember(ownerEntry, name, removed);
        } else {
            splice(entry, end(), new PackedBuffer(0), -1, removed);
        }
    }

    /// Removes elements of the current array. A tree must keep at least one.
    void removeElements(int from, int to, IntConsumer removed) {
        if (Packed.isTree(Packed.tag(memory, value))) {
            tree().removeElements(from, to, removed);
            return;
        }
        long start = Packed.skip(memory, value + Packed.CONTAINER_HEADER_BYTES, from);
        containers[containerCount++] = value;
        splice(start, Packed.skip(memory, start, to - from), new PackedBuffer(0), from - to, removed);
    }

    private boolean trySplice(long from, long to, PackedBuffer added, int addedEntries, IntConsumer removed) {
        int growth = added.length() - (int) (to - from);
        for (int i = containerCount - 1; i >= 0 && growth > 0; i--) {
            long container = containers[i];
            int count = Packed.count(memory, container) + (i == containerCount - 1 ? addedEntries : 0);
            if (!Packed.fitsInline(Packed.tag(memory, container), Packed.length(memory, container) + growth, count)) {
                containerCount = i;
                turnIntoTree(container);
                return false;
            }
        }
        splice(from, to, added, addedEntries, removed);
        return true;
    }

    private void turnIntoTree(long container) {
        int length = Packed.length(memory, container);
        ChunkTree tree = ChunkTree.create(parts, Packed.treeTag(Packed.tag(memory, container)));
        PackedBuffer inline = new PackedBuffer(length).addBytes(memory, container, length);
        tree.appendEntries(inline, Packed.CONTAINER_HEADER_BYTES, ChunkTree.KEEP);
        splice(container, container + length, new PackedBuffer(0).addTree(tree), 0, ChunkTree.KEEP);
    }

    /// @param addedEntries the change in the number of entries of the innermost inline container
    private void splice(long from, long to, PackedBuffer added, int addedEntries, IntConsumer removed) {
        int growth = added.length() - (int) (to - from);
        boolean addsTrees = Packed.hasTrees(added, 0, added.length());
        for (int i = 0; i < containerCount && (growth != 0 || addsTrees); i++) {
            long container = containers[i];
            int count = Packed.count(memory, container) + (i == containerCount - 1 ? addedEntries : 0);
            memory.willWrite(container, Packed.CONTAINER_HEADER_BYTES);
            int lengthField = (memory.getShort(container + 1) + growth) | (addsTrees ? Packed.HAS_TREES : 0);
            memory.putShort(container + 1, (short) lengthField);
            memory.putByte(container + Packed.COUNT, (byte) count);
        }
        if (owner != null && ownerEntry != null) {
            owner.splice(ownerEntry.chunk(), from, to, added, 0, removed);
            return;
        }
        int root = document.root();
        if (Block.hasTrees(memory, root)) {
            Packed.forEachTree(memory, from, to, removed);
        }
        document.rootMoved(Block.splice(memory, root, from, to, added, addsTrees));
    }
}
