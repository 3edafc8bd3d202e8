package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.TreeCursor;
import io.redisreplicaset.datanode.value.ValueParts;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// A string, array or object whose content is split into chunks. Each chunk is a [Block] with at least one entry, and
/// its weight in the [CountedBTree] is its number of elements, members or bytes.
///
/// An object's chunks have ascending ids, for the [MemberIndex]. A chunk with `n` members leaves the next `n - 1` ids
/// unused, and only the last chunk gains members. So a split always finds a free id.
///
/// This is a view for one command, which must have reserved the memory for its changes.
final class ChunkTree {
    /// A chunk of this length is full. It is split once its entries have grown to twice that.
    static final int CHUNK_BYTES = 4096 - Block.HEADER_BYTES;

    static final int MAX_CHUNK_ELEMENTS = 128;
    private static final int MAX_CHUNK_MEMBERS = 32;

    /// Ignores removed trees, for values that move elsewhere.
    static final IntConsumer KEEP = _ -> {};

    /// The position of an element or member, and the chunk that holds it.
    record Entry(TreeCursor chunk, long at) {}

    private final ValueParts parts;
    private final Memory memory;
    private final int reference;
    private final @Nullable ChunkTree parent;
    private final CountedBTree chunks;
    private @Nullable MemberIndex index;

    /// @param parent the nearest tree around this one, whose footprint changes with it
    ChunkTree(ValueParts parts, int reference, @Nullable ChunkTree parent) {
        this.parts = parts;
        this.memory = parts.memory();
        this.reference = reference;
        this.parent = parent;
        this.chunks = new CountedBTree(memory, TreeHeader.chunks(memory, reference));
    }

    static ChunkTree create(ValueParts parts, int tag) {
        Memory memory = parts.memory();
        boolean isObject = tag == Packed.OBJECT_TREE;
        long usedBefore = memory.usedBytes();
        int reference = memory.allocate(TreeHeader.BYTES);
        long header = memory.at(reference);
        memory.fill(header, TreeHeader.BYTES, (byte) 0);
        memory.putInt(header + TreeHeader.CHUNKS, CountedBTree.create(memory, true));
        memory.putInt(header + TreeHeader.INDEX, isObject ? CountedBTree.create(memory, false) : 0);
        memory.putLong(header + TreeHeader.FOOTPRINT, memory.usedBytes() - usedBefore);
        memory.putLong(header + TreeHeader.TEXT_BYTES, Extent.PUNCTUATION_BYTES);
        memory.putByte(header + TreeHeader.TAG, (byte) tag);
        return new ChunkTree(parts, reference, null);
    }

    int reference() {
        return reference;
    }

    int tag() {
        return TreeHeader.tag(memory, reference);
    }

    int size() {
        return (int) chunks.size();
    }

    private boolean isObject() {
        return tag() == Packed.OBJECT_TREE;
    }

    private MemberIndex index() {
        if (index == null) {
            index = new MemberIndex(parts, TreeHeader.index(memory, reference));
        }
        return index;
    }

    // --- finding ---

    /// Finds an element, which must exist.
    Entry element(int position) {
        TreeCursor chunk = chunks.at(position);
        long start = Block.start(memory, chunk.record());
        return new Entry(chunk, Packed.skip(memory, start, (int) (position - chunk.position())));
    }

    @Nullable
    Entry member(byte[] name) {
        return member(name, index().hash(name));
    }

    private @Nullable Entry member(byte[] name, int hash) {
        for (TreeCursor next = index().candidates(hash); !next.isAtEnd() && next.record() == hash; next.next()) {
            long id = next.number();
            TreeCursor chunk = chunks.find((chunkId, _) -> chunkId < id);
            int block = chunk.record();
            long at = Packed.findMember(memory, Block.start(memory, block), Block.end(memory, block), name);
            if (at >= 0) {
                return new Entry(chunk, at);
            }
        }
        return null;
    }

    /// Returns the last chunk, unless there is none or it is full.
    private @Nullable TreeCursor lastChunkWithSpace(int maxEntries) {
        if (size() == 0) {
            return null;
        }
        TreeCursor last = chunks.at(size() - 1L);
        return last.weight() < maxEntries && Block.length(memory, last.record()) < CHUNK_BYTES ? last : null;
    }

    // --- adding. The tree takes over the trees among the added values ---

    void appendText(byte[] text, int from, int to) {
        long usedBefore = memory.usedBytes();
        int at = from;
        TreeCursor last = lastChunkWithSpace(CHUNK_BYTES);
        if (last != null && at < to) {
            int count = Math.min(to - at, CHUNK_BYTES - last.weight());
            long end = Block.end(memory, last.record());
            PackedBuffer added = new PackedBuffer(count).addBytes(text, at, count);
            last.replace(0, Block.splice(memory, last.record(), end, end, added, false), last.weight() + count);
            at += count;
        }
        while (at < to) {
            int count = Math.min(to - at, CHUNK_BYTES);
            chunks.at(size()).insertBefore(0, Block.create(memory, text, at, at + count, false), count);
            at += count;
        }
        grow(memory.usedBytes() - usedBefore, Extent.escapedLength(PackedBuffer.wrap(text), from, to));
    }

    /// Appends the entries from `from` to the end of the buffer.
    ///
    /// @param removed receives the trees in the members that are replaced
    void appendEntries(PackedBuffer entries, int from, IntConsumer removed) {
        for (int start = from; start < entries.length(); ) {
            int end = start;
            if (isObject()) {
                end = (int) Packed.skip(entries, start, 2);
                putMember(new PackedBuffer(end - start).addBytes(entries.bytes(), start, end - start), removed);
            } else {
                int count = 0;
                for (; end < entries.length() && end - start < CHUNK_BYTES && count < MAX_CHUNK_ELEMENTS; count++) {
                    end += Packed.length(entries.bytes(), end);
                }
                appendChunk(0, entries, start, end, count);
            }
            start = end;
        }
    }

    private void appendChunk(long id, PackedBuffer entries, int from, int to, int count) {
        Extent extent = Extent.of(memory, entries, from, to);
        long usedBefore = memory.usedBytes();
        chunks.at(size()).insertBefore(id, Block.create(memory, entries.bytes(), from, to, extent.hasTrees()), count);
        grow(memory.usedBytes() - usedBefore + extent.treeBytes(), extent.textBytes());
    }

    void insertElement(int position, PackedBuffer element) {
        if (position < size()) {
            Entry next = element(position);
            splice(next.chunk(), next.at(), next.at(), element, 1, KEEP);
            return;
        }
        TreeCursor last = lastChunkWithSpace(MAX_CHUNK_ELEMENTS);
        if (last == null) {
            appendChunk(0, element, 0, element.length(), 1);
        } else {
            long end = Block.end(memory, last.record());
            splice(last, end, end, element, 1, KEEP);
        }
    }

    /// Appends a member, or replaces the one with the same name.
    private void putMember(PackedBuffer member, IntConsumer removed) {
        byte[] name = TextReader.ofBuffer(memory, member, 0).toBytes();
        int hash = index().hash(name);
        Entry old = member(name, hash);
        if (old != null) {
            splice(old.chunk(), old.at(), Packed.skip(memory, old.at(), 2), member, 0, removed);
            return;
        }
        TreeCursor last = lastChunkWithSpace(MAX_CHUNK_MEMBERS);
        if (last == null) {
            long id = size() == 0 ? 0 : chunks.at(size() - 1L).number() + MAX_CHUNK_MEMBERS;
            addToIndex(hash, id);
            appendChunk(id, member, 0, member.length(), 1);
        } else {
            addToIndex(hash, last.number());
            long end = Block.end(memory, last.record());
            splice(last, end, end, member, 1, KEEP);
        }
    }

    private void addToIndex(int hash, long chunkId) {
        long usedBefore = memory.usedBytes();
        index().add(hash, chunkId);
        grow(memory.usedBytes() - usedBefore, 0);
    }

    // --- removing ---

    void removeMember(Entry member, byte[] name, IntConsumer removed) {
        long usedBefore = memory.usedBytes();
        index().remove(index().hash(name), member.chunk().number());
        grow(memory.usedBytes() - usedBefore, 0);
        splice(member.chunk(), member.at(), Packed.skip(memory, member.at(), 2), new PackedBuffer(0), -1, removed);
    }

    void removeElements(int from, int to, IntConsumer removed) {
        PackedBuffer nothing = new PackedBuffer(0);
        for (int left = to - from; left > 0; ) {
            Entry first = element(from);
            TreeCursor chunk = first.chunk();
            int inChunk = (int) (chunk.position() + chunk.weight() - from);
            int count = Math.min(left, inChunk);
            long end = count == inChunk ? Block.end(memory, chunk.record()) : Packed.skip(memory, first.at(), count);
            splice(chunk, first.at(), end, nothing, -count, removed);
            left -= count;
        }
    }

    // --- changing a chunk ---

    /// Replaces the values at the positions `[from, to)` of a chunk. Positions in it are invalid afterwards.
    ///
    /// @param addedEntries the change in the chunk's own number of entries
    /// @param removed receives the trees among the replaced values
    void splice(TreeCursor chunk, long from, long to, PackedBuffer added, int addedEntries, IntConsumer removed) {
        int block = chunk.record();
        Extent gained = Extent.of(memory, added, 0, added.length());
        Extent lost = Extent.of(memory, memory, from, to);
        if (lost.hasTrees()) {
            Packed.forEachTree(memory, from, to, removed);
        }
        long usedBefore = memory.usedBytes();
        int count = chunk.weight() + addedEntries;
        if (count == 0) {
            chunk.remove();
            memory.free(block);
        } else {
            int changed = Block.splice(memory, block, from, to, added, gained.hasTrees());
            if (changed != block || addedEntries != 0) {
                chunk.replace(chunk.number(), changed, count);
            }
            splitIfOverfull(chunk);
        }
        grow(
                memory.usedBytes() - usedBefore + gained.treeBytes() - lost.treeBytes(),
                gained.textBytes() - lost.textBytes());
    }

    private void splitIfOverfull(TreeCursor chunk) {
        int block = chunk.record();
        int count = chunk.weight();
        if (count == 1 || (count <= MAX_CHUNK_ELEMENTS && Block.length(memory, block) <= 2 * CHUNK_BYTES)) {
            return;
        }
        int kept = count / 2;
        long position = chunk.position();
        long id = chunk.number();
        long movedId = isObject() ? id + kept : 0;
        long cut = Packed.skip(memory, Block.start(memory, block), isObject() ? 2 * kept : kept);
        long end = Block.end(memory, block);
        if (isObject()) {
            for (long at = cut; at < end; at = Packed.skip(memory, at, 2)) {
                int hash = index().hash(new TextReader(memory, at).toBytes());
                index().remove(hash, id);
                index().add(hash, movedId);
            }
        }
        byte[] tail = memory.copyOf(cut, (int) (end - cut), false);
        int moved = Block.create(memory, tail, 0, tail.length, Block.hasTrees(memory, block));
        chunk.replace(id, Block.splice(memory, block, cut, end, new PackedBuffer(0), false), kept);
        chunk.insertAfter(movedId, moved, count - kept);
        splitIfOverfull(chunks.at(position + kept));
        splitIfOverfull(chunks.at(position));
    }

    /// Adds to the [Extent] of this tree and of those around it. Callers take the change in memory from the allocator,
    /// because a [CountedBTree] does not report its own.
    private void grow(long footprint, long textBytes) {
        for (ChunkTree tree = this; tree != null && (footprint | textBytes) != 0; tree = tree.parent) {
            TreeHeader.grow(memory, tree.reference, footprint, textBytes);
        }
    }
}
